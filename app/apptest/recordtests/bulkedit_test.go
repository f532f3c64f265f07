package recordtests_test

import (
	"fmt"
	"maps"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/site"
)

func TestBulkResolveFillsRequiredFieldsOnlyWhereEmpty(t *testing.T) {
	p := apptest.New(t)
	mail, printing := p.Create(t, "service", apptest.Fields{"title": "Mail"}), p.Create(t, "service", apptest.Fields{"title": "Printing"})
	p.WaitCommitted(t)
	p.PublishFile(t, "macros/solved.yaml", "label: Solved\nkinds: [incident]\nthen:\n  status: resolved\n"+
		"  fields: {service: Printing, resolution_code: solved, resolution_text: Restarted}\n")
	with := apptest.Fields{"service": printing, "resolution_code": "solved", "resolution_text": "Restarted"}
	for _, request := range []apptest.Fields{
		{"changes": []apptest.Fields{{"op": "transition", "to": "resolved", "with": with}}}, {"macro": "solved"},
	} {
		own, none := p.CreateIncident(t, apptest.Fields{"service": mail}), p.CreateIncident(t, apptest.Fields{})
		request["records"], request["dry"] = []string{own, none}, true
		apptest.AssertContains(t, fmt.Sprintf("%+v", apptest.Post[site.BulkEditResult](t, p, "/records/changes", request)),
			"Display:Printing Filled:1 Replaced:0 Kept:1", "Display:Resolved Filled:0 Replaced:2 Kept:0")
		delete(request, "dry")
		apptest.Post[site.BulkEditResult](t, p, "/records/changes", request)
		p.WaitCommitted(t)
		for id, want := range map[string]string{own: mail, none: printing} {
			if state := p.Record(t, id); state.Text("status") != "resolved" || state.Ref("service").String() != want {
				t.Errorf("%v: the ticket is %s with the service %s", request, state.Text("status"), p.Desk().NameOf(state.Ref("service")))
			}
		}
	}
}

func TestABulkPreviewCountsTheTasksThatStayOpen(t *testing.T) {
	p := apptest.New(t)
	var ids []string
	for i := range 3 {
		ids = append(ids, p.CreateIncident(t, apptest.Fields{}))
		p.Create(t, "task", apptest.Fields{"title": "Order a cable", "task_for": ids[i]})
		p.Create(t, "task", apptest.Fields{"title": "Fit the cable", "task_for": ids[i]})
	}
	p.Settle(t)
	for want, change := range map[int]apptest.Fields{
		0: {"op": "transition", "to": "in_progress"},
		2: {"op": "transition", "to": "cancelled", "with": apptest.Fields{"cancel_reason": "Duplicate"}},
	} {
		request := apptest.Fields{"records": ids[:2], "changes": []apptest.Fields{change}, "dry": true}
		plan := apptest.Post[site.BulkEditResult](t, p, "/records/changes", request)
		if plan.Changed != 2 || len(plan.WithOpenTasks) != want || plan.OpenTasks != 2*want {
			t.Errorf("%v: the preview is %+v, want %d tickets with two open tasks each", change, plan, want)
		}
	}
}

func TestAMacroReassignsTicketsThatAlreadyHaveItsStatus(t *testing.T) {
	p := apptest.New(t)
	id := p.CreateIncident(t, apptest.Fields{
		"assignee": p.Create(t, "person", apptest.Fields{"title": "Ben", "roles": []string{"technician"}}),
	})
	p.Transition(t, id, "in_progress")
	apptest.Post[site.BulkEditResult](t, p, "/records/changes", apptest.Fields{"records": []string{id}, "macro": "take-over"})
	p.WaitCommitted(t)
	if got := p.Record(t, id).Ref("assignee"); got != p.Actor().Person {
		t.Errorf("the ticket is assigned to %s", p.Desk().NameOf(got))
	}
}

