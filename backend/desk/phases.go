package desk

import (
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// IsCancellation reports whether a state ends a record without its work being done.
func IsCancellation(machine *workflow.Machine, to string) bool {
	return slices.Contains(machine.Required("", to), trait.FieldCancelReason)
}

// IsFinalPhaseName reports whether a phase name, as PhaseOf returns it, is resolved or closed.
func IsFinalPhaseName(phase string) bool {
	return phase == string(workflow.Resolved) || phase == string(workflow.Closed)
}

// IsFinished reports whether a record is resolved or closed. A moved or merged one is neither.
func (d *Desk) IsFinished(state *record.State) bool {
	phase := d.PhaseOf(state)
	return phase == string(workflow.Closed) || phase == string(workflow.Resolved)
}

// IsActive reports whether a record is open or paused.
func (d *Desk) IsActive(state *record.State) bool {
	phase := d.PhaseOf(state)
	return phase == string(workflow.Open) || phase == string(workflow.Paused)
}

// PhaseMutations returns the mutations that record which phase a transition enters and when the record was resolved or closed. Reopening a
// resolved record clears that time and, unless it is an undo, is counted. It returns nil for a new record or if the phase stays the same.
func (d *Desk) PhaseMutations(r record.Reader, e *record.Edit, state *record.State, m *record.Mutation) []record.Mutation {
	machine, ok := d.WorkflowOf(state)
	if !ok {
		return nil
	}
	before, err := r.Committed(state.ID)
	if err != nil || before == nil {
		return nil
	}
	from, to := machine.Phase(before.Shown(m.Field).AsText()), machine.Phase(m.Value.AsText())
	if from == to {
		return nil
	}
	set := func(field string, value record.Value) record.Mutation {
		return record.Mutation{Op: record.OpSet, Record: state.ID, Field: field, Value: value, Seen: state.SeenIn(field)}
	}
	derived := []record.Mutation{LogPhase(state, e, to)}
	switch to {
	case workflow.Resolved:
		derived = append(derived, set(trait.FieldResolvedAt, record.Instant(e.Time)))
	case workflow.Closed:
		derived = append(derived, set(trait.FieldClosedAt, record.Instant(e.Time)))
	}
	if from == workflow.Closed && d.RulesOf(state.Kind).IsTicket {
		derived = append(derived, set(trait.FieldClosedAt, nil))
	}
	if from == workflow.Resolved && (to != workflow.Closed || reopensOnTheWay(machine, e, before.Text(m.Field), m)) {
		derived = append(derived, set(trait.FieldResolvedAt, nil))
		if e.Action != ActionUndo { // undoing a mistaken resolution is not a reopening
			derived = append(derived, record.Mutation{Op: record.OpCount, Record: state.ID, Field: trait.FieldReopenCount, Delta: 1})
		}
	}
	return derived
}

// LogPhase returns the mutation which logs that an edit moved a record to a phase.
func LogPhase(state *record.State, e *record.Edit, to workflow.Phase) record.Mutation {
	entry := map[string]record.Value{trait.ItemText: record.Text(string(to))}
	if e.Action == ActionUndo {
		entry[itemUndo] = record.Flag(true)
	}
	return record.Mutation{
		Op: record.OpAppend, Record: state.ID, Field: trait.FieldPhases, Item: uuid.NewSHA1(state.ID, []byte(e.ID.String())),
		Value: record.Named(entry),
	}
}

// IsFinalPhase reports whether a phase is resolved or closed.
func IsFinalPhase(phase workflow.Phase) bool {
	return phase == workflow.Resolved || phase == workflow.Closed
}

// Phase returns the phase of a state in a kind's workflow, or "".
func (d *Desk) Phase(kind, state string) string {
	machine, ok := d.Workflow(kind)
	if !ok {
		return ""
	}
	return string(machine.Phase(state))
}

// PhaseMoved is the phase of a ticket that was moved to another site.
const PhaseMoved = query.PhaseMoved

// PhaseOf returns the workflow phase of a record, PhaseMoved, PhaseMerged, or "" if its kind has no workflow.
func (d *Desk) PhaseOf(state *record.State) string {
	if d.Kinds().Has(state.Kind, trait.Movable) && sitemove.MovedTo(state) != "" {
		return PhaseMoved
	}
	if d.MergedInto(state) != (record.ID{}) {
		return PhaseMerged
	}
	kind, known := d.Kinds().Kind(state.Kind)
	if !known {
		return ""
	}
	return d.Phase(state.Kind, state.Shown(WorkflowField(kind)).AsText())
}
