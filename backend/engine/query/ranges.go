package query

import (
	"sort"

	"github.com/RoaringBitmap/roaring/v2"

	"holdfast/backend/core/clock"
)

// Range is a span of time. It holds what lies at From or after it and before To; the zero of either sets no bound.
type Range struct{ From, To clock.Stamp }

// Undated is the range of what has no date.
var Undated = Range{From: never}

// places gives where in the order of a date a range begins and ends.
func (o *order) places(r Range) (first, end int) {
	from := func(date clock.Stamp) int {
		return sort.Search(len(o.sorted), func(i int) bool { return o.key(o.sorted[i]).Number >= int64(date) })
	}
	switch {
	case r == Undated:
		return from(never), len(o.sorted)
	case r.To == 0:
		r.To = never
	}
	first = from(r.From)
	return first, max(first, from(r.To))
}

// within gives the rows whose date lies in one of the ranges.
func (t *Table) within(o *order, ranges []Range) *roaring.Bitmap {
	set := make(rowSet, t.rows.length/64+1)
	for _, r := range ranges {
		first, end := o.places(r)
		for _, at := range o.sorted[first:end] {
			set[at/64] |= 1 << (at % 64)
		}
	}
	return roaring.FromDense(set, false)
}

// narrowed gives the rows of base whose dates lie in the ranges asked for, by the name of each date.
func (t *Table) narrowed(base *roaring.Bitmap, wanted map[string][]Range) *roaring.Bitmap {
	for name, ranges := range wanted {
		base = roaring.And(base, t.within(&t.orders[t.order(name)], ranges))
	}
	return base
}
