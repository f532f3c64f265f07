package desk

import (
	"slices"

	"holdfast/backend/engine/record"
)

// Retargeted returns a reference or link like value, but to another record.
func Retargeted(field *record.Definition, value record.Value, to record.ID) record.Value {
	if link, isLink := record.LinkIn(value); isLink && field.Type == record.TypeLink {
		return record.Link{As: link.As, To: to}.Value()
	}
	return record.Ref(to)
}

// Replacement returns the mutation that replaces what a single-valued field holds.
func Replacement(state *record.State, field *record.Definition, value record.Value) record.Mutation {
	m := InitialMutation(*field, state.ID, value)
	switch m.Seen = state.SeenIn(field.Name); m.Op {
	case record.OpText:
		m.Base = state.Shown(field.Name)
	case record.OpTransition:
		m.From = state.Text(field.Name)
	}
	return m
}

func Addition(state *record.State, set string, value record.Value) record.Mutation {
	m := record.Mutation{Op: record.OpAdd, Record: state.ID, Field: set, Value: value}
	state.FillSeen(&m)
	return m
}

func Removal(state *record.State, set string, value record.Value) record.Mutation {
	m := record.Mutation{Op: record.OpRemove, Record: state.ID, Field: set, Value: value}
	state.FillSeen(&m)
	return m
}

func HasElement(state *record.State, set string, value record.Value) bool {
	return slices.ContainsFunc(state.Fields[set].Elements, func(e record.Element) bool { return e.Value.Equal(value) })
}

func IsInConflict(state *record.State, name string) bool {
	field := state.Fields[name]
	return len(field.Conflicts()) > 0
}

// ValuesOf returns the values that mutations set in one record, by field.
func ValuesOf(id record.ID, mutations []record.Mutation) map[string]record.Value {
	if slices.ContainsFunc(mutations, func(m record.Mutation) bool { return m.Record != id }) {
		mutations = slices.DeleteFunc(slices.Clone(mutations), func(m record.Mutation) bool { return m.Record != id })
	}
	return ValuesSetBy(mutations)[id]
}

// TargetOf returns the record that a reference or link refers to, or the zero id.
func TargetOf(field *record.Definition, value record.Value) record.ID {
	if field.Type == record.TypeLink {
		link, _ := record.LinkIn(value)
		return link.To
	}
	return value.AsRef()
}
