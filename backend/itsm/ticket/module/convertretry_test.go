package module_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

func TestApplyingAParkedConversionKeepsTheStatus(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable())
	ben, service, team := ana.AddDesktop(t, "Ben"), ana.CreateLiveService(t, "Printing"), ana.CreateTeam(t, "Desk")
	for _, c := range []struct{ from, seen, to string }{
		{"incident", "new", "request"}, {"incident", "in_progress", "request"}, {"request", "in_fulfilment", "incident"},
	} {
		id := ana.Create(t, c.from, apptest.Fields{
			"title": "Printer", "service": service, "caller": ana.Actor().Person.String(), "channel": "phone", "team": team,
		})
		if c.seen != "new" {
			ana.Transition(t, id, c.seen)
		}
		ana.Settle(t)
		ben.CatchUpWith(t, ana)
		ben.GoOffline(t)
		converted := apptest.Post[site.RecordSummary](t, ben, "/tickets/"+id+"/convert", apptest.Fields{"kind": c.to}).ID
		ana.Edit(t, id, apptest.Fields{"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": "No toner"}})
		ana.WaitCommitted(t)
		ben.GoOnline(t)
		ben.WaitCommitted(t)
		parked := apptest.Get[conflict.ConflictReview](t, ben, "/conflicts?mine=true").Parked
		if len(parked) != 1 {
			t.Fatalf("%v: the conflicts are %+v", c, parked)
		}
		apptest.Post[site.Ref](t, ben, "/sync/retry", apptest.Fields{"edit": parked[0].Edit})
		ben.WaitCommitted(t)
		ben.RequireStatus(t, converted, "on_hold")
		parked = apptest.Get[conflict.ConflictReview](t, ben, "/conflicts?mine=true").Parked
		if reason := ben.Record(t, converted).Text("hold_reason"); reason != "No toner" || len(parked) > 0 {
			t.Errorf("%v: the reason is %q, and the conflicts are %+v", c, reason, parked)
		}
	}
}
