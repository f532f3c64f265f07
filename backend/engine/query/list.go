package query

import (
	"cmp"
	"slices"
	"strings"

	"github.com/RoaringBitmap/roaring/v2"

	"holdfast/backend/engine/record"
)

// Request asks for one page of a list.
type Request struct {
	// Filters keep the rows that have at least one of the keys in each facet named.
	Filters map[string][]string
	// Ranges keep the rows whose date lies in at least one of the ranges, for each date named.
	Ranges map[string][]Range
	// GroupBy names a facet with one key for each row: rows with the same one stand together, in the order of Groups, the keys that are wanted.
	GroupBy string
	Groups  []string
	// Only, when not nil, keeps the rows with these ids (what a search found).
	Only       []record.ID
	Order      string
	Descending bool
	Offset     int
	// Around, where the list has this record, puts it in the middle of the page; Offset does not count then.
	Around record.ID
	Limit  int // rows of the page; 1 to limit.PageRowsMax
}

// Count is how many rows have a key. A facet's own filter does not narrow its counts, so that its other keys stay to be chosen.
type Count struct {
	Key   string
	Count int
}

// Page is one page of a list with the counts of all facets.
type Page struct {
	Rows     []Row
	Total    int
	Offset   int // rows of the list before these
	Facets   map[string][]Count
	Groups   []Group // of a grouped list: those that are not empty, without their rows
	Revision uint64
}

// List answers a request.
func (t *Table) List(q Request) (*Page, error) {
	by, err := t.check("query.List", &q)
	if err != nil {
		return nil, err
	}
	t.lockFresh(t.used(by, &q)...)
	defer t.mu.RUnlock()
	base := t.narrowed(t.base(q.Only), q.Ranges)
	filters := t.filters(q.Filters)
	matching := intersect(base, filters, -1)
	order := &t.orders[by]
	if at, known := t.index[q.Around]; known && matching.Contains(at) {
		place := 0
		if q.GroupBy == "" {
			place = order.rank(at, matching, q.Descending)
		} else {
			place = t.placeIn(order, at, matching, q)
		}
		q.Offset = max(0, place-q.Limit/2)
	}
	page := &Page{Offset: q.Offset, Total: int(matching.GetCardinality()), Facets: t.counts(base, matching, filters, q.Filters), Revision: t.revision}
	if q.GroupBy == "" {
		page.Rows = t.page(order, matching, q)
	} else {
		page.Rows, page.Groups = t.grouped(order, matching, q)
	}
	return page, nil
}

// lockFresh takes the read lock at a moment when none of the orders is stale.
func (t *Table) lockFresh(orders ...int) {
	t.recount(orders)
	stale := func() bool { return slices.ContainsFunc(orders, func(i int) bool { return t.orders[i].stale() }) }
	for {
		t.mu.RLock()
		if !stale() {
			return
		}
		t.mu.RUnlock()
		t.mu.Lock()
		for _, i := range orders {
			if t.orders[i].stale() {
				t.orders[i].freshen(t.live)
			}
		}
		t.mu.Unlock()
	}
}

func (t *Table) base(only []record.ID) *roaring.Bitmap {
	if only == nil {
		return t.live
	}
	base := roaring.New()
	for _, id := range only {
		if at, ok := t.index[id]; ok {
			base.Add(at)
		}
	}
	return base
}

// filters gives for each facet the rows that its filter keeps, or nil where there is no filter.
func (t *Table) filters(wanted map[string][]string) []*roaring.Bitmap {
	filters := make([]*roaring.Bitmap, len(t.facets))
	for name, keys := range wanted {
		if len(keys) == 0 {
			continue
		}
		i := t.facet(name)
		kept := make([]*roaring.Bitmap, 0, len(keys))
		for _, key := range keys {
			kept = append(kept, t.rowsWith(i, key))
		}
		filters[i] = roaring.FastOr(kept...)
	}
	return filters
}

// rowsWith gives the rows that have a key in a facet. Nobody may change them.
func (t *Table) rowsWith(facet int, key string) *roaring.Bitmap {
	if code, known := t.facets[facet].codes[key]; known {
		return t.facets[facet].bitmaps[code]
	}
	if key == None && t.spec.Facets[facet].Set {
		return roaring.AndNot(t.live, roaring.FastOr(t.facets[facet].bitmaps...))
	}
	return roaring.New()
}

// Having gives the records that have at least one of the keys in each facet named, in no order.
func (t *Table) Having(wanted map[string][]string) []record.ID {
	t.mu.RLock()
	defer t.mu.RUnlock()
	matching := intersect(t.live, t.filters(wanted), -1)
	ids := make([]record.ID, 0, matching.GetCardinality())
	for rows := matching.Iterator(); rows.HasNext(); {
		ids = append(ids, t.rows.at(rows.Next()).id())
	}
	return ids
}

// Called gives the records that people call by a title, whatever the case of its letters.
func (t *Table) Called(title string) []record.ID {
	t.mu.RLock()
	defer t.mu.RUnlock()
	var ids []record.ID
	for rows := t.live.Iterator(); rows.HasNext(); {
		if row := t.row(*t.rows.at(rows.Next())); strings.EqualFold(row.Title, title) {
			ids = append(ids, row.ID)
		}
	}
	return ids
}

