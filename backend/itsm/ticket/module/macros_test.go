package module_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/site"
)

// The macros of the starter configuration are bound to the keys 1 to 3.
func TestMacroEditsManyTicketsAndIsUndoneInOneStep(t *testing.T) {
	p := apptest.New(t)
	var offered site.Macros
	if err := json.Unmarshal(
		p.Request(t, "GET", "/macros?kind=incident", nil).Body.Bytes(), &offered,
	); err != nil || len(offered.Macros) != 3 {
		t.Fatalf("offered are %+v: %v", offered, err)
	}
	taking := offered.Macros[0]
	setsStatus := func(effect i18n.Text) bool { return effect.String() == "Status: In progress" }
	if taking.Key != "take-over" || taking.Digit != 1 || !slices.ContainsFunc(taking.Effects, setsStatus) {
		t.Errorf("the first one is %+v", taking)
	}
	ids := []record.ID{p.ReportIncident(t), p.ReportIncident(t), p.ReportIncident(t)}
	closed := ids[2]
	p.CommitMutations(
		t, closed, apptest.StatusMutation("new", "cancelled", record.Pair{Field: "cancel_reason", Value: record.Text("Twice")}),
	)
	request := map[string]any{
		"records": []string{ids[0].String(), ids[1].String(), closed.String()}, "action": "macro", "macro": taking.Key, "dry": true,
	}
	if plan := apptest.Post[site.BulkEditResult](t, p, "/records/changes", request); plan.Changed != 2 || plan.Refused != 1 ||
		plan.Reasons[0].Records[0].ID != closed.String() {
		t.Errorf("the preview says %+v", plan)
	}
	delete(request, "dry")
	done := apptest.Post[site.BulkEditResult](t, p, "/records/changes", request)
	me := p.Actor().Person
	for _, id := range ids[:2] {
		state, err := p.Store().View(id)
		if err != nil {
			t.Fatal(err)
		}
		replies := state.Fields[trait.FieldReplies].Items
		if state.Shown(trait.FieldStatus).AsText() != "in_progress" || state.Shown(trait.FieldAssignee).AsRef() != me || len(replies) != 1 {
			t.Fatalf(
				"after the macro the ticket is %v for %v with %d replies", state.Shown(trait.FieldStatus), state.Shown(trait.FieldAssignee),
				len(replies),
			)
		}
		text := replies[0].Value.AsNamed()[trait.ItemText].AsText()
		if strings.Contains(text, "{") || !strings.Contains(text, state.Shown(trait.FieldTitle).AsText()) {
			t.Errorf("it says %q", text)
		}
	}
	p.WaitCommitted(t)
	if back := apptest.Post[site.BulkEditResult](t, p, "/records/changes/undo", map[string]any{"edits": done.Edits}); back.Changed != 2 {
		t.Errorf("taken back: %+v", back)
	}
	state, err := p.Store().View(ids[0])
	if err != nil || state.Shown(trait.FieldStatus).AsText() != "new" || state.Shown(trait.FieldAssignee).AsRef() != (record.ID{}) {
		t.Errorf("after taking it back the ticket is %v: %v", state.Shown(trait.FieldStatus), err)
	}
}

func TestMacroSkipsOtherKindsWithAReason(t *testing.T) {
	p := apptest.New(t)
	id := p.ReportIncident(t)
	request := map[string]any{"records": []string{id.String(), p.Actor().Person.String()}, "macro": "everybody-affected"}
	done := apptest.Post[site.BulkEditResult](t, p, "/records/changes", request)
	if done.Changed != 1 || done.Refused != 1 ||
		!strings.Contains(done.Reasons[0].Sentence.String(), "does not apply to this record type") {
		t.Errorf("%+v", done)
	}
	state, err := p.Store().View(id)
	if err != nil || state.Shown(trait.FieldPriority).AsText() != "1" || len(state.Fields[trait.FieldNotes].Items) != 1 {
		t.Errorf("its priority is %v: %v", state.Shown(trait.FieldPriority), err)
	}
}

// The interface needs the category to warn that it restricts the ticket.
func TestAMacroIsListedWithTheCategoryThatItSets(t *testing.T) {
	p := apptest.New(t)
	p.PublishFile(t, "macros/security.yaml", "label: Security incident\nkinds: [incident]\nthen:\n  fields: {category: security}\n")
	apptest.AssertContains(t, p.Body(t, "/macros?kind=incident"), `"category":"security"`)
}
