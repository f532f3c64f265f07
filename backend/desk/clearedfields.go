package desk

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// withClearedFields adds mutations that clear the fields which KindRules.Cleared names for the last transition, unless the edit sets
// them.
func (d *Desk) withClearedFields(state *record.State, mutations []record.Mutation) []record.Mutation {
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
func (d *Desk) withRestoredFields(state *record.State, mutations []record.Mutation) []record.Mutation {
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

// ReasonFields returns the fields that belong to a status and can expire with it.
func (d *Desk) ReasonFields() []string {
	return slices.Concat(d.hooks.fields.StateReasons, closingReasons, []string{trait.FieldHeldUntil})
}

// ClearExpiredReasons returns the mutations that clear the reason fields of the state that the transition m leaves, so that the next
// hold or rejection needs its own. They also clear the end time of a hold that is over, and the resolution or cancellation reason of a
// reopened record.
func (d *Desk) ClearExpiredReasons(r record.Reader, e *record.Edit, state *record.State, m *record.Mutation) []record.Mutation {
	machine, ok := d.WorkflowOf(state)
	before, err := r.Committed(state.ID)
	if !ok || err != nil || before == nil {
		return nil
	}
	from, to := before.Text(m.Field), m.Value.AsText()
	expired := d.ExpiredReasons(machine, from, to)
	if reopensOnTheWay(machine, e, from, m) {
		for _, field := range closingReasons {
			if _, isSet := ValuesSetBy(e.Mutations)[state.ID][field]; !isSet && !slices.Contains(machine.Required("", to), field) {
				expired = append(expired, field)
			}
		}
	}
	var derived []record.Mutation
	for _, field := range expired {
		if len(state.Shown(field)) > 0 {
			derived = append(derived, state.SetMutation(field, nil))
		}
	}
	return derived
}

// ExpiredReasons returns the fields that lose their meaning with a change of status.
func (d *Desk) ExpiredReasons(machine *workflow.Machine, from, to string) (fields []string) {
	if machine.Phase(to) != workflow.Paused {
		fields = append(fields, trait.FieldHeldUntil)
	}
	left, entered := machine.Required("", from), machine.Required("", to)
	for _, field := range d.hooks.fields.StateReasons {
		if slices.Contains(left, field) {
			fields = append(fields, field)
		}
	}
	if IsFinalPhase(machine.Phase(from)) && !IsFinalPhase(machine.Phase(to)) {
		fields = append(fields, closingReasons...)
	}
	return slices.DeleteFunc(fields, func(field string) bool { return slices.Contains(entered, field) })
}

// reopensOnTheWay reports whether an edit reopens a finished record in order to finish it differently with its last transition.
func reopensOnTheWay(machine *workflow.Machine, e *record.Edit, from string, last *record.Mutation) bool {
	return IsFinalPhase(machine.Phase(from)) && IsFinalPhase(machine.Phase(last.Value.AsText())) &&
		slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
			return m.Op == record.OpTransition && m.Record == last.Record && !IsFinalPhase(machine.Phase(m.Value.AsText()))
		})
}

// withShownReasons resends the reasons that a transition requires and that the record still shows, because an earlier, tentative
// transition clears them once it is decided.
func (d *Desk) withShownReasons(state *record.State, mutations []record.Mutation) []record.Mutation {
	machine, ok := d.WorkflowOf(state)
	if !ok {
		return mutations
	}
	back, reasons := slices.Clone(mutations), slices.Concat(d.hooks.fields.StateReasons, closingReasons)
	for i, m := range back {
		if m.Op != record.OpTransition {
			continue
		}
		required := machine.Required(cmp.Or(m.From, state.Text(m.Field)), m.Value.AsText())
		if more := d.RulesOf(state.Kind).Required; more != nil {
			after := ValuesAfter(state, m.With)
			for _, reason := range reasons { // the rule names only empty fields, and one reason may call for another
				required = append(slices.Clip(required), more(m.Value.AsText(), func(field string) record.Value {
					if field == reason {
						return nil
					}
					return after(field)
				})...)
			}
		}
		for _, field := range reasons {
			values := slices.ContainsFunc(mutations, func(other record.Mutation) bool { return other.Writes(field) })
			if shown := state.Shown(field); slices.Contains(required, field) && !values && len(shown) > 0 {
				back[i].With = append(slices.Clip(back[i].With), record.Pair{Field: field, Value: shown})
			}
		}
	}
	return back
}
