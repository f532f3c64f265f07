package module_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	continuityapi "holdfast/backend/itsm/continuity/httpapi"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

const tokenForm = `label: Request a token
services: [Remote access]
title: A token
questions:
  - {key: why, label: Reason, type: text}
approval:
  groups: [{label: Security, people: [Cem]}]
tasks:
  - {key: issue, label: Issue the token}
`

// waitForDelays waits until a device reports the given counts of delayed work.
func waitForDelays(t *testing.T, p *apptest.App, want map[string]int) {
	t.Helper()
	waittest.Equal(t, "the delayed work", fmt.Sprint(want), func() string {
		got := map[string]int{}
		for _, delay := range apptest.Get[operations.Delays](t, p, "/sync/delays").Delays {
			if _, wanted := want[delay.Key]; wanted && delay.Count != nil {
				got[delay.Key] = *delay.Count
			}
		}
		return fmt.Sprint(got)
	})
}

// spareLaptopCapability returns what a device says about admitting spare laptops.
func spareLaptopCapability(t *testing.T, p *apptest.App) string {
	t.Helper()
	all := apptest.Get[operations.Delays](t, p, "/sync/delays").Capabilities
	return all[slices.IndexFunc(all, func(c site.Capability) bool { return c.Key == "spare_laptops" })].Sentence.String()
}

func TestLaptopsApproveARequestAndReportWhatIsDelayedWithoutANode(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	service := ana.CreateLiveService(t, "Remote access")
	ana.PublishFile(t, "forms/token.yaml", tokenForm)
	ana.Publish(t)
	for _, p := range []*apptest.App{ben, cem} {
		waittest.True(t, "the form to arrive", func() bool { return p.Desk().Rulebook().Form("token") != nil })
		p.CatchUpWith(t, ana)
	}
	if admission := spareLaptopCapability(t, ben); !strings.HasPrefix(admission, "While the nodes are down, spare laptops can join") {
		t.Errorf("with a node, the admission of spare laptops is described as %q", admission)
	}
	ana.GoOffline(t)
	for _, p := range []*apptest.App{ben, cem} {
		waittest.True(t, "an outage with a reachable laptop", func() bool {
			ana.Clock.Advance(time.Second)
			status := apptest.Get[site.SyncStatus](t, p, "/sync")
			return status.Outage != nil && status.Outage.Cause == "no_node" &&
				slices.ContainsFunc(status.Peers, func(peer site.Peer) bool { return peer.Connected && peer.Role == "desktop" })
		})
	}
	if checks := apptest.Get[api.Status](t, ben, "/status").Checks; !slices.ContainsFunc(checks, func(check site.Check) bool {
		return check.Name == "node_contact" && !check.OK
	}) {
		t.Errorf("no check fails: %+v", checks)
	}

	order := apptest.Fields{"service": service, "answers": apptest.Fields{"why": "Travel"}}
	id := apptest.Post[ticketservice.TicketView](t, ben, "/forms/token/request", order).ID
	round := cem.ApprovePending(t).Round
	ben.WaitForStatus(t, id, "approved")
	if view := apptest.Get[ticketservice.TicketView](t, ben, "/tickets/"+id).Approval; view.Outcome != "approved" || !view.Provisional {
		t.Errorf("the approval is %+v", view)
	}

	incident := ben.Create(t, "incident", apptest.Fields{
		"title": "No network", "caller": cem.Actor().Person, "service": service, "channel": "phone",
	})
	major := apptest.Post[site.RecordView](t, ben, "/tickets/"+incident+"/major", nil).ID
	apptest.Post[site.RecordView](t, ben, "/majors/"+major+"/updates", apptest.Fields{"text": "On it", "callers": true, "public": true})
	unsent := func() (*continuityapi.UnsentUpdate, bool) {
		return apptest.Get[continuityapi.MajorView](t, ben, "/majors/"+major).Updates[0].Unsent,
			apptest.Get[ticketservice.TicketView](t, ben, "/tickets/"+incident).Conversation[0].Unsent
	}
	if update, reply := unsent(); update == nil || !update.Requesters || !update.StatusPage || !reply {
		t.Errorf("unsent are the update %+v and the reply %v", update, reply)
	}
	waitForDelays(t, ben, map[string]int{"approvals": 1, "fulfilment": 1, "major_updates": 1, "status_entries": 1})
	delays := apptest.Get[operations.Delays](t, ben, "/sync/delays").Delays
	if *delays[0].Count == 0 || delays[len(delays)-1].Count == nil {
		t.Errorf("the delays do not begin with waiting items and end with a count of zero: %+v", delays)
	}

	ana.GoOnline(t)
	cem.WaitCommitted(t)
	ben.WaitCommitted(t)
	view := apptest.Get[ticketservice.TicketView](t, ben, "/tickets/"+id)
	if view.Status.Key != "approved" || view.Approval.Round != round || view.Approval.Provisional || len(view.Parked) > 0 {
		t.Errorf("the request is %s with the approval %+v, and parked are %+v", view.Status.Key, view.Approval, view.Parked)
	}
	if rounds := ben.Record(t, id).Fields["approvals"].Items; len(rounds) != 1 {
		t.Errorf("there are %d rounds", len(rounds))
	}
	history := apptest.Get[site.History](t, ben, "/records/"+id+"/history").Changes
	history = slices.DeleteFunc(history, func(row site.HistoryEntry) bool { return row.Field != "status" || row.To != "approved" })
	if len(history) != 1 {
		t.Errorf("the history has the approval %d times: %+v", len(history), history)
	}
	waittest.Len(t, "fulfilment tasks", 1, func() []uuid.UUID { return ana.Desk().Having("task", nil) })
	if update, reply := unsent(); update != nil || reply {
		t.Errorf("still unsent are the update %+v and the reply %v", update, reply)
	}
	waitForDelays(t, ben, map[string]int{"approvals": 0, "fulfilment": 0, "major_updates": 0, "numbers": 0})
	// The commits may have come through Cem's laptop, before Ben's reached the node.
	waittest.True(t, "the outage to end", func() bool { return apptest.Get[site.SyncStatus](t, ben, "/sync").Outage == nil })
}
