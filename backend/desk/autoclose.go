package desk

import (
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// ActionAutoClose is the action of the system edits that close records which were resolved long enough ago.
const ActionAutoClose = "auto_close"

// AutoClose returns the system edit that closes a committed record whose workflow says that it is due to close. Only the leader
// proposes it, so that it happens once. If the record is reopened before the edit is decided, the edit has no effect.
func (d *Desk) AutoClose(state *record.State, now time.Time) (draft record.Draft, due bool) {
	if at, closes := d.closesAt(state); !closes || at > clock.At(now) {
		return record.Draft{}, false
	}
	machine, _ := d.WorkflowOf(state)
	from := state.Shown(trait.FieldStatus).AsText()
	to, _, _ := machine.AutoClose(from)
	m := record.Mutation{Op: record.OpTransition, Record: state.ID, Field: trait.FieldStatus, From: from, Value: record.Text(to)}
	state.FillSeen(&m)
	return record.Draft{Space: state.Space, Action: ActionAutoClose, Mutations: []record.Mutation{m}}, true
}

// closesAt returns when a resolved record closes automatically if it does not change. It reports false if it never does, which includes
// major incidents and records whose status has conflicting values.
func (d *Desk) closesAt(state *record.State) (at clock.Stamp, closes bool) {
	status := state.Fields[trait.FieldStatus]
	machine, ok := d.WorkflowOf(state)
	if !ok || !d.Kinds().Has(state.Kind, trait.HasWorkflow) || state.Archived || d.IsWorkedOnElsewhere(d.Views(), state) ||
		len(status.Values) != 1 ||
		state.Shown(d.RulesOf(state.Kind).KeepOpenField).AsFlag() {
		return 0, false
	}
	_, after, ok := machine.AutoClose(status.Values[0].Value.AsText())
	return status.Values[0].When().Add(after), ok
}