// intersect gives base narrowed by all filters but one (-1: by all).
func intersect(base *roaring.Bitmap, filters []*roaring.Bitmap, without int) *roaring.Bitmap {
	all := []*roaring.Bitmap{base}
	for i, filter := range filters {
		if filter != nil && i != without {
			all = append(all, filter)
		}
	}
	if len(all) == 1 {
		return base
	}
	return roaring.FastAnd(all...)
}

func (t *Table) page(o *order, matching *roaring.Bitmap, q Request) []Row {
	if matching.GetCardinality() <= sparseRows {
		return t.sparsePage(o, matching, q)
	}
	rows := make([]Row, 0, q.Limit)
	first, skip, all := 0, q.Offset, matching == t.live
	if all {
		first, skip = min(q.Offset, len(o.sorted)), 0
	}
	for i := first; i < len(o.sorted); i++ {
		at := o.nth(i, q.Descending)
		if !all && !matching.Contains(at) {
			continue
		}
		if skip > 0 {
			skip--
			continue
		}
		if rows = append(rows, t.row(*t.rows.at(at))); len(rows) == q.Limit {
			break
		}
	}
	return rows
}

// rank gives how many of the matching rows stand before one of them.
func (o *order) rank(at uint32, matching *roaring.Bitmap, descending bool) (before int) {
	for i := range o.sorted {
		other := o.nth(i, descending)
		if other == at {
			break
		}
		if matching.Contains(other) {
			before++
		}
	}
	return before
}

// nth gives the row at a place in the order, from its end when it is descending.
func (o *order) nth(i int, descending bool) uint32 {
	if descending {
		return o.sorted[len(o.sorted)-1-i]
	}
	return o.sorted[i]
}

// sparseRows is up to how many matching rows sorting them is quicker than walking the whole order.
const sparseRows = 2000

func (t *Table) sparsePage(o *order, matching *roaring.Bitmap, q Request) []Row {
	found := o.arranged(matching.ToArray())
	if q.Descending {
		slices.Reverse(found)
	}
	found = found[min(q.Offset, len(found)):]
	rows := make([]Row, 0, q.Limit)
	for _, p := range found[:min(q.Limit, len(found))] {
		rows = append(rows, t.row(*t.rows.at(p.at)))
	}
	return rows
}

// counts gives the counts of all facets, of quiet ones those of the wanted keys. Facets without a filter are counted within the same rows, so those whose keys
// are many are counted in one walk.
func (t *Table) counts(base, matching *roaring.Bitmap, filters []*roaring.Bitmap, wanted map[string][]string) map[string][]Count {
	tallies := make([][]int, len(t.facets))
	walked := make([]bool, len(t.facets))
	for i := range t.facets {
		if t.spec.Facets[i].Quiet {
			continue
		}
		within := matching
		if filters[i] != nil {
			within = intersect(base, filters, i)
		}
		tallies[i] = make([]int, len(t.facets[i].keys))
		switch {
		case within.GetCardinality() >= uint64(len(t.facets[i].keys))*rowsPerBitmap || within == t.live:
			t.tally(i, within, tallies[i])
		case within == matching:
			walked[i] = true
		default:
			t.walk(within, func(facet int, code uint32) {
				if facet == i {
					tallies[i][code]++
				}
			})
		}
	}
	if slices.Contains(walked, true) {
		t.walk(matching, func(facet int, code uint32) {
			if walked[facet] {
				tallies[facet][code]++
			}
		})
	}
	counts := make(map[string][]Count, len(t.facets))
	for i, tally := range tallies {
		name := t.spec.Facets[i].Name
		if !t.spec.Facets[i].Quiet {
			counts[name] = ranked(t.facets[i].keys, tally)
		} else if filters[i] != nil {
			counts[name] = t.countsOf(i, wanted[name], intersect(base, filters, i))
		}
	}
	return counts
}

// countsOf gives the counts of some keys of a facet.
func (t *Table) countsOf(facet int, keys []string, within *roaring.Bitmap) []Count {
	counts := make([]Count, 0, len(keys))
	for _, key := range keys {
		counts = append(counts, Count{key, int(t.rowsWith(facet, key).AndCardinality(within))})
	}
	return counts
}

// tally counts the keys of a facet by its bitmaps.
func (t *Table) tally(facet int, within *roaring.Bitmap, into []int) {
	for code, bitmap := range t.facets[facet].bitmaps {
		if within == t.live {
			into[code] = int(bitmap.GetCardinality())
		} else {
			into[code] = int(bitmap.AndCardinality(within))
		}
	}
}

// walk hands on the facet codes of rows, row by row.
func (t *Table) walk(rows *roaring.Bitmap, yield func(facet int, code uint32)) {
	for it := rows.Iterator(); it.HasNext(); {
		eachCode(t.row(*t.rows.at(it.Next())).facets, yield)
	}
}

// rowsPerBitmap is how many rows can be looked at in the time that one intersection of two bitmaps takes.
const rowsPerBitmap = 16

func ranked(keys []string, tally []int) []Count {
	counts := make([]Count, 0, len(keys))
	for code, n := range tally {
		if n > 0 {
			counts = append(counts, Count{keys[code], n})
		}
	}
	slices.SortFunc(counts, func(a, b Count) int {
		return cmp.Or(cmp.Compare(b.Count, a.Count), strings.Compare(a.Key, b.Key))
	})
	return counts
}
