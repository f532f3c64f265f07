package desk

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// setInitialPriority derives a new record's priority from impact and urgency. An override stays if it has a reason, and is an error
// otherwise.
func (d *Desk) setInitialPriority(fields map[string]record.Value) error {
	if len(fields[trait.FieldPriority]) > 0 {
		if HasText(fields[trait.FieldPriorityReason]) {
			return nil
		}
		return fault.New(ReasonMissing, "desk.Create", priorityReasonMessage)
	}
	if key, ok := d.priorityFromMatrix(fields[trait.FieldImpact], fields[trait.FieldUrgency]); ok {
		fields[trait.FieldPriority] = record.Text(key)
	}
	return nil
}

// PriorityInputs are the fields from which the priority is derived.
var PriorityInputs = []string{trait.FieldImpact, trait.FieldUrgency}

// DefaultValue returns the configured default for the impact or urgency of a new ticket, and "" for any other field.
func (d *Desk) DefaultValue(field string) string {
	defaults := d.Rulebook().Priorities.Defaults()
	switch field {
	case trait.FieldImpact:
		return defaults.Impact
	case trait.FieldUrgency:
		return defaults.Urgency
	}
	return ""
}

// setPriorityDefaults sets the default impact and urgency where they are empty.
func (d *Desk) setPriorityDefaults(fields map[string]record.Value) {
	for _, field := range PriorityInputs {
		if len(fields[field]) == 0 {
			fields[field] = record.Text(d.DefaultValue(field))
		}
	}
}

// priorityFromMatrix looks up the priority for an impact and an urgency in the configured matrix. known is false if it has no such
// entry.
func (d *Desk) priorityFromMatrix(impact, urgency record.Value) (key string, known bool) {
	return d.Rulebook().Priorities.Priority(impact.AsText(), urgency.AsText())
}

// withPriority adds the priority from the matrix to an edit of impact, urgency or the override reason, so that people see it before the
// edit is committed. A priority with an override reason stays, and clearing the reason ends the override. It fails with ReasonMissing if
// the edit sets the priority without setting a reason, unless that resolves a conflict.
func (d *Desk) withPriority(state *record.State, mutations []record.Mutation) ([]record.Mutation, error) {
	if !d.Kinds().Has(state.Kind, trait.Prioritised) {
		return mutations, nil
	}
	edited := ValuesSetBy(mutations)[state.ID]
	reason, setsReason := edited[trait.FieldPriorityReason]
	if resolvesPriorityConflict(state, edited) {
		return mutations, nil
	}
	if _, sets := edited[trait.FieldPriority]; sets && !HasText(reason) {
		if !setsReason {
			return nil, fault.New(ReasonMissing, "desk.Change", priorityReasonMessage)
		}
		mutations = slices.DeleteFunc(slices.Clone(mutations), func(m record.Mutation) bool { return m.Field == trait.FieldPriority })
	}
	_, impact := edited[trait.FieldImpact]
	_, urgency := edited[trait.FieldUrgency]
	if !setsReason {
		reason = state.Shown(trait.FieldPriorityReason)
	}
	if !impact && !urgency && !setsReason || HasText(reason) {
		return mutations, nil
	}
	now := func(field string) record.Value {
		if value, ok := edited[field]; ok {
			return value
		}
		return state.Shown(field)
	}
	key, ok := d.priorityFromMatrix(now(trait.FieldImpact), now(trait.FieldUrgency))
	if !ok || state.Shown(trait.FieldPriority).AsText() == key {
		return mutations, nil
	}
	return append(slices.Clip(mutations), record.Mutation{
		Op: record.OpSet, Record: state.ID, Field: trait.FieldPriority, Value: record.Text(key), Seen: state.SeenIn(trait.FieldPriority),
	}), nil
}

// backfillPriority returns the mutations that set the default impact and urgency, and the resulting priority, on a new ticket that lacks
// them because an older release or an import created it. It skips an imported ticket that has a priority, or that is finished and has
// neither impact nor urgency. A priority with an override reason stays. first is the edit's first mutation of that ticket.
func (d *Desk) backfillPriority(e *record.Edit, state *record.State, first *record.Mutation) []record.Mutation {
	if first.Op != record.OpCreate || e.Action == ActionImport && !hasOnlyImpactOrUrgency(state) && !d.isOpenWithoutPriority(state) {
		return nil
	}
	set := func(field string, value record.Value) record.Mutation {
		return record.Mutation{Op: record.OpSet, Record: state.ID, Field: field, Value: value, Seen: state.SeenIn(field)}
	}
	fields := map[string]record.Value{}
	for _, field := range PriorityInputs {
		fields[field] = state.Shown(field)
	}
	d.setPriorityDefaults(fields)
	var derived []record.Mutation
	for _, field := range PriorityInputs {
		if len(state.Shown(field)) == 0 {
			derived = append(derived, set(field, fields[field]))
		}
	}
	if len(derived) == 0 || HasText(state.Shown(trait.FieldPriorityReason)) && len(state.Shown(trait.FieldPriority)) > 0 {
		return derived
	}
	key, _ := d.priorityFromMatrix(fields[trait.FieldImpact], fields[trait.FieldUrgency])
	return append(derived, set(trait.FieldPriority, record.Text(key)))
}

