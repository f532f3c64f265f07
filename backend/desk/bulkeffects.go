package desk

import (
	"slices"

	"holdfast/backend/engine/record"
)

// FieldEffect counts what a bulk edit does to one field.
type FieldEffect struct {
	Kind, Field string // Kind is that of the first record affected
	Value       record.Value
	Filled      int // records that had no value, or that get another member of a set
	Replaced    int // records whose value is overwritten
	Kept        int // records that keep their own value of a required field
}

// countEffects counts in Fields, for each value that the mutations set on one record, whether it fills an empty field or replaces
// another value. kept holds the values that were not applied because the record keeps its own.
func (r *BulkResult) countEffects(state *record.State, mutations []record.Mutation, kept []record.Pair) {
	set := func(field string, value record.Value) {
		switch shown := state.Shown(field); {
		case shown.Equal(value):
		case len(shown) == 0:
			r.effectOn(state.Kind, field, value).Filled++
		default:
			r.effectOn(state.Kind, field, value).Replaced++
		}
	}
	for i := range mutations {
		m := &mutations[i]
		switch m.Op {
		case record.OpSet, record.OpText, record.OpTransition:
			set(m.Field, m.Value)
		case record.OpAdd:
			r.effectOn(state.Kind, m.Field, m.Value).Filled++
		}
		for _, pair := range m.With {
			set(pair.Field, pair.Value)
		}
	}
	for _, pair := range kept {
		r.effectOn(state.Kind, pair.Field, pair.Value).Kept++
	}
}

// effectOn returns the counters for a field and value, and adds them to Fields if they do not exist yet.
func (r *BulkResult) effectOn(kind, field string, value record.Value) *FieldEffect {
	at := slices.IndexFunc(r.Fields, func(e FieldEffect) bool { return e.Field == field && e.Value.Equal(value) })
	if at < 0 {
		at, r.Fields = len(r.Fields), append(r.Fields, FieldEffect{Kind: kind, Field: field, Value: value})
	}
	return &r.Fields[at]
}
