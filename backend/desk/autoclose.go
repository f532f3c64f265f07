package desk

import (
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// ActionAutoClose is the action of the system's edits that close what was resolved long enough ago.
const ActionAutoClose = "auto_close"

// AutoClose gives the system's edit that closes a ticket, when its life cycle says that it closes by itself by now. state is the committed one. The leader
// proposes it, so that it happens once; a ticket that goes on meanwhile is left alone when it is decided.
func (d Timers) AutoClose(state *record.State, now time.Time) (draft record.Draft, due bool) {
	if at, closes := d.ClosesAt(state); !closes || at > clock.At(now) {
		return record.Draft{}, false
	}
	machine, _ := d.MachineOf(state)
	from := state.Shown(trait.FieldStatus).AsText()
	to, _, _ := machine.Closing(from)
	m := record.Mutation{Op: record.OpTransition, Record: state.ID, Field: trait.FieldStatus, From: from, Value: record.Text(to)}
	state.Complete(&m)
	return record.Draft{Space: state.Space, Action: ActionAutoClose, Mutations: []record.Mutation{m}}, true
}

// ClosesAt gives when a ticket closes by itself if it stays as it is, measured from when it was resolved; false: never. A major incident never does, nor one
// whose status two people disagree on.
func (d Timers) ClosesAt(state *record.State) (at clock.Stamp, closes bool) {
	status := state.Fields[trait.FieldStatus]
	machine, ok := d.MachineOf(state)
	if !ok || !d.Kinds().Has(state.Kind, trait.Staged) || state.Archived || d.IsWorkedOnElsewhere(d.Views(), state) || len(status.Values) != 1 ||
		state.Shown(d.RulesOf(state.Kind).KeepOpenField).AsFlag() {
		return 0, false
	}
	_, after, ok := machine.Closing(status.Values[0].Value.AsText())
	return status.Values[0].When().Add(after), ok
}
