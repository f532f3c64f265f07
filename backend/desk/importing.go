package desk

import (
	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// receiving is the rules for an edit that came at an instant.
type receiving struct {
	*Decider
	at clock.Stamp
}

// Consequences settles, beside what follows from any edit, what time has done already to the tickets that an import brings: promises that are broken, and
// resolved ones whose days are over. Thousands may come at once, and none of them needs an edit of its own for that.
func (d receiving) Consequences(r record.Reader, e *record.Edit, touched map[record.ID]*record.State) []record.Mutation {
	effect := EffectContext{Reader: r, Edit: e, Received: d.at, Touched: touched}
	derived := d.desk.applyEffects(AfterEdit, effect, d.Decider.Consequences(r, e, touched))
	if e.Action != ActionImport {
		return derived
	}
	derived = append(derived, d.reapprovals(r, e, touched)...)
	now := min(e.Time, d.at)
	for i := range e.Mutations {
		state := touched[e.Mutations[i].Record]
		if e.Mutations[i].Op != record.OpCreate || state == nil {
			continue
		}
		if d.desk.PhaseOf(state) == string(workflow.Open) {
			effect.State = state
			derived = d.desk.applyEffects(AfterImport, effect, derived)
			continue
		}
		derived = append(derived, d.desk.Timers().closedLongAgo(state, now)...)
	}
	return derived
}

// closedLongAgo closes a ticket that was resolved longer ago than its life cycle lets it wait, as of the instant at which the wait was over.
func (d Timers) closedLongAgo(state *record.State, now clock.Stamp) []record.Mutation {
	closing, due := d.AutoClose(state, now.Time())
	if !due {
		return nil
	}
	over, _ := d.ClosesAt(state)
	step := closing.Mutations[0]
	step.On = over
	settled := []record.Mutation{step}
	if len(state.Fields[trait.FieldPhases].Items) == 0 { // its clocks stood from then on
		settled = append(settled, entering(state, workflow.Resolved, state.Fields[trait.FieldStatus].Values[0].When()))
	}
	return append(settled, entering(state, workflow.Closed, over), record.Mutation{
		Op: record.OpSet, Record: state.ID, Field: trait.FieldClosedAt, Value: record.Instant(over), Seen: state.SeenIn(trait.FieldClosedAt), On: over,
	})
}

// entering notes that a ticket came into a phase.
func entering(state *record.State, phase workflow.Phase, at clock.Stamp) record.Mutation {
	return record.Mutation{
		Op: record.OpAppend, Record: state.ID, Field: trait.FieldPhases, Item: uuid.NewSHA1(state.ID, []byte(phase)), On: at,
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(string(phase))}),
	}
}
