package desk

import (
	"maps"
	"slices"
	"time"

	"holdfast/backend/engine/record"
)

// ValuesAfter gives what a record says once further fields are set.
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

// withImplied adds to a change the fields that follow from it by the rules of the record's area, so that people see them before the change is agreed.
func (d derivation) withImplied(state *record.State, mutations []record.Mutation) []record.Mutation {
	mutations = d.Transitions().withEmptied(state, mutations)
	if rules := d.RulesOf(state.Kind); rules.Derived == nil && rules.DerivedDates == nil && d.Rulebook().Follows[state.Kind] == nil {
		return mutations
	}
	mutations = append(slices.Clip(mutations), d.corrections(d.Views(), state, ValuesSetBy(mutations)[state.ID], true)...)
	given := ValuesSetBy(mutations)[state.ID]
	with := make([]record.Pair, 0, len(given))
	for field, value := range given {
		with = append(with, record.Pair{Field: field, Value: value})
	}
	return append(slices.Clip(mutations), d.follows(d.Views(), state, ValuesAfter(state, with))...)
}

// implied gives the fields that follow from what a record says now. given are the fields that the edit sets.
func (d *Decider) implied(r record.Reader, state *record.State, given map[string]record.Value) []record.Mutation {
	var derived []record.Mutation
	var with []record.Pair
	if before, err := r.Committed(state.ID); err == nil && before != nil {
		derived = d.desk.derivation().corrections(r, before, given, false)
	}
	for _, m := range derived {
		with = append(with, record.Pair{Field: m.Field, Value: m.Value})
	}
	return append(derived, d.desk.derivation().follows(r, state, ValuesAfter(state, with))...)
}

// Said is what a record says, for the rules by which fields follow from others.
type Said struct {
	Value    func(field string) record.Value
	Elements func(field string) []record.Value
	// Of gives what another record says: one that is not here says nothing.
	Of      func(id record.ID, field string) record.Value
	Written time.Time // when the record was made; zero: it is being made
	Space   record.Space
}

// impliedBy gives the fields that follow from what a record of a kind says: by the rules of its area, and by those of the configuration.
func (d derivation) impliedBy(kind string, said Said) map[string]record.Value {
	implied := map[string]record.Value{}
	if rules := d.RulesOf(kind); rules.Derived != nil {
		maps.Copy(implied, rules.Derived(said.Value))
	}
	if rules := d.RulesOf(kind); rules.DerivedDates != nil {
		maps.Copy(implied, rules.DerivedDates(said.Value, d.ZoneOf(said.Space)))
	}
	if follows := d.Rulebook().Follows[kind]; follows != nil {
		maps.Copy(implied, follows(said))
	}
	return implied
}

func whatItSays(r record.Reader, state *record.State, value func(field string) record.Value) Said {
	return Said{Value: value, Elements: ElementsOf(state), Of: saidOf(r), Written: state.Created.When().Time(), Space: state.Space}
}

// SaidOn gives what a record says now.
func (d *Desk) SaidOn(state *record.State) Said {
	return whatItSays(d.Views(), state, state.Shown)
}

// ElementsOf gives what a record holds in its sets.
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

// saidOf gives what a committed record says.
func saidOf(r record.Reader) func(id record.ID, field string) record.Value {
	return func(id record.ID, field string) record.Value {
		state, err := r.Committed(id)
		if err != nil || state == nil {
			return nil
		}
		return state.Shown(field)
	}
}

func (d derivation) follows(r record.Reader, state *record.State, value func(field string) record.Value) []record.Mutation {
	implied := d.impliedBy(state.Kind, whatItSays(r, state, value))
	var derived []record.Mutation
	for _, field := range slices.Sorted(maps.Keys(implied)) {
		if !state.Shown(field).Equal(implied[field]) {
			derived = append(derived, state.Setting(field, implied[field]))
		}
	}
	return derived
}

// corrections returns the further fields that the rules of a record's kind set because of the fields in an edit.
func (d derivation) corrections(r record.Reader, before *record.State, given map[string]record.Value, tentative bool) []record.Mutation {
	if correct := d.RulesOf(before.Kind).Corrections; correct != nil {
		return correct(d.Desk, r, before, given, tentative)
	}
	return nil
}
