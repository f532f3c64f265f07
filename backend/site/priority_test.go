package site

import (
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

func TestPriorityReasonWithoutImpact(t *testing.T) {
	held := func(value record.Value) record.Field { return record.Field{Values: []record.Held{{Value: value}}} }
	state := &record.State{Fields: map[string]record.Field{trait.FieldPriority: held(record.Text("2"))}}
	services := &Services{}
	if got, want := priorityReason(services, state),
		"The priority is derived from impact and urgency, and one of them is missing."; got.String() != want {
		t.Errorf("written here: %q, want %q", got, want)
	}
	state.Fields[trait.FieldSource] = held(record.Named(map[string]record.Value{"updates": record.Text("1")}))
	if got, want := priorityReason(services, state), "The priority was imported."; got.String() != want {
		t.Errorf("imported: %q, want %q", got, want)
	}
}
