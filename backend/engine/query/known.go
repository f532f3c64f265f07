package query

import (
	"github.com/RoaringBitmap/roaring/v2"

	"holdfast/backend/engine/record"
)

// KnownAs gives the records whose title is meant, or whose key in one of some facets.
func (t *Table) KnownAs(meant func(name string) bool, facets ...string) []record.ID {
	t.mu.RLock()
	defer t.mu.RUnlock()
	keyed := roaring.New()
	for _, facet := range facets {
		i := t.facet(facet)
		if i < 0 {
			continue
		}
		for code, key := range t.facets[i].keys {
			if key != None && meant(key) {
				keyed.Or(t.facets[i].bitmaps[code])
			}
		}
	}
	var ids []record.ID
	for rows := t.live.Iterator(); rows.HasNext(); {
		at := rows.Next()
		if row := t.row(*t.rows.at(at)); keyed.Contains(at) || meant(row.Title) {
			ids = append(ids, row.ID)
		}
	}
	return ids
}
