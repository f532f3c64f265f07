package offlinetest

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	"holdfast/app/apptest"
)

// declaration is a major incident that somebody declared for the trial's outage.
type declaration struct {
	*deed
	ticket     string
	isRestored bool
}

func (x *trial) prepareOutage() {
	x.outageService = x.leader.CreateLiveService(x.t, "Mail "+x.name)
	x.outageTicket = x.leader.CreateIncident(x.t, object{"service": x.outageService})
}

// handleOutage declares the outage major. A person who has done so posts an update or restores the service.
func (x *trial) handleOutage(s step) *deed {
	at := slices.IndexFunc(x.declarations, func(d *declaration) bool { return d.by == s.by })
	if at < 0 {
		return x.declare(s)
	}
	own := x.declarations[at]
	if own.isRestored {
		return nil
	}
	if own.isRestored = s.variant == 1 && s.onOwn; own.isRestored {
		x.devices[s.by].Transition(x.t, own.record, "resolved")
		for _, other := range x.declarations {
			if other.ticket == own.ticket {
				other.claim = ""
			}
		}
	}
	return x.postUpdate(s.by, own.record, object{"restored": own.isRestored})
}

func (x *trial) declare(s step) *deed {
	device, me, ticket := x.devices[s.by], x.people[s.by], x.outageTicket
	if s.onOwn {
		ticket = x.createTicket(s, object{"title": "Mail is down", "service": x.outageService})
	}
	major := apptest.Post[reference](x.t, device, "/tickets/"+ticket+"/major", nil).ID
	roles := object{"major_lead": me, "major_technical": me, "major_communication": me, "major_scribe": me}
	device.Edit(x.t, major, object{"op": "transition", "to": "active", "with": roles})
	d := x.postUpdate(s.by, major, object{"declared on a new ticket": s.onOwn})
	// Declarations on one ticket join by themselves, so they count as one.
	if !slices.ContainsFunc(x.declarations, func(other *declaration) bool { return other.ticket == ticket }) {
		d.claim = "outage"
	}
	x.declarations = append(x.declarations, &declaration{deed: d, ticket: ticket})
	return d
}

func (x *trial) postUpdate(by int, major string, values object) *deed {
	text := x.word("Update", len(x.deeds))
	apptest.Post[any](x.t, x.devices[by], "/majors/"+major+"/updates", object{"text": text, "public": true})
	return &deed{record: major, typed: text, values: values, page: "/majors/" + major}
}

// endOutage follows the manual: merge the tickets, and restore the major incident of the one that remains.
func (x *trial) endOutage() {
	if len(x.declarations) == 0 {
		return
	}
	survivor := x.declarations[x.choose(len(x.declarations))]
	x.t.Logf("Ana merges the outage's tickets into %s's, and Ben restores the service", names[survivor.by])
	toRestore, isMerged := []*declaration{survivor}, map[string]bool{survivor.ticket: true}
	for _, d := range x.declarations {
		if !isMerged[d.ticket] {
			isMerged[d.ticket] = true
			change := object{"op": "set", "field": "merged_into", "value": survivor.ticket}
			request := object{"records": []string{d.ticket}, "action": "merge", "changes": []object{change}}
			apptest.Post[any](x.t, x.leader, "/records/changes", request)
		}
		if d.isRestored { // a declaration after it is another outage
			toRestore = x.declarations
		}
	}
	// Ben works offline, so that the leader cannot end a major incident between his reading and his click.
	x.sync(x.t)
	laptop := x.devices[ben]
	laptop.GoOffline(x.t)
	laptop.Clock.Advance(time.Minute)
	for _, d := range toRestore {
		if show(x.t, laptop, d.record).text("status") == "active" {
			laptop.Transition(x.t, d.record, "resolved")
			x.postUpdate(ben, d.record, nil)
		}
	}
	x.reconnect(ben)
	x.require(x.statusPageRecovers)
}

func (x *trial) statusPageRecovers() {
	board := apptest.Get[struct{ Current json.RawMessage }](x.t, x.leader, "/continuity/status")
	if strings.Contains(string(board.Current), x.outageService) {
		x.violate("the status page still shows the outage")
	}
}
