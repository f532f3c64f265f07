package offlinetest

import (
	"cmp"
	"slices"
	"testing"

	"holdfast/app/apptest"
)

// requestStatuses maps an incident's statuses to a request's. The model uses the former for both kinds, and knows a ticket by its first id.
var requestStatuses = map[string]string{"in_progress": "in_fulfilment", "resolved": "fulfilled"}

// statusKey returns what the record's own workflow calls a status of the model.
func (r shownRecord) statusKey(status string) string {
	if r.text("kind") == "request" {
		return cmp.Or(requestStatuses[status], status)
	}
	return status
}

// prepareTeam gives the shared ticket the team that a request needs before work on it starts.
func (x *trial) prepareTeam() {
	x.set(step{by: ana}, x.ticket, "", object{"team": x.team})
}

func (x *trial) convert(s step) *deed {
	id := x.target(s)
	if shown := show(x.t, x.devices[s.by], id); shown.text("kind") == "request" || shown.text("status") == "resolved" {
		return nil
	}
	x.firstIDs[apptest.Post[reference](x.t, x.devices[s.by], "/tickets/"+id+"/convert", object{"kind": "request"}).ID] = id
	return &deed{record: id, question: "status", alsoContests: "visit", values: object{"kind": "request"}}
}

func (x *trial) prepareMessage() {
	x.leader.Comment(x.t, x.ticket, "notes", x.word("Message", 0))
	x.message = apptest.Get[struct{ Conversation []struct{ Item string } }](x.t, x.leader, "/tickets/"+x.ticket).Conversation[0].Item
}

// split makes a ticket of the shared ticket's note, or of its description, which holds the secret.
func (x *trial) split(s step) *deed {
	if x.isRepetition(s) {
		return nil
	}
	item, copied, title := x.message, x.word("Message", 0), x.word("Split", s.variant)
	if s.onOwn && (s.by != ana || !x.isErased) {
		item, copied = x.ticket, x.secret
	}
	input := object{"item": item, "kind": "incident", "title": title, "fields": x.completed(s, object{})}
	id := apptest.Post[reference](x.t, x.devices[s.by], "/tickets/"+x.ticket+"/split", input).ID
	return &deed{record: id, typed: title, question: "title", values: object{"title": title}, copied: copied}
}

// copiesFollowTheirOriginal requires one ticket for each copied text, which has that text until it is erased.
func (x *trial) copiesFollowTheirOriginal() {
	for _, d := range x.deeds {
		if d.copied == "" {
			continue
		}
		if want := !x.isErased || d.copied != x.secret; x.canRead(d.by, d.record, d.copied) != want {
			x.violate("the copy is readable: %t, want %t: %v", !want, want, d)
		}
		if slices.ContainsFunc(x.deeds, func(o *deed) bool { return o.copied == d.copied && o.equals(d) && o.record != d.record }) {
			x.violate("the same action made two tickets: %v", d)
		}
	}
}

// The default seeds rarely produce these sequences.
func TestConversionsAndSplitsMeetOtherWork(t *testing.T) {
	does := func(by int, name string, variant int) step {
		return step{vocabulary[slices.IndexFunc(vocabulary, func(v verb) bool { return v.name == name })], by, variant, true}
	}
	site := newConfiguredSite(t)
	for name, steps := range map[string][]step{
		"start":   {does(ana, "starts", 0), does(ben, "converts", 0)},
		"rule":    {does(ben, "logs", 1), does(ben, "converts", 0), does(ben, "reroutes", 1)},
		"twice":   {does(ana, "converts", 0), does(ben, "adds a line", 0), does(ben, "converts", 0), does(ben, "adds a line", 0)},
		"erasure": {does(ana, "splits", 0), does(ben, "splits", 1), does(ana, "erases", 0)},
	} {
		s := sequence{steps: steps, order: onLaptops, choices: []int{1}}
		t.Run(name, func(t *testing.T) { (&trial{site: site, sequence: s, t: t, name: name}).run() })
	}
}
