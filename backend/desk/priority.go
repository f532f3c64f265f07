package desk

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// derive gives a new ticket the priority that impact and urgency stand for. One that comes with a reason stays.
func (d derivation) derive(fields map[string]record.Value) error {
	if len(fields[trait.FieldPriority]) > 0 {
		if HasText(fields[trait.FieldPriorityReason]) {
			return nil
		}
		return fault.New(ReasonMissing, "desk.Create", reasonWanted)
	}
	if key, ok := d.matrix(fields[trait.FieldImpact], fields[trait.FieldUrgency]); ok {
		fields[trait.FieldPriority] = record.Text(key)
	}
	return nil
}

// PriorityInputs are the fields of a ticket that the configuration fills where nobody says otherwise.
var PriorityInputs = []string{trait.FieldImpact, trait.FieldUrgency}

// Usual gives what a new ticket has in a field where nobody says otherwise, or "".
func (d *Desk) Usual(field string) string {
	usual := d.Rulebook().Priorities.Usual()
	switch field {
	case trait.FieldImpact:
		return usual.Impact
	case trait.FieldUrgency:
		return usual.Urgency
	}
	return ""
}

// fill gives a new ticket the usual impact and urgency where they are left open.
func (d derivation) fill(fields map[string]record.Value) {
	for _, field := range PriorityInputs {
		if len(fields[field]) == 0 {
			fields[field] = record.Text(d.Usual(field))
		}
	}
}

func (d derivation) matrix(impact, urgency record.Value) (key string, known bool) {
	return d.Rulebook().Priorities.Priority(impact.AsText(), urgency.AsText())
}

// withPriority adds to a change of a ticket's impact, urgency or reason the priority that follows, so that people see it before it is agreed. A
// priority of the intent's own needs a reason beside it.
func (d derivation) withPriority(state *record.State, mutations []record.Mutation) ([]record.Mutation, error) {
	if !d.Kinds().Has(state.Kind, trait.Prioritised) {
		return mutations, nil
	}
	given := ValuesSetBy(mutations)[state.ID]
	reason, reasoned := given[trait.FieldPriorityReason]
	if settlesPriority(state, given) {
		return mutations, nil
	}
	if _, sets := given[trait.FieldPriority]; sets && !HasText(reason) {
		if !reasoned {
			return nil, fault.New(ReasonMissing, "desk.Change", reasonWanted)
		}
		mutations = slices.DeleteFunc(slices.Clone(mutations), func(m record.Mutation) bool { return m.Field == trait.FieldPriority })
	}
	_, impact := given[trait.FieldImpact]
	_, urgency := given[trait.FieldUrgency]
	if !reasoned {
		reason = state.Shown(trait.FieldPriorityReason)
	}
	if !impact && !urgency && !reasoned || HasText(reason) {
		return mutations, nil
	}
	now := func(field string) record.Value {
		if value, ok := given[field]; ok {
			return value
		}
		return state.Shown(field)
	}
	key, ok := d.matrix(now(trait.FieldImpact), now(trait.FieldUrgency))
	if !ok || state.Shown(trait.FieldPriority).AsText() == key {
		return mutations, nil
	}
	return append(slices.Clip(mutations), record.Mutation{
		Op: record.OpSet, Record: state.ID, Field: trait.FieldPriority, Value: record.Text(key), Seen: state.SeenIn(trait.FieldPriority),
	}), nil
}

