package query

import (
	"slices"

	"holdfast/backend/engine/record"
)

// Shared gives the records that have a key of a facet in common with others, key by key.
func (t *Table) Shared(facet string) [][]record.ID {
	i := t.facet(facet)
	if i < 0 {
		return nil
	}
	t.mu.RLock()
	defer t.mu.RUnlock()
	var shared [][]record.ID
	for code, key := range t.facets[i].keys {
		rows := t.facets[i].bitmaps[code]
		if key == None || rows.GetCardinality() < 2 || rows.AndCardinality(t.live) < 2 {
			continue
		}
		var ids []record.ID
		rows.Iterate(func(at uint32) bool {
			if t.live.Contains(at) {
				ids = append(ids, t.rows.at(at).id())
			}
			return true
		})
		shared = append(shared, ids)
	}
	return shared
}

// Misdated gives the records in which one date is before another one that it has to follow.
func (t *Table) Misdated(date, follows string) []record.ID {
	place := func(name string) int {
		return slices.IndexFunc(t.spec.Moments, func(m Moment) bool { return m.Name == name })
	}
	late, early := place(date), place(follows)
	if late < 0 || early < 0 {
		return nil
	}
	t.mu.RLock()
	defer t.mu.RUnlock()
	var ids []record.ID
	for rows := t.live.Iterator(); rows.HasNext(); {
		row := t.row(*t.rows.at(rows.Next()))
		if at := row.moment(late); at != 0 && at < row.moment(early) {
			ids = append(ids, row.ID)
		}
	}
	return ids
}

// Dated gives the records that have a date, among those with at least one of the keys in each facet named.
func (t *Table) Dated(date string, wanted map[string][]string) []record.ID {
	return slices.DeleteFunc(t.Having(wanted), func(id record.ID) bool {
		row, listed := t.Row(id)
		return !listed || t.Date(&row, date) == 0
	})
}
