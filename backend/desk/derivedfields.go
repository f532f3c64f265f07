package desk

import (
	"maps"
	"slices"
	"time"

	"holdfast/backend/engine/record"
)

// ValuesAfter returns a function that reads a record's fields as they will be once the values in with are set. The record is not
// modified.
func ValuesAfter(state *record.State, with []record.Pair) func(field string) record.Value {
	return func(field string) record.Value {
		for i := len(with) - 1; i >= 0; i-- {
			if with[i].Field == field {
				return with[i].Value
			}
		}
		return state.Shown(field)
	}
}

// withDerivedFields adds the cleared, corrected and derived fields to an edit, so that people see them before it is committed.
func (d *Desk) withDerivedFields(state *record.State, mutations []record.Mutation) []record.Mutation {
	mutations = d.withClearedFields(state, mutations)
	if rules := d.RulesOf(state.Kind); rules.Derived == nil && rules.DerivedDates == nil && d.Rulebook().Derived[state.Kind] == nil {
		return mutations
	}
	mutations = append(slices.Clip(mutations), d.corrections(d.Views(), state, ValuesSetBy(mutations)[state.ID], true)...)
	return append(slices.Clip(mutations), d.derivedMutations(d.Views(), state, valuesAfterEdit(state, mutations))...)
}

// valuesAfterEdit returns a function that reads a record's fields as some mutations leave them.
func valuesAfterEdit(state *record.State, mutations []record.Mutation) func(field string) record.Value {
	edited := ValuesSetBy(mutations)[state.ID]
	with := make([]record.Pair, 0, len(edited))
	for field, value := range edited {
		with = append(with, record.Pair{Field: field, Value: value})
	}
	return ValuesAfter(state, with)
}

// deriveFields returns the leader's corrections and derived fields for a record after an edit. edited holds the values that the edit
// sets.
func (d *Desk) deriveFields(r record.Reader, state *record.State, edited map[string]record.Value) []record.Mutation {
	var derived []record.Mutation
	var with []record.Pair
	if before, err := r.Committed(state.ID); err == nil && before != nil {
		derived = d.corrections(r, before, edited, false)
	}
	for _, m := range derived {
		with = append(with, record.Pair{Field: m.Field, Value: m.Value})
	}
	return append(derived, d.derivedMutations(r, state, ValuesAfter(state, with))...)
}

// withoutRestored drops the derived mutations of the fields that an administrator's import restores in a new record, with their authors.
// The site, the records and the configuration that they were computed from may not be here yet.
func (d *Desk) withoutRestored(r record.Reader, e *record.Edit, state *record.State, derived []record.Mutation) []record.Mutation {
	if len(derived) == 0 || e.Action != ActionImport || !e.Creates(state.ID) {
		return derived
	}
	if roles, err := RolesOf(r, e.Author); err != nil || !d.includesAdministrator(roles) {
		return derived
	}
	return slices.DeleteFunc(derived, func(computed record.Mutation) bool {
		restores := func(m record.Mutation) bool {
			return m.Record == state.ID && m.Field == computed.Field && m.By != record.ID{}
		}
		return slices.ContainsFunc(e.Mutations, restores)
	})
}

// DerivationInput is a record as the rules that compute derived fields see it.
type DerivationInput struct {
	Value    func(field string) record.Value
	Elements func(field string) []record.Value
	// Lookup returns a field of another record, or nil if that record is not on this device.
	Lookup  func(id record.ID, field string) record.Value
	Created time.Time // zero while the record is being created
	Space   record.Space
}

// computeDerived returns the derived field values of a record, by the rules of its area and of the configuration.
func (d *Desk) computeDerived(kind string, input DerivationInput) map[string]record.Value {
	values := map[string]record.Value{}
	if rules := d.RulesOf(kind); rules.Derived != nil {
		maps.Copy(values, rules.Derived(input.Value))
	}
	if rules := d.RulesOf(kind); rules.DerivedDates != nil {
		maps.Copy(values, rules.DerivedDates(func(field string) record.Value {
			if field == record.FieldCurrency { // It decides how amounts are rounded, and may be implied.
				return record.Text(d.Rulebook().Currencies.Resolve(input.Value(field).AsText()))
			}
			return input.Value(field)
		}, d.ZoneOf(input.Space)))
	}
	if derive := d.Rulebook().Derived[kind]; derive != nil {
		maps.Copy(values, derive(input))
	}
	return values
}

// derivationInput returns the input for computing a record's derived fields. value supplies its field values, and r the records that it
// refers to.
func derivationInput(r record.Reader, state *record.State, value func(field string) record.Value) DerivationInput {
	return DerivationInput{
		Value: value, Elements: ElementsOf(state), Lookup: fieldLookup(r), Created: state.Created.When().Time(), Space: state.Space,
	}
}

// DerivationInputOf returns a record's current values as the input for computing derived fields.
func (d *Desk) DerivationInputOf(state *record.State) DerivationInput {
	return derivationInput(d.Views(), state, state.Shown)
}

// ElementsOf returns a function that lists the members of a record's set fields.
func ElementsOf(state *record.State) func(field string) []record.Value {
	return func(field string) []record.Value {
		elements := state.Fields[field].Elements
		values := make([]record.Value, len(elements))
		for i := range elements {
			values[i] = elements[i].Value
		}
		return values
	}
}

// fieldLookup returns a function that reads one field of any record, or nil if the record cannot be read.
func fieldLookup(r record.Reader) func(id record.ID, field string) record.Value {
	return func(id record.ID, field string) record.Value {
		state, err := r.Committed(id)
		if err != nil || state == nil {
			return nil
		}
		return state.Shown(field)
	}
}

// derivedMutations returns a mutation for each derived field whose value differs from the record's, or has a conflict that only
// repeats the one in its inputs.
func (d *Desk) derivedMutations(r record.Reader, state *record.State, value func(field string) record.Value) []record.Mutation {
	values := d.computeDerived(state.Kind, derivationInput(r, state, value))
	var derived []record.Mutation
	for _, field := range slices.Sorted(maps.Keys(values)) {
		if held := state.Fields[field]; !state.Shown(field).Equal(values[field]) || len(held.Conflicts()) > 0 {
			derived = append(derived, state.SetMutation(field, values[field]))
		}
	}
	return derived
}

// corrections returns the further mutations that KindRules.Corrections makes because of the edited fields, or nil. tentative is true on
// the author's device and false on the leader.
func (d *Desk) corrections(r record.Reader, before *record.State, edited map[string]record.Value, tentative bool) []record.Mutation {
	if correct := d.RulesOf(before.Kind).Corrections; correct != nil {
		return correct(d, r, before, edited, tentative)
	}
	return nil
}
