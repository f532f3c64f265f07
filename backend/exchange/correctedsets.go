package exchange

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/contract/licence"
)

// correctSets compares the members that a row gives the sets of an existing record with the stored ones. A licence's users follow the
// file, apart from those whom somebody has added or removed. Other sets may grant access, so their missing members are only reported.
func (t *Table) correctSets(item *Item, imported []record.Mutation, existing *record.State) {
	var users []record.ID
	for _, m := range imported {
		if m.Field == licence.FieldUsers {
			users = append(users, m.Value.AsRef())
		}
		isSame := func(stored record.Element) bool { return stored.Value.Equal(m.Value) }
		switch {
		case m.Op != record.OpAdd || slices.ContainsFunc(existing.Fields[m.Field].Elements, isSame):
		case m.Field == licence.FieldUsers && t.followsFile(existing, m.Value):
			item.Mutations = append(item.Mutations, m)
		default:
			item.addKept(t.labelOf(m.Field))
			item.addDifference(m.Field, nil, m.Value, true)
		}
	}
	for _, stored := range existing.Refs(licence.FieldUsers) {
		// A row that is not known to list all users, such as one assignment, removes nobody.
		if t.seats > 0 && !slices.Contains(users, stored) && t.followsFile(existing, record.Ref(stored)) {
			m := record.Mutation{Op: record.OpRemove, Record: existing.ID, Field: licence.FieldUsers, Value: record.Ref(stored)}
			existing.FillSeen(&m)
			item.Mutations = append(item.Mutations, m)
		}
	}
}

// followsFile reports whether a record is a licence on which only imports have added or removed a user.
func (t *Table) followsFile(existing *record.State, user record.Value) bool {
	if t.kind.Name != licence.Licence || t.options.History == nil {
		return false
	}
	rows, err := t.options.History(existing.ID)
	return err == nil && !slices.ContainsFunc(rows, func(row record.Change) bool {
		return row.Field == licence.FieldUsers && row.Action != Action && (row.From.Equal(user) || row.To.Equal(user))
	})
}
