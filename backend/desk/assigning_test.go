package desk_test

import (
	"testing"

	"holdfast/backend/engine/record"
)

func TestWhatIsAssignedIsNewNoMore(t *testing.T) {
	b := newBench(t)
	team := record.ID{0: 7, 15: 7}
	set := func(field string, value record.Value) record.Mutation {
		return record.Mutation{Op: record.OpSet, Field: field, Value: value}
	}
	step := func(from, to string) record.Mutation {
		return record.Mutation{Op: record.OpTransition, Field: "status", From: from, Value: record.Text(to)}
	}
	id := b.incident().ID
	for _, change := range []struct {
		what      string
		mutations []record.Mutation
		status    string
	}{
		{"an agent without a team", []record.Mutation{set("assignee", record.Ref(ben))}, "new"},
		{"nobody any more", []record.Mutation{set("assignee", nil)}, "new"},
		{"a team", []record.Mutation{set("team", record.Ref(team))}, "new"},
		{"an agent", []record.Mutation{set("assignee", record.Ref(ben))}, "assigned"},
		{"nobody", []record.Mutation{set("assignee", nil)}, "new"},
		{"an agent and a step", []record.Mutation{set("assignee", record.Ref(ben)), step("new", "in_progress")}, "in_progress"},
		{"another agent later", []record.Mutation{set("assignee", record.Ref(ana))}, "in_progress"},
	} {
		for i := range change.mutations {
			change.mutations[i].Seen = b.committed[id].SeenIn(change.mutations[i].Field)
		}
		b.force("a", ana, id, "edit", change.mutations...)
		if got := b.status(id); got != change.status {
			t.Errorf("after %s the ticket is %s, want %s", change.what, got, change.status)
		}
	}
	// Whoever had not heard of it and assigns by hand is not told off.
	other := b.incident().ID
	b.force("a", ana, other, "edit", set("team", record.Ref(team)), set("assignee", record.Ref(ben)))
	b.force("b", ben, other, "transition", step("new", "assigned"))
	b.expect(record.Applied, "")
}
