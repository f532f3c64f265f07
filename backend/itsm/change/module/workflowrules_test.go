package module_test

import (
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/service/approval"
)

// withChangeRules returns a harness with the default change rules, except that Ana approves all changes.
func withChangeRules(t *testing.T) *desktest.Harness {
	t.Helper()
	h := desktest.New(t)
	scale := change.DefaultRiskModel()
	h.Rules.Derived = map[string]func(desk.DerivationInput) map[string]record.Value{change.Change: func(
		said desk.DerivationInput,
	) map[string]record.Value {
		rules := change.Rules{RiskModel: scale}
		return rules.DeriveRisk(said.Value, scale.FactsOf(said.Value, said.Elements, said.Lookup, said.Created))
	}}
	h.Rules.Approvals = map[string]*approval.Policy{
		change.Change: {Groups: []approval.GroupRule{{Label: "Board", People: []string{"Ana"}, Quorum: approval.All}}},
	}
	return h
}

var saturdayNight = time.Date(2026, time.March, 14, 22, 0, 0, 0, time.UTC)

// newPlannedChange creates Ben's change of a type for Saturday night.
func newPlannedChange(h *desktest.Harness, kind string) record.ID {
	h.T.Helper()
	service := h.NewService()
	defer h.SwitchDevice("b")()
	state, err := h.Create(h.T.Context(), desktest.Technician, desk.Creation{
		Kind: change.Change,
		Fields: map[string]record.Value{
			"title": record.Text("New firmware"), "type": record.Text(kind), "start": record.Instant(clock.At(saturdayNight)),
			"end": record.Instant(clock.At(saturdayNight.Add(time.Hour))),
		},
		Elements: map[string][]record.Value{"services": {record.Ref(service)}},
	})
	if err != nil {
		h.T.Fatal(err)
	}
	h.Expect(record.Applied, "")
	return state.ID
}

func offeredStates(h *desktest.Harness, id record.ID) string {
	h.T.Helper()
	steps, err := h.OfferedTransitions(h.States[id], "status", desktest.Ben)
	if err != nil {
		h.T.Fatal(err)
	}
	var all string
	for _, step := range steps {
		all += step.To + " "
	}
	return all
}

func TestEachTypeOfChangeHasItsOwnTransitions(t *testing.T) {
	h := withChangeRules(t)
	for kind, want := range map[string]string{
		change.Normal: "assess cancelled ", change.Standard: "scheduled cancelled ", change.Emergency: "authorize cancelled ",
	} {
		if got := offeredStates(h, newPlannedChange(h, kind)); got != want {
			t.Errorf("a new %s change can become %s, want %s", kind, got, want)
		}
	}
	id := newPlannedChange(h, change.Normal)
	h.Force("b", desktest.Ben, id, "edit", record.Mutation{Op: record.OpTransition, Field: "status", Value: record.Text(change.Scheduled)})
	h.Expect(record.Parked, "transition_refused")
}

