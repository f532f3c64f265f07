package module_test

import (
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// Scenario 32: two offline devices put the same ticket on hold and resume it, across the end of summer time. Whichever syncs first, all
// replicas compute the same due time and record the breach once.
func TestSLAPausedOnTwoOfflineDevicesBreachesAtOneInstant(t *testing.T) {
	t.Parallel()
	hold := apptest.StatusMutation("in_progress", "on_hold", record.Pair{Field: trait.FieldHoldReason, Value: record.Text("caller")})
	for _, first := range []string{"the one that stopped it first", "the one that stopped it last"} {
		t.Run(first+" comes back first", func(t *testing.T) {
			p, a, b := apptest.NewOffice(t)
			everyone := []*apptest.App{p, a, b}
			id := a.ReportIncident(t)
			a.CommitMutations(t, id, record.Mutation{Op: record.OpSet, Field: trait.FieldImpact, Value: record.Text("2")},
				record.Mutation{Op: record.OpSet, Field: trait.FieldUrgency, Value: record.Text("2")})
			a.CommitMutations(t, id, apptest.StatusMutation("new", "in_progress"))
			b.CatchUpWith(t, a)
			b.WaitCommitted(t)
			waittest.Equal(t, "the due time on the second device", a.NextDue(t, id), func() clock.Stamp { return b.NextDue(t, id) })
			before := a.NextDue(t, id)
			if before == 0 {
				t.Fatal("nothing is promised")
			}
			for _, d := range everyone[1:] {
				d.GoOffline(t)
			}
			p.Clock.Advance(time.Hour)
			a.Mutate(t, id, hold)
			p.Clock.Advance(time.Hour)
			b.Mutate(t, id, hold)
			p.Clock.Advance(3 * 24 * time.Hour) // past the end of summer time and one working day
			b.Mutate(t, id, apptest.StatusMutation("on_hold", "in_progress"))
			p.Clock.Advance(time.Hour)
			a.Mutate(t, id, apptest.StatusMutation("on_hold", "in_progress"))
			order := []*apptest.App{a, b}
			if first != "the one that stopped it first" {
				order = []*apptest.App{b, a}
			}
			for _, d := range order {
				d.GoOnline(t)
				d.WaitCommitted(t)
			}
			space := record.SiteSpace("BER")
			waittest.For(t, "all devices to be at the same commit", func() (any, bool) {
				leader := p.Store().Frontier(space)
				onA := a.Store().Frontier(space)
				onB := b.Store().Frontier(space)
				return []any{leader, onA, onB}, leader == onA && leader == onB
			})
			due := p.NextDue(t, id)
			if due <= before {
				t.Errorf("due at %v, and at %v before it was on hold", due.Time(), before.Time())
			}
			for _, d := range everyone {
				if at := d.NextDue(t, id); at != due {
					t.Errorf("due at %v for one and at %v for another", due.Time(), at.Time())
				}
			}
			p.Clock.Advance(due.Time().Sub(p.Clock.Now()) + time.Minute)
			p.RunJobs(t)
			waittest.For(t, "one breach on both desktops", func() (any, bool) {
				onA := recordedBreaches(t, a, id)
				onB := recordedBreaches(t, b, id)
				return []any{onA, onB}, len(onA) == 1 && len(onB) == 1
			})
			if got := recordedBreaches(t, p, id); len(got) != 1 {
				t.Errorf("noted are %v", got)
			}
		})
	}
}

func TestAStatusChangeStopsTheSLABeforeItIsCommitted(t *testing.T) {
	leader := apptest.New(t, apptest.Joinable(), apptest.FrozenAt(apptest.OfficeStart), apptest.WithSite(apptest.Office))
	laptop := leader.AddDesktop(t, "Ben")
	service := leader.CreateLiveService(t, "Network")
	resolved, held, cancelled := leader.ReportIncident(t), leader.ReportIncident(t), leader.ReportIncident(t)
	leader.WaitCommitted(t)
	laptop.CatchUpWith(t, leader)
	laptop.GoOffline(t)
	leader.Clock.Advance(time.Minute)
	laptop.Resolve(t, resolved.String(), service)
	laptop.Mutate(t, held, apptest.StatusMutation("new", "on_hold", record.Pair{Field: trait.FieldHoldReason, Value: record.Text("Parts")}))
	laptop.Mutate(
		t, cancelled, apptest.StatusMutation("new", "cancelled", record.Pair{Field: trait.FieldCancelReason, Value: record.Text("Test")}),
	)
	for id, want := range map[record.ID]string{resolved: "met", held: "paused", cancelled: "cancelled"} {
		if got := resolutionClock(t, laptop, id); got.State != want {
			t.Errorf("the SLA is %s, and should be %s", got.State, want)
		}
		if due := ticketservice.NextDue(laptop.Desk(), laptop.Record(t, id.String())); due != 0 {
			t.Errorf("lists show an SLA that is %s as due at %v", want, due.Time())
		}
	}
}
