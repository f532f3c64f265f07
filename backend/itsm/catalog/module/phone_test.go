package module_test

import (
	"fmt"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	catalogservice "holdfast/backend/itsm/catalog/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/approval"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

func approvalsOn(t *testing.T, phone *apptest.Phone) []catalogservice.PhoneApproval {
	return apptest.PhoneData[catalogservice.PhoneApprovals](t, phone, "approvals").Approvals
}

// voteOffline returns an unsent vote on a phone's only pending approval.
func voteOffline(t *testing.T, phone *apptest.Phone, approve bool) apptest.PhoneAction {
	t.Helper()
	pending := approvalsOn(t, phone)
	if len(pending) != 1 {
		t.Fatalf("the phone has %+v", pending)
	}
	return phone.NewAction(
		"vote", pending[0].Record.ID, catalogservice.PhoneVote{Approve: approve, Comment: "My view", Seen: pending[0].Seen},
	)
}

// sendTwice sends a vote twice, and checks its state and the number of votes on its record.
func sendTwice(t *testing.T, phone *apptest.Phone, vote apptest.PhoneAction, state string, votes int) {
	t.Helper()
	for range 2 {
		result := phone.Send(t, vote)
		if got := approval.VotesOn(phone.Record(t, vote.Record)); result.State != state || len(got) != votes {
			t.Fatalf("want %s with %d votes, got %+v with %+v", state, votes, result, got)
		}
	}
}

func TestAPhonesVoteCountsOnlyForWhatItShowed(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	ana.PublishFile(t, "approvals/change.yaml", "groups: [{label: Board, people: [Ben, Cem], quorum: 1}]\n")
	start := ana.Clock.Now().Add(30 * time.Hour)
	id := ana.Create(t, "change", apptest.Fields{
		"title": "New firmware", "type": "emergency", "services": []string{ana.CreateLiveService(t, "Telephony")}, "risk": "high",
		"start": start, "end": start.Add(time.Hour), "implementer": ana.Actor().Person,
		"plan": "Load it", "test_plan": "Call", "backout_plan": "Load the **old** one",
	}, "authorize")
	ana.Settle(t)
	bens, cems := ana.OnPhone(ben.Actor().Person.String()), ana.OnPhone(cem.Actor().Person.String())
	outdated := voteOffline(t, bens, true)
	apptest.AssertContains(t, fmt.Sprint(approvalsOn(t, bens)), "{Risk High}", "{Start ", "{End ", "Telephony", "<strong>old</strong>")

	ana.Set(t, id, "end", start.Add(5*time.Hour))
	ana.Settle(t)
	sendTwice(t, bens, outdated, phone.Parked, 0)
	apptest.AssertContains(t, ana.Body(t, "/records/"+id), "edited before this vote arrived")

	ana.Clock.Advance(time.Minute)
	lateRejection := voteOffline(t, cems, false)
	sendTwice(t, bens, voteOffline(t, bens, true), phone.Committed, 1)
	ana.WaitForStatus(t, id, "scheduled")
	apptest.AssertOmits(t, ana.Body(t, "/records/"+id), "edited before this vote arrived")
	sendTwice(t, cems, lateRejection, phone.Parked, 1)
	apptest.AssertContains(t, ana.Body(t, "/records/"+id), "decided before this vote arrived", "My view")
}

func TestAPhoneDecidesRequestsButGetsNoRestrictedOne(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	ana.AllowSelfApproval(t) // she is asked both as the owner and for Finance
	team := ana.CreateTeam(t, "Workshop", ana, ben)
	service, handset := createLiveService(t, ana, "Computers", team), ana.OnPhone(ana.Actor().Person.String())
	order := func(fields apptest.Fields) string {
		defer ana.Settle(t)
		return apptest.Post[ticketservice.TicketView](t, ana.As(ben.Actor().Person.String()), "/forms/laptop/request", apptest.Fields{
			"service": service, "answers": apptest.Fields{"reason": "new", "model": "light"}, "fields": fields,
		}).ID
	}
	order(apptest.Fields{record.FieldRestrictedTo: team})
	rejected := order(apptest.Fields{})
	if all := apptest.Get[site.PendingApprovals](t, ana, "/approvals").Records; len(all) != 2 {
		t.Fatalf("the desktop has %+v", all)
	}
	rejection, shown := voteOffline(t, handset, false), approvalsOn(t, handset)[0]
	apptest.AssertContains(t, fmt.Sprint(shown.Requester, shown.Cost, shown.Texts), "Ben", "one-off", "Model")
	withoutReason := handset.NewAction("vote", rejected, catalogservice.PhoneVote{Seen: shown.Seen})
	handset.AssertRefused(t, withoutReason.Path(), withoutReason, "Enter a reason")
	sendTwice(t, handset, rejection, phone.Committed, 1)
	ana.WaitForStatus(t, rejected, "rejected")

	overdue := order(apptest.Fields{})
	ana.Clock.AdvanceDays(30)
	sendTwice(t, handset, voteOffline(t, handset, true), phone.Committed, 1) // she decides alone, which the leader records as a vote
	if notes := ana.Record(t, overdue).Fields["notes"].Items; len(notes) != 1 || len(approvalsOn(t, handset)) > 0 {
		t.Errorf("want the request approved with the comment as a note, got %+v", notes)
	}
}
