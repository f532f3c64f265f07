package query

import (
	"github.com/RoaringBitmap/roaring/v2"

	"holdfast/backend/engine/record"
)

// FindByName returns the records whose title, or whose key in one of the given facets, satisfies matches.
func (t *Table) FindByName(matches func(name string) bool, facets ...string) []record.ID {
	t.mu.RLock()
	defer t.mu.RUnlock()
	keyed := roaring.New()
	for _, facet := range facets {
		i := t.facetIndex(facet)
		if i < 0 {
			continue
		}
		for code, key := range t.facets[i].keys {
			if key != None && matches(key) {
				keyed.Or(t.facets[i].bitmaps[code])
			}
		}
	}
	var ids []record.ID
	for rows := t.visibleRows().Iterator(); rows.HasNext(); {
		at := rows.Next()
		if row := t.unpack(*t.rows.at(at)); keyed.Contains(at) || matches(row.Title) {
			ids = append(ids, row.ID)
		}
	}
	return ids
}
