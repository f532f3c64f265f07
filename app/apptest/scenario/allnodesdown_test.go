//go:build !windows

package scenario

import (
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/api"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/paging/channel"
	pagingservice "holdfast/backend/itsm/paging/service"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/remote/channels/channelstest"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
	"holdfast/backend/site/operations"
)

const (
	// pageDeadline is how soon the person on call is promised a page.
	pageDeadline = 5 * time.Second
	// escalationTimeout covers the shortest escalation delay that a rota can have, which is one minute.
	escalationTimeout = time.Minute + syncTimeout

	adasPhone     = "+447700900456"
	criticalTitle = "The warehouse is offline"
	updateText    = "A technician is on the way"
	tokenForm     = `label: Request a token
services: [Remote access]
title: A token
questions:
  - {key: why, label: Reason, type: text}
approval:
  groups: [{label: Security, people: [Ada Lovelace]}]
`
)

// outageDrill is a cluster that is prepared for an outage. Blaise (B) is on call, followed by Ada, whose laptop (A) is the emergency
// sender and may admit spare laptops.
type outageDrill struct {
	*cluster
	spare *device
	// providers has one stand-in for each type of channel. lateChat gets major incident updates, but fails until the nodes are back.
	providers map[channel.Type]*channelstest.StandIn
	lateChat  *channelstest.StandIn

	service, rota, plan, step string
	incident, request, event  string
}

// TestTheTeamWorksWithAllNodesDown kills all three nodes, works through a major incident on the laptops, and starts the nodes again.
func TestTheTeamWorksWithAllNodesDown(t *testing.T) {
	t.Parallel()
	o := &outageDrill{cluster: startCluster(t)}
	o.createRecords(t)
	o.createChannels(t)
	o.authoriseAdmission(t)
	awaitConverged(t, o.allDevices()...)

	o.killNodes(t)
	o.checkFirstPage(t)
	o.checkApproval(t)
	o.checkSpareLaptop(t)
	o.checkUpdate(t)
	escalated := o.awaitEscalation(t)

	for _, node := range o.nodes {
		node.start(t)
	}
	o.checkOneTimeline(t)
	o.checkNothingRepeated(t, escalated)
}

// createRecords creates the rota, a request form that Ada approves, and a continuity plan with one step.
func (o *outageDrill) createRecords(t *testing.T) {
	type fields = map[string]any
	create := func(kind string, values fields, status ...string) string {
		var view site.RecordView
		o.a.call(t, http.MethodPost, "/records/"+kind, fields{"fields": values}, &view)
		for _, to := range status {
			o.a.edit(t, view.ID, site.MutationRequest{Op: "transition", To: to})
		}
		return view.ID
	}
	o.a.create(t, fields{"title": "From before the outage"})
	o.rota = create("rota", fields{
		"title": "Nights", "members": []string{o.b.person, o.a.person}, "first_hand_over": time.Now().Add(-time.Hour), "zone": "UTC",
		"escalate_minutes": 1,
	})
	o.service = create("service", fields{
		"title": "Remote access", "description": "For all", "owner": o.a.person, "team": create("team", fields{"title": "Network"}),
		"sla": "standard", "continuity_class": "critical",
	}, "live")
	role := create("plan_role", fields{"title": "Servers", "held_by": o.b.person})
	o.plan = create("plan", fields{"title": "Power", "owner": o.a.person, "lead_role": role, "restores": []string{o.service}})
	o.step = create("plan_step", fields{"of_plan": o.plan, "title": "Start the generator", "step_minutes": 10})
	// The check for an empty plan reads the lists, which can lag behind a save.
	await(t, "A lists the step", syncTimeout, func() bool { return get[site.RecordList](t, o.a, "/records?kind=plan_step").Total == 1 })
	o.a.edit(t, o.plan, site.MutationRequest{Op: "transition", To: "in_force"})

	commit := publishFiles(t, o.a, map[string]func(string) string{"forms/token.yaml": func(string) string { return tokenForm }})
	await(t, "B has the form", syncTimeout, func() bool { return get[configedit.ConfigStatus](t, o.b, "/config").Commit == commit })
}

