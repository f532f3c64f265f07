package desk_test

import (
	"slices"
	"testing"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

func solvedFor(service record.ID) []record.Pair {
	return []record.Pair{
		{Field: "service", Value: record.Ref(service)},
		{Field: "resolution_code", Value: record.Text("solved")},
		{Field: "resolution_text", Value: record.Text("New cable")},
	}
}

func phasesOf(state *record.State) []string {
	var phases []string
	for _, item := range state.Fields[trait.FieldPhases].Items {
		phases = append(phases, item.Value.AsNamed()["text"].AsText())
	}
	return phases
}

func TestAnIncidentIsResolvedInOneStepFromAnywhere(t *testing.T) {
	for _, from := range []string{"new", "on_hold"} {
		b := newBench(t)
		service := b.service()
		b.device = "a"
		id := b.incident().ID
		if from != "new" {
			b.step(id, "new", from, record.Pair{Field: "hold_reason", Value: record.Text("Parts")})
		}
		steps, err := b.Steps(b.committed[id], "status", ana)
		if err != nil {
			t.Fatal(err)
		}
		i := slices.IndexFunc(steps, func(step desk.Step) bool { return step.To == "resolved" })
		if i < 0 || !steps[i].Allowed || !slices.Equal(steps[i].Through, []string{"in_progress"}) || len(steps[i].Required) != 3 {
			t.Fatalf("from %s the steps are %+v, want one to resolved through in_progress that asks for three fields", from, steps)
		}
		_, err = b.Change(t.Context(), admin, desk.Intent{Record: id, Mutations: []record.Mutation{
			{Op: record.OpTransition, Field: "status", From: from, Value: record.Text("resolved"), With: solvedFor(service)},
		}})
		if err != nil {
			t.Fatal(err)
		}
		b.expect(record.Applied, "")
		state := b.committed[id]
		if got := state.Shown("status").AsText(); got != "resolved" || len(state.Shown("resolved_at")) == 0 || len(state.Shown("hold_reason")) > 0 {
			t.Errorf("from %s: %s, resolved at %v, held for %v", from, got, state.Shown("resolved_at"), state.Shown("hold_reason"))
		}
		if phases := phasesOf(state); phases[len(phases)-1] != "resolved" {
			t.Errorf("from %s: the phases are %v, want resolved at the end", from, phases)
		}
	}
}

func TestWhatAStationNeedsIsSaidAtOnce(t *testing.T) {
	b := newBench(t)
	id := b.incident().ID
	_, err := b.Change(t.Context(), admin, desk.Intent{Record: id, Mutations: []record.Mutation{
		{Op: record.OpTransition, Field: "status", From: "new", Value: record.Text("resolved")},
	}})
	if err == nil {
		t.Error("a resolution without a word was taken")
	}
}

func TestAResolutionOutlivesAColleaguesFirstStep(t *testing.T) {
	b := newBench(t)
	service := b.service()
	b.device = "a"
	id := b.incident().ID
	b.step(id, "new", "in_progress")
	b.force("a", ana, id, "resolved",
		record.Mutation{Op: record.OpTransition, Field: "status", From: "new", Value: record.Text("in_progress")},
		record.Mutation{Op: record.OpTransition, Field: "status", From: "in_progress", Value: record.Text("resolved"), With: solvedFor(service)})
	b.expect(record.Applied, "")
}

func TestAWayOfSeveralStepsIsTakenBackAtOnce(t *testing.T) {
	b := newBench(t)
	service := b.service()
	b.device = "a"
	id := b.incident().ID
	b.force("a", ana, id, "resolved",
		record.Mutation{Op: record.OpTransition, Field: "status", From: "new", Value: record.Text("in_progress")},
		record.Mutation{Op: record.OpTransition, Field: "status", From: "in_progress", Value: record.Text("resolved"), With: solvedFor(service)})
	b.force("a", ana, id, "undo", record.Mutation{Op: record.OpTransition, Field: "status", From: "resolved", Value: record.Text("new")})
	b.expect(record.Applied, "")
	if got := b.committed[id].Shown("status").AsText(); got != "new" {
		t.Errorf("the status is %q, want new", got)
	}
}

func TestNoWayLeadsPastAnApproval(t *testing.T) {
	b := newBench(t)
	state, err := b.Create(t.Context(), admin, desk.Creation{Kind: "request", Fields: map[string]record.Value{
		"title": record.Text("A monitor"), "caller": record.Ref(ben), "channel": record.Text("phone"),
	}})
	if err != nil {
		t.Fatal(err)
	}
	steps, err := b.Steps(b.committed[state.ID], "status", ana)
	if err != nil {
		t.Fatal(err)
	}
	if slices.ContainsFunc(steps, func(step desk.Step) bool { return step.To == "fulfilled" }) {
		t.Error("a request may be fulfilled that nobody approved")
	}
}
