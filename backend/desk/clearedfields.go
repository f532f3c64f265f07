package desk

import (
	"context"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// withClearedFields adds mutations that clear the fields which KindRules.Cleared names for the last transition, unless the edit sets
// them.
func (d Transitions) withClearedFields(state *record.State, mutations []record.Mutation) []record.Mutation {
	cleared := d.RulesOf(state.Kind).Cleared
	if cleared == nil {
		return mutations
	}
	values := ValuesSetBy(mutations)[state.ID]
	for _, step := range slices.Backward(mutations) {
		if step.Op != record.OpTransition {
			continue
		}
		for _, field := range cleared(state.Shown(step.Field).AsText(), step.Value.AsText()) {
			if _, isSet := values[field]; !isSet && len(state.Shown(field)) > 0 {
				mutations = append(slices.Clip(mutations), record.Mutation{
					Op: record.OpSet, Record: state.ID, Field: field, Seen: state.SeenIn(field),
				})
			}
		}
		break
	}
	return mutations
}

// withRestoredFields adds to the undo of a transition the mutations that restore the fields which it cleared.
func (d Transitions) withRestoredFields(state *record.State, mutations []record.Mutation) []record.Mutation {
	cleared := d.RulesOf(state.Kind).Cleared
	at := slices.IndexFunc(mutations, func(m record.Mutation) bool { return m.Op == record.OpTransition })
	if cleared == nil || d.history == nil || at < 0 {
		return mutations
	}
	status := state.Fields[mutations[at].Field].Values
	rows, err := d.history(context.Background(), state.ID)
	if err != nil || len(status) == 0 {
		return mutations // the transition itself can still be undone
	}
	fields := cleared(mutations[at].Value.AsText(), status[0].Value.AsText())
	for _, row := range rows {
		isSet := slices.ContainsFunc(mutations, func(m record.Mutation) bool { return m.Field == row.Field })
		if row.Edit == status[0].Edit && slices.Contains(fields, row.Field) && !isSet && len(state.Shown(row.Field)) == 0 {
			mutations = append(mutations, record.Mutation{Op: record.OpSet, Field: row.Field, Value: row.From})
		}
	}
	return mutations
}

// closingReasons are the fields that say how the work on a record ended. They are cleared when it is reopened.
var closingReasons = []string{trait.FieldResolutionCode, trait.FieldResolutionText, trait.FieldCancelReason}

// clearExpiredReasons returns the mutations that clear the reason fields of the state that the transition m leaves, so that the next
// hold or rejection needs its own. They also clear the end time of a hold that is over, and the resolution or cancellation reason of a
// reopened record.
func (d *Decider) clearExpiredReasons(r record.Reader, state *record.State, m *record.Mutation) []record.Mutation {
	machine, ok := d.desk.WorkflowOf(state)
	before, err := r.Committed(state.ID)
	if !ok || err != nil || before == nil {
		return nil
	}
	left, entered := machine.Required("", before.Shown(m.Field).AsText()), machine.Required("", m.Value.AsText())
	var derived []record.Mutation
	if len(state.Shown(trait.FieldHeldUntil)) > 0 && machine.Phase(m.Value.AsText()) != workflow.Paused {
		derived = append(derived, record.Mutation{
			Op: record.OpSet, Record: state.ID, Field: trait.FieldHeldUntil, Seen: state.SeenIn(trait.FieldHeldUntil),
		})
	}
	reopened := IsFinalPhase(machine.Phase(before.Shown(m.Field).AsText())) && !IsFinalPhase(machine.Phase(m.Value.AsText()))
	empty := func(field string) {
		if !slices.Contains(entered, field) && len(state.Shown(field)) > 0 {
			derived = append(derived, record.Mutation{Op: record.OpSet, Record: state.ID, Field: field, Seen: state.SeenIn(field)})
		}
	}
	for _, field := range d.desk.hooks.fields.StateReasons {
		if slices.Contains(left, field) {
			empty(field)
		}
	}
	for _, field := range closingReasons {
		if reopened {
			empty(field)
		}
	}
	return derived
}

// withReasonsForUndo completes the undo of a transition. It restores the fields that the transition cleared, and resends the reasons that
// the earlier state requires and that the record still shows, because a tentative transition clears them once it is decided.
func (d Transitions) withReasonsForUndo(state *record.State, mutations []record.Mutation) []record.Mutation {
	machine, ok := d.WorkflowOf(state)
	if !ok {
		return mutations
	}
	back := slices.Clone(mutations)
	for i, m := range back {
		if m.Op != record.OpTransition {
			continue
		}
		for _, field := range machine.Required("", m.Value.AsText()) {
			values := slices.ContainsFunc(m.With, func(pair record.Pair) bool { return pair.Field == field })
			emptied := slices.Contains(d.hooks.fields.StateReasons, field) || slices.Contains(closingReasons, field)
			if shown := state.Shown(field); emptied && !values && len(shown) > 0 {
				back[i].With = append(slices.Clip(back[i].With), record.Pair{Field: field, Value: shown})
			}
		}
	}
	return d.withRestoredFields(state, back)
}
