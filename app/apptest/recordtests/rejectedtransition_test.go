package recordtests_test

import (
	"net/http"
	"testing"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

func TestARejectedResolutionNamesTheChosenStatusInTheReadersLanguage(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable(), apptest.Frozen())
	ben := ana.AddDesktop(t, "Ben")
	service := ana.Create(t, "service", apptest.Fields{"title": "VPN"})
	id := ana.CreateIncident(t, apptest.Fields{"assignee": ana.Actor().Person.String()})
	ana.Comment(t, id, "notes", "Resolution: typed by hand")
	ana.WaitCommitted(t)
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	ben.Resolve(t, id, service)
	if edits := apptest.Get[conflict.PendingEdits](t, ben, "/sync/waiting").Edits; edits[len(edits)-1].Status != "Resolved" {
		t.Errorf("the pending edits are %+v", edits)
	}
	ana.CommitEdit(t, id, apptest.Fields{"op": "transition", "to": "cancelled", "with": apptest.Fields{"cancel_reason": "duplicate"}})
	ben.GoOnline(t)
	ben.WaitCommitted(t)

	const refusal = "The status is now “Cancelled”, so it cannot be changed to “Resolved”."
	parked := apptest.Get[api.RecordDetail](t, ben, "/records/"+id).Parked
	if len(parked) != 1 || parked[0].Decision == nil || parked[0].Decision.CanApply {
		t.Fatalf("the parked edits are %+v", parked)
	}
	apptest.AssertContains(
		t, parked[0].Reason.Sentence.String()+parked[0].Options.Refusal.String(),
		"You resolved this at ", "Ana set the status to “Cancelled”", "“duplicate”", refusal,
	)
	if review := apptest.Get[conflict.ConflictReview](t, ana, "/conflicts?mine=true"); len(review.Parked) != 1 {
		t.Errorf("Ana's conflicts are %+v", review)
	}
	ben.AssertRefused(t, "/sync/retry", apptest.Fields{"edit": parked[0].Edit}, refusal)

	inGerman := func(path string) string {
		return ben.Request(t, http.MethodGet, path, nil, "Accept-Language", "de").Body.String()
	}
	apptest.AssertContains(
		t, inGerman("/tickets/"+id), "nicht in „Gelöst“", `"text":"Lösung: Restarted"`, `"text":"Resolution: typed by hand"`,
	)
	apptest.AssertContains(t, inGerman("/records/"+id+"/history"), `"toDisplay":"Lösung: Restarted"`)
	apptest.AssertContains(t, ben.Body(t, "/tickets/"+id), `"text":"Resolution: Restarted"`)
}

func TestTheHistoryOfAJoinNamesThePersonAndTheDevice(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable(), apptest.Frozen())
	ben := ana.AddDesktop(t, "Ben")
	joined := apptest.Get[site.History](t, ana, "/records/"+ben.Actor().Person.String()+"/history").Changes[0].Joined
	if joined == nil || joined.Device == "" || joined.Person == nil || joined.Person.Title != "Ben" {
		t.Errorf("the history says that %+v joined", joined)
	}
}