func TestBulkEditPreviewsAppliesAndUndoes(t *testing.T) {
	p := apptest.New(t)
	ids := []record.ID{p.ReportIncident(t), p.ReportIncident(t), p.ReportIncident(t), p.ReportIncident(t)}
	held, closed := ids[2], ids[3]
	p.CommitMutations(t, held, apptest.StatusMutation("new", "on_hold", record.Pair{Field: "hold_reason", Value: record.Text("Parts")}))
	p.CommitMutations(
		t, closed, apptest.StatusMutation("new", "cancelled", record.Pair{Field: "cancel_reason", Value: record.Text("Twice")}),
	)
	p.Settle(t)
	request := map[string]any{
		"list":    map[string]any{"kind": []string{"incident"}, "view": "all"},
		"changes": []map[string]any{{"op": "transition", "to": "in_progress"}, {"op": "add", "field": "tags", "value": "move"}},
		"dry":     true,
	}
	status := func() map[string]int {
		all := map[string]int{}
		for _, id := range ids {
			state, err := p.Store().View(id)
			if err != nil {
				t.Fatal(err)
			}
			all[state.Shown(trait.FieldStatus).AsText()]++
			all["tagged"] += len(state.Fields[trait.FieldTags].Elements)
		}
		return all
	}
	before := status()
	plan := apptest.Post[site.BulkEditResult](t, p, "/records/changes", request)
	if plan.Changed != 3 || plan.Refused != 1 || len(plan.Reasons) != 1 || plan.Reasons[0].Records[0].ID != closed.String() ||
		!maps.Equal(status(), before) {
		t.Errorf("the preview says %+v, and the tickets are %v after it", plan, status())
	}
	delete(request, "dry")
	done := apptest.Post[site.BulkEditResult](t, p, "/records/changes", request)
	if now := status(); done.Changed != 3 || now["in_progress"] != 3 || now["tagged"] != 3 {
		t.Errorf("%+v made them %v", done, now)
	}
	if again := apptest.Post[site.BulkEditResult](t, p, "/records/changes", request); again.Changed != 0 || again.Unchanged != 3 {
		t.Errorf("the same once more says %+v", again)
	}
	p.WaitCommitted(t)
	p.CommitMutations(
		t, ids[0], apptest.StatusMutation("in_progress", "on_hold", record.Pair{Field: "hold_reason", Value: record.Text("Lunch")}),
	)
	back := apptest.Post[site.BulkEditResult](t, p, "/records/changes/undo", map[string]any{"edits": done.Edits})
	p.WaitCommitted(t)
	if now := status(); back.Changed != 2 || back.Refused != 1 || now["on_hold"] != 2 || now["new"] != 1 || now["tagged"] != 1 {
		t.Errorf("%+v made them %v, want one that somebody went on with, one that waits again and one that is new", back, now)
	}
	state, err := p.Store().View(held)
	if err != nil || state.Shown("hold_reason").AsText() != "Parts" {
		t.Errorf("it waits for %q again: %v", state.Shown("hold_reason").AsText(), err)
	}
}

func TestBulkUndoRestoresPreviousPriority(t *testing.T) {
	p := apptest.New(t)
	id := p.ReportIncident(t)
	priority := func() string {
		p.WaitCommitted(t)
		state, err := p.Store().View(id)
		if err != nil {
			t.Fatal(err)
		}
		return state.Shown("priority").AsText()
	}
	override := func(to, why string) site.BulkEditResult {
		return apptest.Post[site.BulkEditResult](t, p, "/records/changes", map[string]any{
			"records": []string{id.String()},
			"changes": []map[string]any{
				{"op": "set", "field": "priority", "value": to}, {"op": "set", "field": "priority_reason", "value": why},
			},
		})
	}
	for _, why := range []string{"The first by hand", "Audit", "Another reason"} {
		before := priority()
		done := override("1", why)
		if got := priority(); got != "1" {
			t.Fatalf("%s: the priority is %s after %+v", why, got, done)
		}
		apptest.Post[site.BulkEditResult](t, p, "/records/changes/undo", map[string]any{"edits": done.Edits})
		if got := priority(); got != before {
			t.Errorf("%s: taken back it is %s, want %s", why, got, before)
		}
		override("2", "Audit")
	}
}

func TestBulkEditExplainsStatusOfAnotherKind(t *testing.T) {
	p := apptest.New(t)
	plan := apptest.Post[site.BulkEditResult](t, p, "/records/changes", map[string]any{
		"records": []string{p.ReportIncident(t).String()}, "dry": true,
		"changes": []map[string]any{{"op": "transition", "to": "in_fulfilment"}},
	})
	if len(plan.Reasons) != 1 || plan.Reasons[0].Sentence.String() != "This record type has no such status." {
		t.Errorf("the reasons are %+v", plan.Reasons)
	}
}
