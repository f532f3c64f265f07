package desk

import (
	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// closeImported returns the mutations that close an imported ticket whose automatic closing is overdue, backdated to its own closing
// time or else to when it was due, or nil.
func (d *Desk) closeImported(state *record.State, now clock.Stamp) []record.Mutation {
	closing, due := d.AutoClose(state, now.Time())
	if !due {
		return nil
	}
	closedAt, _ := d.closesAt(state)
	if stated := state.Shown(trait.FieldClosedAt).AsInstant(); stated != 0 {
		closedAt = stated
	}
	step := closing.Mutations[0]
	step.On = closedAt
	mutations := []record.Mutation{step}
	if len(state.Fields[trait.FieldPhases].Items) == 0 { // its SLA clocks stopped when it was resolved
		mutations = append(mutations, phaseEntry(state, workflow.Resolved, state.Fields[trait.FieldStatus].Values[0].When()))
	}
	return append(mutations, phaseEntry(state, workflow.Closed, closedAt), record.Mutation{
		Op: record.OpSet, Record: state.ID, Field: trait.FieldClosedAt, Value: record.Instant(closedAt),
		Seen: state.SeenIn(trait.FieldClosedAt), On: closedAt,
	})
}

// phaseEntry returns the mutation that records when a ticket entered a phase.
func phaseEntry(state *record.State, phase workflow.Phase, at clock.Stamp) record.Mutation {
	return record.Mutation{
		Op: record.OpAppend, Record: state.ID, Field: trait.FieldPhases, Item: uuid.NewSHA1(state.ID, []byte(phase)), On: at,
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(string(phase))}),
	}
}

// catchUpImport adds to derived what the time that has passed means for the records that an import creates: it records SLA breaches and
// closes tickets that were resolved long ago. An import may bring thousands, and none should need an edit of its own for that.
func (d *Desk) catchUpImport(effect EffectContext, derived []record.Mutation) []record.Mutation {
	e := effect.Edit
	for i := range e.Mutations {
		state := effect.Touched[e.Mutations[i].Record]
		if e.Mutations[i].Op != record.OpCreate || state == nil {
			continue
		}
		if d.PhaseOf(state) == string(workflow.Open) {
			effect.State = state
			derived = d.applyEffects(AfterImport, effect, derived)
			continue
		}
		derived = append(derived, d.closeImported(state, min(e.Time, effect.Received))...)
	}
	return derived
}