// isOpenWithoutPriority reports whether an imported ticket is still open and has no impact, urgency or priority. It would then never be
// due. Finished tickets stay as the source has them.
func (d *Desk) isOpenWithoutPriority(state *record.State) bool {
	for _, field := range append([]string{trait.FieldPriority}, PriorityInputs...) {
		if len(state.Shown(field)) > 0 {
			return false
		}
	}
	phase := workflow.Phase(d.PhaseOf(state))
	return phase == workflow.Open || phase == workflow.Paused
}

// hasOnlyImpactOrUrgency reports whether an imported ticket has exactly one of impact and urgency, and no priority. That is common in
// hand-kept lists.
func hasOnlyImpactOrUrgency(state *record.State) bool {
	impact, urgency := len(state.Shown(trait.FieldImpact)) > 0, len(state.Shown(trait.FieldUrgency)) > 0
	return impact != urgency && len(state.Shown(trait.FieldPriority)) == 0
}

// recomputePriority returns the mutation that derives a ticket's priority again after an edit of its impact, urgency, priority or override
// reason. An override with a reason stays, and so does a priority that an import brings or that resolves a conflict. Any other priority
// that the edit sets without a reason is replaced.
func (d *Desk) recomputePriority(
	r record.Reader, e *record.Edit, state *record.State, edited map[string]record.Value,
) []record.Mutation {
	if e.Action == ActionImport && len(state.Shown(trait.FieldPriority)) > 0 {
		return nil // an imported priority is kept
	}
	reason, setsReason := edited[trait.FieldPriorityReason]
	_, sets := edited[trait.FieldPriority]
	_, impact := edited[trait.FieldImpact]
	_, urgency := edited[trait.FieldUrgency]
	if !sets && !impact && !urgency && !setsReason || sets && HasText(reason) {
		return nil
	}
	before, err := r.Committed(state.ID)
	if err != nil || before != nil && resolvesPriorityConflict(before, edited) {
		return nil
	}
	want, ok := d.priorityFromMatrix(state.Shown(trait.FieldImpact), state.Shown(trait.FieldUrgency))
	if !ok || HasText(state.Shown(trait.FieldPriorityReason)) {
		want = ""
		if before != nil {
			want = before.Shown(trait.FieldPriority).AsText()
		}
	}
	field := state.Fields[trait.FieldPriority]
	if len(field.Values) < 2 && state.Shown(trait.FieldPriority).AsText() == want {
		return nil
	}
	return []record.Mutation{{
		Op: record.OpSet, Record: state.ID, Field: trait.FieldPriority, Value: record.Text(want), Seen: state.SeenIn(trait.FieldPriority),
	}}
}

// derivePriority returns the leader's mutations of a record's impact, urgency and priority. first is the edit's first mutation of the
// record, and edited holds all values that the edit sets on it.
func (d *Desk) derivePriority(
	r record.Reader, e *record.Edit, state *record.State, first *record.Mutation, edited map[string]record.Value,
) []record.Mutation {
	if !d.Kinds().Has(state.Kind, trait.Prioritised) {
		return nil
	}
	if backfilled := d.backfillPriority(e, state, first); len(backfilled) > 0 {
		return backfilled
	}
	return d.recomputePriority(r, e, state, edited)
}

// ResolvesConflict reports whether an edit sets a field with conflicting values to one of those values, while the record already has a
// text in reasonField. Such an edit needs no new reason. state is the record before the edit, and edited holds the new values by field.
func ResolvesConflict(state *record.State, edited map[string]record.Value, fieldName, reasonField string) bool {
	value, sets := edited[fieldName]
	field := state.Fields[fieldName]
	return sets && len(field.Values) > 1 && HasText(state.Shown(reasonField)) &&
		slices.ContainsFunc(field.Values, func(candidate record.Held) bool { return candidate.Value.Equal(value) })
}

// resolvesPriorityConflict reports whether an edit picks one of the conflicting priorities of a record that already has an override
// reason.
func resolvesPriorityConflict(state *record.State, edited map[string]record.Value) bool {
	return ResolvesConflict(state, edited, trait.FieldPriority, trait.FieldPriorityReason)
}
