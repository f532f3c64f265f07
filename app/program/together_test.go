package program

import (
	"encoding/json"
	"maps"
	"slices"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

func together(t testing.TB, p *Program, path string, in any) api.ManyChanged {
	t.Helper()
	answer := ask(t, p, "POST", path, in)
	var out api.ManyChanged
	if err := json.Unmarshal(answer.Body.Bytes(), &out); err != nil || answer.Code != 200 {
		t.Fatalf("%s answered %d: %s", path, answer.Code, answer.Body)
	}
	return out
}

func TestManyTicketsAreChangedAtOnceAndTakenBack(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	ids := []record.ID{report(t, p), report(t, p), report(t, p), report(t, p)}
	held, closed := ids[2], ids[3]
	edited(t, p, held, goTo("new", "on_hold", record.Pair{Field: "hold_reason", Value: record.Text("Parts")}))
	edited(t, p, closed, goTo("new", "cancelled", record.Pair{Field: "cancel_reason", Value: record.Text("Twice")}))
	untilListed(t, p)
	wish := map[string]any{
		"list":    map[string]any{"kind": []string{"incident"}, "view": "all"},
		"changes": []map[string]any{{"op": "transition", "to": "in_progress"}, {"op": "add", "field": "tags", "value": "move"}},
		"dry":     true,
	}
	status := func() map[string]int {
		all := map[string]int{}
		for _, id := range ids {
			state, err := p.site.store.View(id)
			if err != nil {
				t.Fatal(err)
			}
			all[state.Shown(trait.FieldStatus).AsText()]++
			all["tagged"] += len(state.Fields[trait.FieldTags].Elements)
		}
		return all
	}
	before := status()
	plan := together(t, p, "/records/changes", wish)
	if plan.Changed != 3 || plan.Refused != 1 || len(plan.Reasons) != 1 || plan.Reasons[0].Records[0].ID != closed.String() || !maps.Equal(status(), before) {
		t.Errorf("the preview says %+v, and the tickets are %v after it", plan, status())
	}
	delete(wish, "dry")
	done := together(t, p, "/records/changes", wish)
	if now := status(); done.Changed != 3 || now["in_progress"] != 3 || now["tagged"] != 3 {
		t.Errorf("%+v made them %v", done, now)
	}
	if again := together(t, p, "/records/changes", wish); again.Changed != 0 || again.Same != 3 {
		t.Errorf("the same once more says %+v", again)
	}
	until(t, p, func() bool { return p.site.store.PendingCount() == 0 })
	edited(t, p, ids[0], goTo("in_progress", "on_hold", record.Pair{Field: "hold_reason", Value: record.Text("Lunch")}))
	back := together(t, p, "/records/changes/undo", map[string]any{"edits": done.Edits})
	until(t, p, func() bool { return p.site.store.PendingCount() == 0 })
	if now := status(); back.Changed != 2 || back.Refused != 1 || now["on_hold"] != 2 || now["new"] != 1 || now["tagged"] != 1 {
		t.Errorf("%+v made them %v, want one that somebody went on with, one that waits again and one that is new", back, now)
	}
	state, err := p.site.store.View(held)
	if err != nil || state.Shown("hold_reason").AsText() != "Parts" {
		t.Errorf("it waits for %q again: %v", state.Shown("hold_reason").AsText(), err)
	}
}

// BenchmarkChangeTogether measures what a person waits for who changes 10,000 tickets at once, against as many changes one by one.
func BenchmarkChangeTogether(b *testing.B) {
	const tickets, count, alone = 100_000, 10_000, 200
	p := founded(b, b.TempDir())
	defer shutAt(b, p)
	fillWith(b, p, 0, tickets, written)
	p.site.feed.settle(b.Context())
	chosen := p.site.tables.For("incident").Having(nil)[:count]
	words := []string{"one", "two", "three", "four", "five", "six", "seven", "eight"}
	for i := 0; b.Loop(); i++ {
		start := time.Now()
		done := together(b, p, "/records/changes", map[string]any{
			"records": chosen,
			"changes": []map[string]any{{"op": "add", "field": "tags", "value": words[i%len(words)]}},
		})
		whole := time.Since(start)
		if done.Changed != count {
			b.Fatalf("%d were changed", done.Changed)
		}
		start = time.Now()
		for _, made := range slices.Clone(done.Edits[:alone]) {
			ask(b, p, "POST", "/records/"+made.Record+"/changes", map[string]any{"changes": []map[string]any{{"op": "add", "field": "tags", "value": "alone"}}})
		}
		single := time.Since(start) * count / alone
		b.ReportMetric(whole.Seconds(), "s/10,000")
		b.ReportMetric(float64(single)/float64(whole), "times-one-by-one")
		agreed(b, p)
	}
}

func TestAPriorityOfManyIsTakenBackToWhatItWas(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	id := report(t, p)
	priority := func() string {
		until(t, p, func() bool { return p.site.store.PendingCount() == 0 })
		state, err := p.site.store.View(id)
		if err != nil {
			t.Fatal(err)
		}
		return state.Shown("priority").AsText()
	}
	override := func(to, why string) api.ManyChanged {
		return together(t, p, "/records/changes", map[string]any{"records": []string{id.String()}, "changes": []map[string]any{
			{"op": "set", "field": "priority", "value": to}, {"op": "set", "field": "priority_reason", "value": why},
		}})
	}
	for _, why := range []string{"The first by hand", "Audit", "Another reason"} {
		before := priority()
		done := override("1", why)
		if got := priority(); got != "1" {
			t.Fatalf("%s: the priority is %s after %+v", why, got, done)
		}
		together(t, p, "/records/changes/undo", map[string]any{"edits": done.Edits})
		if got := priority(); got != before {
			t.Errorf("%s: taken back it is %s, want %s", why, got, before)
		}
		override("2", "Audit")
	}
}

func TestAStatusOfAnotherKindIsRefusedInWords(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	plan := together(t, p, "/records/changes", map[string]any{
		"records": []string{report(t, p).String()}, "dry": true, "changes": []map[string]any{{"op": "transition", "to": "in_fulfilment"}},
	})
	if len(plan.Reasons) != 1 || plan.Reasons[0].Sentence != "This kind of record has no such status." {
		t.Errorf("the reasons are %+v", plan.Reasons)
	}
}