// createChannels starts a stand-in for every type of channel. Blaise is paged through all of them at once, and Ada by SMS.
func (o *outageDrill) createChannels(t *testing.T) {
	devices := get[pagingservice.ChannelList](t, o.a, "/channels").Devices
	sender := devices[slices.IndexFunc(devices, func(d pagingservice.ChannelDevice) bool { return d.Name == "Desktop A" })].ID
	save := func(s *channelstest.StandIn) {
		request := s.SaveRequest(sender)
		if s.Config.Type == channel.Modem {
			request["settings"].(map[string]any)["modemDevice"] = sender
		}
		o.a.call(t, http.MethodPut, "/channels/"+s.Config.ID.String(), request, nil)
	}
	o.providers = map[channel.Type]*channelstest.StandIn{}
	var steps []pagingservice.PagingStep
	for _, kind := range channelstest.Types() {
		s := channelstest.Start(t, kind)
		s.Config.MajorUpdates = kind == channel.Slack
		save(s)
		o.providers[kind] = s
		steps = append(steps, pagingservice.PagingStep{Channel: s.Config.ID.String(), Address: channelstest.Recipient(kind)})
	}
	o.lateChat = channelstest.Start(t, channel.Mattermost)
	o.lateChat.Config.Name, o.lateChat.Config.MajorUpdates = "Late chat", true
	o.lateChat.SetFailing(true)
	save(o.lateChat)

	awaitConverged(t, o.nodes[0], o.a, o.b)
	o.b.call(t, http.MethodPut, "/notifications/channels", pagingservice.PagingSteps{Steps: steps}, nil)
	bySMS := pagingservice.PagingStep{Channel: o.providers[channel.TwilioSMS].Config.ID.String(), Address: adasPhone}
	o.a.call(
		t, http.MethodPut, "/notifications/channels", pagingservice.PagingSteps{Steps: []pagingservice.PagingStep{bySMS}}, nil,
	)
}

func (o *outageDrill) authoriseAdmission(t *testing.T) {
	mustRun(t, "devices", "--data", o.a.folder, "--device", "Desktop A", "--may-admit")
	await(t, "A may admit spare laptops", syncTimeout, func() bool {
		return get[api.Invites](t, o.a, "/sync/invites").Method == "authorised_device"
	})
}

// killNodes kills the nodes and waits until the laptops have found each other and report the outage all the same.
func (o *outageDrill) killNodes(t *testing.T) {
	for _, node := range o.nodes {
		node.running.kill(t)
	}
	for d, other := range map[*device]string{o.a: "Desktop B", o.b: "Desktop A"} {
		await(t, d.name+" reports the outage and reaches "+other, syncTimeout, func() bool {
			status := get[site.SyncStatus](t, d, "/sync")
			return status.Outage != nil &&
				slices.ContainsFunc(status.Peers, func(p site.Peer) bool { return p.Name == other && p.Connected })
		})
	}
	if checks := mustRunJSON[api.Status](t, "status", "--data", o.b.folder).Checks; !slices.ContainsFunc(checks, func(c site.Check) bool {
		return c.Name == "node_contact" && !c.OK
	}) {
		t.Errorf("holdfast status fails no check: %+v", checks)
	}
	if end := runHoldfast(t, "status", "--check", "--data", o.b.folder); end.code != 3 {
		t.Errorf("holdfast status --check reports no finding: %+v", end)
	}
}

func (d *device) pages(t *testing.T) []peopleservice.OpenPage {
	t.Helper()
	return get[peopleservice.Notifications](t, d, "/notifications").Pages
}