// filled gives a new ticket the usual impact and urgency, and what follows, where the program that made it was from before there were any.
func (d *Decider) filled(e *record.Edit, state *record.State, first *record.Mutation) []record.Mutation {
	if first.Op != record.OpCreate || e.Action == ActionImport && !halfSaid(state) && !d.leftOpen(state) {
		return nil
	}
	set := func(field string, value record.Value) record.Mutation {
		return record.Mutation{Op: record.OpSet, Record: state.ID, Field: field, Value: value, Seen: state.SeenIn(field)}
	}
	fields := map[string]record.Value{}
	for _, field := range PriorityInputs {
		fields[field] = state.Shown(field)
	}
	d.desk.derivation().fill(fields)
	var derived []record.Mutation
	for _, field := range PriorityInputs {
		if len(state.Shown(field)) == 0 {
			derived = append(derived, set(field, fields[field]))
		}
	}
	if len(derived) == 0 || HasText(state.Shown(trait.FieldPriorityReason)) && len(state.Shown(trait.FieldPriority)) > 0 {
		return derived
	}
	key, _ := d.desk.derivation().matrix(fields[trait.FieldImpact], fields[trait.FieldUrgency])
	return append(derived, set(trait.FieldPriority, record.Text(key)))
}

// leftOpen reports whether a ticket that an import brings is still to be worked on and says nothing of how much it matters. Without a priority it would never be
// due. Work that is over stays as the source has it.
func (d *Decider) leftOpen(state *record.State) bool {
	for _, field := range append([]string{trait.FieldPriority}, PriorityInputs...) {
		if len(state.Shown(field)) > 0 {
			return false
		}
	}
	phase := workflow.Phase(d.desk.PhaseOf(state))
	return phase == workflow.Open || phase == workflow.Paused
}

// halfSaid reports whether a ticket that an import brings says how urgent it is or whom it hits, and not the other: a list that somebody keeps by hand often
// does. What a source says of the priority itself stays as it is.
func halfSaid(state *record.State) bool {
	impact, urgency := len(state.Shown(trait.FieldImpact)) > 0, len(state.Shown(trait.FieldUrgency)) > 0
	return impact != urgency && len(state.Shown(trait.FieldPriority)) == 0
}

// priority gives what an edit makes of a ticket's priority: what impact and urgency stand for, unless somebody gave a reason for another one. What the
// edit itself set without a reason does not count.
func (d *Decider) priority(r record.Reader, e *record.Edit, state *record.State, given map[string]record.Value) []record.Mutation {
	if e.Action == ActionImport && len(state.Shown(trait.FieldPriority)) > 0 {
		return nil // the source said so
	}
	reason, reasoned := given[trait.FieldPriorityReason]
	_, sets := given[trait.FieldPriority]
	_, impact := given[trait.FieldImpact]
	_, urgency := given[trait.FieldUrgency]
	if !sets && !impact && !urgency && !reasoned || sets && HasText(reason) {
		return nil
	}
	before, err := r.Committed(state.ID)
	if err != nil || before != nil && settlesPriority(before, given) {
		return nil
	}
	want, ok := d.desk.derivation().matrix(state.Shown(trait.FieldImpact), state.Shown(trait.FieldUrgency))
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

// prioritised gives what follows for a record's impact, urgency and priority from the first mutation of an edit that touches it, and all that the edit gives
// it.
func (d *Decider) prioritised(r record.Reader, e *record.Edit, state *record.State, first *record.Mutation, given map[string]record.Value) []record.Mutation {
	if !d.desk.Kinds().Has(state.Kind, trait.Prioritised) {
		return nil
	}
	if follows := d.filled(e, state, first); len(follows) > 0 {
		return follows
	}
	return d.priority(r, e, state, given)
}

// ResolvesConflict reports whether an edit only decides between the values of a field that two people gave their reasons for without seeing each other.
func ResolvesConflict(state *record.State, given map[string]record.Value, name, reason string) bool {
	value, sets := given[name]
	field := state.Fields[name]
	return sets && len(field.Values) > 1 && HasText(state.Shown(reason)) &&
		slices.ContainsFunc(field.Values, func(held record.Held) bool { return held.Value.Equal(value) })
}

func settlesPriority(state *record.State, given map[string]record.Value) bool {
	return ResolvesConflict(state, given, trait.FieldPriority, trait.FieldPriorityReason)
}
