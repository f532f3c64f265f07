package query

import (
	"maps"
	"slices"

	"github.com/RoaringBitmap/roaring/v2"

	"holdfast/backend/engine/record"
)

// FurtherKeys are keys of a facet that are stored in other records than the rows that have them, such as the teams that list a person.
// Rows are still grouped and sorted by their own key.
type FurtherKeys struct {
	Facet   string
	Records map[string][]record.ID // by key
}

// requestFilters is filterBitmaps for a request, taking its further keys into account.
func (t *Table) requestFilters(q *Request) []*roaring.Bitmap {
	filters := t.filterBitmaps(q.Filters)
	if q.Further == nil || len(q.Filters[q.Further.Facet]) == 0 {
		return filters
	}
	kept := roaring.New()
	for _, key := range q.Filters[q.Further.Facet] {
		kept.Or(t.rowsWithFurther(q.Further, key))
	}
	filters[t.facetIndex(q.Further.Facet)] = kept
	return filters
}

// rowsWithFurther returns the rows that have a key, as their own or as a further one. Only rows without any key have None.
func (t *Table) rowsWithFurther(further *FurtherKeys, key string) *roaring.Bitmap {
	rows := t.rowsWith(t.facetIndex(further.Facet), key).Clone()
	for other, ids := range further.Records {
		switch {
		case len(ids) == 0:
		case key == other:
			rows.Or(t.among(t.live, ids))
		case key == None:
			rows.AndNot(t.among(t.live, ids))
		}
	}
	return rows
}

// countFurtherKeys replaces the counts of the facet that has further keys, if there is one.
func (t *Table) countFurtherKeys(counts map[string][]Count, further *FurtherKeys, base *roaring.Bitmap, filters []*roaring.Bitmap) {
	if further == nil {
		return
	}
	facet := t.facetIndex(further.Facet)
	keys := slices.AppendSeq(slices.Clone(t.facets[facet].keys), maps.Keys(further.Records))
	slices.Sort(keys)
	keys = slices.Compact(keys)
	within, tally := intersect(base, filters, facet), make([]int, len(keys))
	for i, key := range keys {
		tally[i] = int(t.rowsWithFurther(further, key).AndCardinality(within))
	}
	counts[further.Facet] = sortedCounts(keys, tally)
}