func (o *outageDrill) checkFirstPage(t *testing.T) {
	o.incident = o.b.create(t, map[string]any{"title": criticalTitle, "impact": "1", "urgency": "1"}).ID
	took := await(t, "Blaise is paged on his laptop and through every channel", syncTimeout, func() bool {
		for _, provider := range o.providers {
			if len(provider.Received()) == 0 {
				return false
			}
		}
		return len(o.b.pages(t)) == 1
	})
	if t.Logf("the last page arrived after %v", took); took > pageDeadline {
		t.Errorf("the last page arrived after %v, later than the promised %v", took, pageDeadline)
	}
	for kind, provider := range o.providers {
		if page := provider.Received()[0]; page.To != channelstest.Recipient(kind) || !strings.Contains(page.Text, criticalTitle) {
			t.Errorf("the page through %s is %+v", kind, page)
		}
	}
	if pages := o.a.pages(t); len(pages) > 0 {
		t.Errorf("Ada is paged before the escalation: %+v", pages)
	}
}

func (o *outageDrill) checkApproval(t *testing.T) {
	var request site.RecordView
	order := map[string]any{"service": o.service, "answers": map[string]any{"why": "Travel"}}
	o.b.call(t, http.MethodPost, "/forms/token/request", order, &request)
	o.request = request.ID
	var pending []site.PendingApproval
	await(t, "Ada is asked to approve", syncTimeout, func() bool {
		pending = get[site.PendingApprovals](t, o.a, "/approvals").Records
		return len(pending) == 1
	})
	o.a.call(t, http.MethodPost, "/records/"+o.request+"/vote", map[string]any{"approve": true, "round": pending[0].Approval.Round}, nil)
	await(t, "B shows the provisional approval", syncTimeout, func() bool {
		view := o.b.ticket(t, o.request)
		return view.Status.Key == "approved" && view.Approval.Provisional
	})
}

// checkSpareLaptop activates the plan, admits a spare laptop for Blaise, and ticks the plan's step on it.
func (o *outageDrill) checkSpareLaptop(t *testing.T) {
	var event site.RecordView
	o.a.call(t, http.MethodPost, "/plans/"+o.plan+"/start", map[string]any{"occasion": "real"}, &event)
	o.event = event.ID
	o.spare = newDesktop("spare", filepath.Join(t.TempDir(), "data"))
	mustRun(t, "join", "--data", o.spare.folder, o.a.invite(t, "desktop", "--person", "Blaise Pascal"), "--device", "Spare laptop")
	o.spare.start(t)
	await(t, "the spare laptop has the activated plan", syncTimeout, func() bool {
		return o.spare.hasRecord(o.event) && o.spare.hasRecord(o.step) && o.spare.hasRecord(o.b.person)
	})
	o.spare.call(t, http.MethodPost, "/continuity/events/"+o.event+"/ticks", map[string]any{"step": o.step, "what": "done"}, nil)
	await(t, "A shows the step as done", syncTimeout, func() bool { return o.eventOn(t, o.a).Open == 0 })
}

func (o *outageDrill) eventOn(t *testing.T, d *device) continuityservice.EventView {
	t.Helper()
	return get[continuityservice.EventView](t, d, "/continuity/events/"+o.event)
}

// checkUpdate publishes an update of another, major incident, which the emergency sender posts to the chat.
func (o *outageDrill) checkUpdate(t *testing.T) {
	var major site.RecordView
	o.b.call(t, http.MethodPost, "/tickets/"+o.b.create(t, map[string]any{"title": "No network"}).ID+"/major", nil, &major)
	update := map[string]any{"heading": "No network", "text": updateText, "public": true}
	o.b.call(t, http.MethodPost, "/majors/"+major.ID+"/updates", update, nil)
	if post := o.providers[channel.Slack].WaitFor(t, 2)[1]; !strings.Contains(post.Text, updateText) {
		t.Errorf("the update is posted as %+v", post)
	}
}

