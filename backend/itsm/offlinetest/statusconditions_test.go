package offlinetest

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/change"
)

func (s *site) importInStatus(t *testing.T, kind, status string) string {
	fields := map[string]record.Value{"title": record.Text("In " + status), "status": record.Text(status)}
	if kind == "change" {
		fields[change.FieldType] = record.Text(change.Normal)
	}
	state, err := s.leader.Desk().Create(t.Context(), s.leader.Actor(), desk.Creation{
		Kind: kind, Action: desk.ActionImport, Fields: fields,
	})
	if err != nil {
		t.Fatal(err)
	}
	return state.ID.String()
}

// workApart disconnects some laptops during work, and reconnects them in order.
func (s *site) workApart(t *testing.T, order []int, work func()) {
	s.sync(t)
	for _, person := range order {
		s.devices[person].GoOffline(t)
	}
	work()
	for _, person := range order {
		s.devices[person].GoOnline(t)
		s.devices[person].WaitCommitted(t)
	}
}

func (s *site) awaitStatus(t *testing.T, id, want string) {
	t.Helper()
	waittest.Equal(t, "the status", want, func() string { return show(t, s.leader, id).text("status") })
	s.sync(t)
	if all := apptest.Get[review](t, s.leader, "/conflicts"); len(all.Parked)+len(all.Conflicts) > 0 {
		t.Errorf("there are cards: %v", all)
	}
}

func TestAReleaseWaitsForAChangeThatItsCompleterHadNotSeen(t *testing.T) {
	s := newSite(t)
	for _, order := range [][]int{{ben, cem}, {cem, ben}} {
		id, unchecked := s.importInStatus(t, "release", "deploy"), s.importInStatus(t, "release", "closed")
		member := s.importInStatus(t, "change", "scheduled")
		s.workApart(t, order, func() {
			s.devices[ben].Edit(t, id, object{
				"op": "transition", "to": "review", "with": object{change.FieldClosureCode: change.Successful},
			})
			addition := object{"op": "add", "field": "changes", "value": member}
			s.devices[cem].AssertRefused(t, "/records/"+unchecked+"/changes", apptest.EditBody(addition), "is finished")
			s.devices[cem].Edit(t, id, addition)
		})
		s.awaitStatus(t, id, "deploy")
		apptest.AssertContains(t, s.leader.Body(t, "/records/"+id+"/history"), "back in deployment")
		s.awaitStatus(t, unchecked, "closed")
		s.leader.Edit(t, member, object{"op": "transition", "to": "cancelled", "with": object{"cancel_reason": "Not needed"}})
		s.awaitStatus(t, id, "review")
	}
}

func TestAnExerciseIsNotValidatedByAStepThatWasReopenedMeanwhile(t *testing.T) {
	s := newSite(t)
	for _, order := range [][]int{{ben, cem}, {cem, ben}} {
		plan := s.leader.Create(t, "plan", object{"title": "Power"})
		step := s.leader.Create(t, "plan_step", object{"of_plan": plan, "title": "Boot", "step_minutes": 10})
		s.leader.Settle(t)
		event := apptest.Post[reference](t, s.leader, "/plans/"+plan+"/start", object{"occasion": "exercise"}).ID
		tick := func(person int, what string) {
			apptest.Post[any](t, s.devices[person], "/continuity/events/"+event+"/ticks", object{"step": step, "what": what})
		}
		tick(ana, "done")
		s.workApart(t, order, func() {
			s.devices[ben].Transition(t, event, "validated")
			tick(cem, "reopened")
		})
		s.awaitStatus(t, event, "cancelled")
		tick(ana, "done")
		s.awaitStatus(t, event, "validated")
		tick(ana, "reopened")
		s.awaitStatus(t, event, "cancelled")
		tick(ana, "done")
		s.awaitStatus(t, event, "validated")
	}
}
