package desk_test

import (
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/change"
	"holdfast/backend/service/approval"
)

// changing is a bench with the rules for changes of a site that has written down none, but that Ana decides on all.
func changing(t *testing.T) *bench {
	t.Helper()
	b := newBench(t)
	scale := change.Usual()
	b.rules.Follows = map[string]func(desk.Said) map[string]record.Value{change.Change: func(said desk.Said) map[string]record.Value {
		rules := change.Rules{Scale: scale}
		return rules.Follows(said.Value, change.FactsOf(said.Value, said.Elements, said.Of, said.Written))
	}}
	b.rules.Approvals = map[string]*approval.Policy{change.Change: {Groups: []approval.Asked{{Label: "Board", People: []string{"Ana"}, Quorum: approval.All}}}}
	return b
}

var saturday = time.Date(2026, time.March, 14, 22, 0, 0, 0, time.UTC)

// planned is Ben's change of a type for Saturday night.
func (b *bench) planned(kind string) record.ID {
	b.t.Helper()
	service := b.service()
	defer b.on("b")()
	state, err := b.Create(b.t.Context(), tech, desk.Creation{
		Kind: change.Change,
		Fields: map[string]record.Value{
			"title": record.Text("New firmware"), "type": record.Text(kind), "start": record.Instant(clock.At(saturday)), "end": record.Instant(clock.At(saturday.Add(time.Hour))),
		},
		Elements: map[string][]record.Value{"services": {record.Ref(service)}},
	})
	if err != nil {
		b.t.Fatal(err)
	}
	b.expect(record.Applied, "")
	return state.ID
}

func (b *bench) steps(id record.ID) string {
	b.t.Helper()
	steps, err := b.Steps(b.committed[id], "status", ben)
	if err != nil {
		b.t.Fatal(err)
	}
	var all string
	for _, step := range steps {
		all += step.To + " "
	}
	return all
}

func TestEachTypeOfChangeHasItsOwnWay(t *testing.T) {
	b := changing(t)
	for kind, want := range map[string]string{
		change.Normal: "assess cancelled ", change.Standard: "scheduled cancelled ", change.Emergency: "authorize cancelled ",
	} {
		if got := b.steps(b.planned(kind)); got != want {
			t.Errorf("a new %s change can become %s, want %s", kind, got, want)
		}
	}
	id := b.planned(change.Normal)
	b.force("b", ben, id, "edit", record.Mutation{Op: record.OpTransition, Field: "status", Value: record.Text(change.Scheduled)})
	b.expect(record.Parked, "transition_refused")
}

func TestAnApprovalIsBoundToWhatWasApproved(t *testing.T) {
	b := changing(t)
	id := b.planned(change.Normal)
	defer b.on("b")()
	must(t, b.stage(id, change.Assess))
	b.expect(record.Applied, "")
	answers := map[string]record.Value{}
	for _, question := range change.Usual().Questions {
		answers[question.Key] = record.Text("1")
	}
	b.change(tech, id, record.Mutation{Op: record.OpSet, Field: "risk_answers", Value: record.Named(answers)})
	b.expect(record.Applied, "")
	if risk := b.committed[id].Shown("risk").AsText(); risk != string(change.Moderate) {
		t.Errorf("18 of 54 points are a risk that is %q", risk)
	}
	must(t, b.stage(id, change.Authorize, record.Pair{Field: "implementer", Value: record.Ref(ben)}, text("plan", "Install it"), text("test_plan", "Ping it"),
		text("backout_plan", "Install the old one"), record.Pair{Field: "outage", Value: record.Flag(false)}))
	b.expect(record.Applied, "")
	b.says(id, change.Authorize, 1)
	approve := func() {
		t.Helper()
		must(t, b.vote("a", ana, id, true, ""))
		b.device = "a"
		b.expect(record.Applied, "")
		b.says(id, change.Scheduled, 0)
		b.device = "b"
	}
	approve()
	b.change(tech, id, record.Mutation{Op: record.OpText, Field: "plan", Value: record.Text("Install another one"), Base: record.Text("Install it"),
		Seen: b.committed[id].SeenIn("plan")})
	b.expect(record.Applied, "")
	b.says(id, change.Authorize, 1)
	for _, op := range []record.Op{record.OpAdd, record.OpRemove} {
		approve()
		b.change(tech, id, record.Mutation{Op: op, Field: "assets", Value: record.Ref(record.ID{7})})
		b.says(id, change.Authorize, 1)
	}
	approve()
	b.change(tech, id, record.Mutation{
		Op: record.OpSet, Field: "end", Value: record.Instant(clock.At(saturday.Add(3 * time.Hour))), Seen: b.committed[id].SeenIn("end"),
	})
	b.expect(record.Applied, "")
	b.says(id, change.Authorize, 1)
	must(t, b.vote("a", ana, id, false, "Too long"))
	b.device = "a"
	b.expect(record.Applied, "")
	b.says(id, change.New, 0)
}

var inAHurry = []record.Pair{{Field: "implementer", Value: record.Ref(ben)}, text("backout_plan", "Install the old one")}

func TestAnEmergencyThatIsDoneAlreadyGoesFromApprovalToReview(t *testing.T) {
	b := changing(t)
	id := b.planned(change.Emergency)
	defer b.on("b")()
	b.change(tech, id, record.Mutation{Op: record.OpSet, Field: change.FieldRecorded, Value: record.Text(change.Afterwards)})
	if err := b.stage(id, change.Authorize, inAHurry...); !fault.Is(err, workflow.FieldMissing) {
		t.Fatalf("nobody asks how it went: %v", err)
	}
	must(t, b.stage(id, change.Authorize, append(inAHurry, text("close_code", change.Successful))...))
	must(t, b.vote("a", ana, id, true, ""))
	b.says(id, change.Review, 0)
}

func TestAHoldBlocksEverythingButCancellingAndSuspendsApprovals(t *testing.T) {
	b := changing(t)
	id := b.planned(change.Emergency)
	defer b.on("b")()
	hold := func(on bool) {
		b.change(tech, id, record.Mutation{Op: record.OpSet, Field: change.FieldOnHold, Value: record.Flag(on), Seen: b.committed[id].SeenIn(change.FieldOnHold)})
	}
	must(t, b.stage(id, change.Authorize, inAHurry...))
	hold(true)
	if err := b.vote("a", ana, id, true, ""); !fault.Is(err, fault.Conflict) {
		t.Errorf("it is approved on hold: %v", err)
	}
	hold(false)
	must(t, b.vote("a", ana, id, true, ""))
	hold(true)
	must(t, b.stage(id, change.Implement))
	b.expect(record.Parked, "on_hold")
	must(t, b.stage(id, change.Cancelled, text("cancel_reason", "No longer needed")))
	b.says(id, change.Cancelled, 0)
}