// awaitEscalation waits until the unanswered page reaches Ada on her laptop and by SMS, and returns it.
func (o *outageDrill) awaitEscalation(t *testing.T) peopleservice.OpenPage {
	sms := o.providers[channel.TwilioSMS]
	await(t, "the page escalates to Ada", escalationTimeout, func() bool {
		return slices.ContainsFunc(sms.Received(), func(m channelstest.Message) bool { return m.To == adasPhone })
	})
	pages := o.a.pages(t)
	if len(pages) != 1 {
		t.Fatalf("Ada's laptop shows the pages %+v", pages)
	}
	return pages[0]
}

// checkOneTimeline checks that everything done during the outage is committed once, and under the right name.
func (o *outageDrill) checkOneTimeline(t *testing.T) {
	var paged []string
	await(t, "the leader records both pages", syncTimeout, func() bool {
		paged = slices.DeleteFunc(commentsOn(new(o.a.ticket(t, o.incident)), "note"), func(note string) bool {
			return !strings.Contains(note, "has been paged")
		})
		return len(paged) >= 2
	})
	// The pages stay open, so that the leader could repeat them, but no third one must fall due during the test.
	o.a.edit(t, o.rota, site.MutationRequest{Op: "set", Field: "escalate_minutes", Value: 60})
	if len(paged) != 2 || !strings.HasPrefix(paged[0], "Blaise Pascal") || !strings.HasPrefix(paged[1], "Ada Lovelace") {
		t.Errorf("the recorded pages are %q", paged)
	}
	everyone := append(o.allDevices(), o.spare)
	awaitConverged(t, everyone...)

	if view := o.b.ticket(t, o.request); view.Status.Key != "approved" || view.Approval.Provisional || len(view.Parked) > 0 {
		t.Errorf("the request is %s with the approval %+v, and parked are %+v", view.Status.Key, view.Approval, view.Parked)
	}
	event := o.eventOn(t, o.nodes[0])
	if people := event.Steps[0].People; event.Open != 0 || len(people) != 1 || people[0].ID != o.b.person {
		t.Errorf("want the step done by Blaise, got %+v", event)
	}
	devices := get[api.Devices](t, o.nodes[0], "/sync/devices").Devices
	if !slices.ContainsFunc(devices, func(d operations.Device) bool {
		return d.Name == "Spare laptop" && !d.Provisional && d.AdmittedBy != nil && d.AdmittedBy.ID == o.a.person
	}) {
		t.Errorf("the spare laptop is not listed as admitted by Ada: %+v", devices)
	}
}

// checkNothingRepeated waits until the leader has sent the one update that the emergency sender could not. The leader has then dealt
// with everything from the outage, and must have sent nothing else.
func (o *outageDrill) checkNothingRepeated(t *testing.T, escalated peopleservice.OpenPage) {
	o.lateChat.SetFailing(false)
	await(t, "the leader sends the update that had failed", 3*syncTimeout, func() bool { return len(o.lateChat.Received()) > 0 })
	if pages := o.a.pages(t); len(pages) != 1 || pages[0].ID != escalated.ID {
		t.Errorf("want only the page %s that Ada got during the outage, got %+v", escalated.ID, pages)
	}
	o.a.call(t, http.MethodPost, "/pages/"+o.incident+"/acknowledge", nil, nil)
	await(t, "Blaise's page ends", syncTimeout, func() bool { return len(o.b.pages(t)) == 0 })
	awaitConverged(t, o.allDevices()...)

	for kind, provider := range o.providers {
		want := 1
		if kind == channel.TwilioSMS || kind == channel.Slack { // Ada's page, and the update
			want = 2
		}
		if got := provider.Received(); len(got) != want {
			t.Errorf("want %d messages through %s, got %+v", want, kind, got)
		}
	}
	if got := o.lateChat.Received(); len(got) != 1 {
		t.Errorf("want one late update, got %+v", got)
	}
}