func TestAnApprovalIsBoundToWhatWasApproved(t *testing.T) {
	h := withChangeRules(t)
	id := newPlannedChange(h, change.Normal)
	defer h.SwitchDevice("b")()
	desktest.Must(t, h.TryTransition(id, change.Assess))
	h.Expect(record.Applied, "")
	answers := map[string]record.Value{}
	for _, question := range change.DefaultRiskModel().Questions {
		answers[question.Key] = record.Text("1")
	}
	h.MustEdit(desktest.Technician, id, record.Mutation{Op: record.OpSet, Field: "risk_answers", Value: record.Named(answers)})
	h.Expect(record.Applied, "")
	if risk := h.States[id].Shown("risk").AsText(); risk != string(change.Moderate) {
		t.Errorf("18 of 54 points are a risk that is %q", risk)
	}
	desktest.Must(t, h.TryTransition(id, change.Authorize, record.Pair{Field: "implementer", Value: record.Ref(desktest.Ben)},
		desktest.TextPair("plan", "Install it"), desktest.TextPair("test_plan", "Ping it"),
		desktest.TextPair("backout_plan", "Install the old one"), record.Pair{Field: "outage", Value: record.Flag(false)}))
	h.Expect(record.Applied, "")
	h.ExpectApproval(id, change.Authorize, 1)
	approve := func() {
		t.Helper()
		desktest.Must(t, h.CastVote("a", desktest.Ana, id, true, ""))
		h.Device = "a"
		h.Expect(record.Applied, "")
		h.ExpectApproval(id, change.Scheduled, 0)
		h.Device = "b"
	}
	approve()
	h.MustEdit(desktest.Technician, id, record.Mutation{Op: record.OpText, Field: "plan", Value: record.Text("Install another one"),
		Base: record.Text("Install it"),
		Seen: h.States[id].SeenIn("plan")})
	h.Expect(record.Applied, "")
	h.ExpectApproval(id, change.Authorize, 1)
	for _, op := range []record.Op{record.OpAdd, record.OpRemove} {
		approve()
		h.MustEdit(desktest.Technician, id, record.Mutation{Op: op, Field: "assets", Value: record.Ref(record.ID{7})})
		h.ExpectApproval(id, change.Authorize, 1)
	}
	approve()
	h.MustEdit(desktest.Technician, id, record.Mutation{
		Op: record.OpSet, Field: "end", Value: record.Instant(clock.At(saturdayNight.Add(3 * time.Hour))), Seen: h.States[id].SeenIn("end"),
	})
	h.Expect(record.Applied, "")
	h.ExpectApproval(id, change.Authorize, 1)
	desktest.Must(t, h.CastVote("a", desktest.Ana, id, false, "Too long"))
	h.Device = "a"
	h.Expect(record.Applied, "")
	h.ExpectApproval(id, change.New, 0)
}

var emergencyFields = []record.Pair{
	{Field: "implementer", Value: record.Ref(desktest.Ben)}, desktest.TextPair("backout_plan", "Install the old one"),
}

func TestAnEmergencyThatIsDoneAlreadyGoesFromApprovalToReview(t *testing.T) {
	h := withChangeRules(t)
	id := newPlannedChange(h, change.Emergency)
	defer h.SwitchDevice("b")()
	h.MustEdit(desktest.Technician, id, record.Mutation{
		Op: record.OpSet, Field: change.FieldRecorded, Value: record.Text(change.Afterwards),
	})
	if err := h.TryTransition(id, change.Authorize, emergencyFields...); !fault.Is(err, workflow.FieldMissing) {
		t.Fatalf("nobody asks how it went: %v", err)
	}
	desktest.Must(t, h.TryTransition(id, change.Authorize, append(emergencyFields, desktest.TextPair("close_code", change.Successful))...))
	desktest.Must(t, h.CastVote("a", desktest.Ana, id, true, ""))
	h.ExpectApproval(id, change.Review, 0)
}

func TestAHoldBlocksEverythingButCancellingAndSuspendsApprovals(t *testing.T) {
	h := withChangeRules(t)
	id := newPlannedChange(h, change.Emergency)
	defer h.SwitchDevice("b")()
	hold := func(on bool) {
		h.MustEdit(desktest.Technician, id, record.Mutation{
			Op: record.OpSet, Field: change.FieldOnHold, Value: record.Flag(on), Seen: h.States[id].SeenIn(change.FieldOnHold),
		})
	}
	desktest.Must(t, h.TryTransition(id, change.Authorize, emergencyFields...))
	hold(true)
	if err := h.CastVote("a", desktest.Ana, id, true, ""); !fault.Is(err, fault.Conflict) {
		t.Errorf("it is approved on hold: %v", err)
	}
	hold(false)
	desktest.Must(t, h.CastVote("a", desktest.Ana, id, true, ""))
	hold(true)
	desktest.Must(t, h.TryTransition(id, change.Implement))
	h.Expect(record.Parked, "on_hold")
	desktest.Must(t, h.TryTransition(id, change.Cancelled, desktest.TextPair("cancel_reason", "No longer needed")))
	h.ExpectApproval(id, change.Cancelled, 0)
}
