package record

import (
	"cmp"
	"maps"
	"slices"
)

// SurvivingMutations rebuilds what an erasure has left of an edit's work on one record: the record's creation with its first values, or
// else the list entries that the edit added. rows are the edit's rows in the history of s. Those show no erased data, so neither do the
// mutations.
func SurvivingMutations(s *State, edit *Header, rows []Change) []Mutation {
	var mutations, transitions []Mutation
	if s.Created.Edit == edit.ID {
		mutations = append(mutations, Mutation{Op: OpCreate, Record: s.ID, Kind: s.Kind})
		for i := range rows {
			m, survives := s.firstValueIn(&rows[i])
			if m.attribute(edit, Origin{Author: rows[i].Author, At: rows[i].At}); survives && m.Op == OpTransition {
				transitions = append(transitions, m) // they follow the fields that they require
			} else if survives {
				mutations = append(mutations, m)
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(s.Fields)) {
		for _, item := range s.Fields[name].Items {
			if item.Edit == edit.ID {
				m := Mutation{Op: OpAppend, Record: s.ID, Field: name, Item: item.ID, Value: item.Value}
				m.attribute(edit, Origin{Author: item.Author, At: cmp.Or(item.On, edit.Time)})
				mutations = append(mutations, m)
			}
		}
	}
	return append(mutations, transitions...)
}

// firstValueIn returns the mutation behind a history row of the edit that created s. It returns false for a list entry, for a value that
// is gone, and for a number, which only the leader assigns.
func (s *State) firstValueIn(row *Change) (Mutation, bool) {
	m, field := Mutation{Record: s.ID, Field: row.Field, Value: row.To}, s.Fields[row.Field]
	if row.To.IsErased() { // the row has a text in place of any type, whereas the field has a placeholder that fits, or a spared value
		m.Value = s.Shown(row.Field)
	}
	switch field.Rule {
	case RuleRegister, RuleUnique:
		m.Op = OpSet
	case RuleText:
		m.Op = OpText
	case RuleSet:
		m.Op = OpAdd
	case RuleState:
		m.Op, m.From = OpTransition, row.From.AsText()
	case RuleCounter:
		m.Op, m.Value, m.Delta = OpCount, nil, row.To.AsInteger()-row.From.AsInteger()
		return m, true
	case RuleList, RuleNumber:
	}
	return m, m.Op != "" && len(m.Value) > 0 && row.Field != FieldArchived && row.Field != FieldNumber
}

// attribute keeps the original author and time of imported data.
func (m *Mutation) attribute(edit *Header, original Origin) {
	if edit.Action == ActionImport {
		m.By, m.On = original.Author, original.At
	}
}

// FilesOf returns the files of the list entries that the mutations add.
func FilesOf(mutations []Mutation) (files []Hash) {
	for i := range mutations {
		files = append(files, blobsOf(mutations[i].Value)...)
	}
	return files
}
