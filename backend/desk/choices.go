package desk

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// NotAChoice is the code of a value that is not among its field's choices.
const NotAChoice fault.Code = "not_a_choice"

// validateChoices refuses an edit that sets a choice field to a value that is not among its choices. A value that the field already
// holds may stay, because an older configuration allowed it.
func (d validator) validateChoices(r record.Reader, mutations []record.Mutation) (*record.Reason, error) {
	kinds := map[record.ID]string{}
	for i := range mutations {
		m := &mutations[i]
		if m.Op == record.OpCreate {
			kinds[m.Record] = m.Kind
			continue
		}
		state, err := r.Committed(m.Record)
		if err != nil {
			return nil, err
		}
		if state != nil {
			kinds[m.Record] = state.Kind
		}
		kind, known := d.Kinds().Kind(kinds[m.Record])
		if !known {
			continue
		}
		written := slices.Clone(m.With)
		if m.Op == record.OpSet || m.Op == record.OpAdd {
			written = append(written, record.Pair{Field: m.Field, Value: m.Value})
		}
		for _, pair := range written {
			if reason := d.validateChoice(kind, state, pair); reason != nil && !(d.acceptsEarlier && d.wasChoiceEarlier(kind, pair)) {
				return reason, nil
			}
		}
	}
	return nil, nil
}

// validateChoice refuses one value that is not among its field's configured choices, and lists the allowed ones. Empty values,
// statuses, open choice fields and values that the record already holds pass. state is nil for a new record.
func (d validator) validateChoice(kind *record.Kind, state *record.State, written record.Pair) *record.Reason {
	field, known := kind.Field(written.Field)
	choose := d.Rulebook().Choices
	if !known || field.Type != record.TypeChoice || field.Rule == record.RuleState || field.Open || len(written.Value) == 0 ||
		choose == nil {
		return nil
	}
	choices := choose(kind.Name, field.Name)
	key := written.Value.AsText()
	if len(choices) == 0 || slices.ContainsFunc(choices, func(c record.Choice) bool { return c.Key == key }) ||
		state != nil && HoldsValue(state, written) {
		return nil
	}
	for _, earlier := range d.Rulebook().Lineage.Choices(kind.Name, field.Name) {
		if earlier.Key != key {
			continue
		}
		return record.NewReason(NotAChoice, i18n.T(
			"desk.choiceRemoved", "“{{.value}}” is no longer offered for “{{.field}}”. Choose another value.",
			"value", i18n.Term(cmp.Or(earlier.Label, key)), "field", i18n.Term(field.Label),
		), nil)
	}
	allowed := make([]string, len(choices))
	for i, choice := range choices {
		allowed[i] = choice.Key
		if choice.Label != "" && choice.Label != choice.Key {
			allowed[i] += " (" + choice.Label + ")"
		}
	}
	return record.NewReason(
		NotAChoice,
		i18n.T(
			"desk.notAChoice", "“{{.value}}” is not a valid value for “{{.field}}”. Choose one of: {{.choices}}.", "field",
			i18n.Term(field.Label), "value", key, "choices", strings.Join(allowed, ", "),
		),
		nil,
	)
}

// HoldsValue reports whether a field holds a value, as a set member or as one of its possibly conflicting values.
func HoldsValue(state *record.State, written record.Pair) bool {
	field := state.Fields[written.Field]
	return slices.ContainsFunc(field.Values, func(current record.Held) bool { return current.Value.Equal(written.Value) }) ||
		slices.ContainsFunc(field.Elements, func(element record.Element) bool { return element.Value.Equal(written.Value) })
}
