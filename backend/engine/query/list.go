package query

import (
	"cmp"
	"slices"
	"strings"

	"github.com/RoaringBitmap/roaring/v2"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// Request asks for one page of a list.
type Request struct {
	// Filters keeps the rows that have at least one of the listed keys in every named facet.
	Filters map[string][]string
	// Further, if not nil, gives records keys in one facet besides their own, for filters and counts.
	Further *FurtherKeys
	// Ranges keeps the rows whose date lies in at least one of the listed ranges, for every named date.
	Ranges map[string][]Range
	// Conversion, if not nil, applies to the ranges and the order. The table must have the facet record.FieldCurrency.
	Conversion *Conversion
	// GroupBy names a facet that has one key per row. Rows are grouped by it, and Groups lists the wanted keys in display order.
	GroupBy string
	Groups  []string
	// Only, if not nil, keeps the rows with these ids, such as the hits of a search.
	Only       []record.ID
	Order      string
	Descending bool
	Locale     i18n.Locale // the language of an alphabetical order
	Offset     int
	// Around centres the page on this record if the list contains it. Offset is then ignored.
	Around record.ID
	Limit  int // rows per page, from 1 to limit.PageRowsMax
}

// Count is the number of rows with a facet key. A facet's own filter does not narrow its counts, so that its other keys can still be
// chosen.
type Count struct {
	Key   string
	Count int
}

// Page is one page of a list with the counts of all facets.
type Page struct {
	Rows     []Row
	Total    int
	Offset   int // the number of rows before this page
	Facets   map[string][]Count
	Groups   []Group // the non-empty groups of a grouped list, without their rows
	Revision uint64
}

// List returns one filtered and sorted page with the total and the facet counts. It returns an Invalid fault if the page size is out of
// range, or the request names a filter or order that the table does not have.
func (t *Table) List(q Request) (*Page, error) {
	by, err := t.validateRequest("query.List", &q)
	if err != nil {
		return nil, err
	}
	// Short lists, such as the queues of the first screen, do not wait until the whole table has been sorted.
	orders := t.ordersNeeded(by, &q)
	t.invalidateDependentOrders(orders[:1])
	if page := t.listAfterSorting(orders[1:], by, q); page != nil {
		return page, nil
	}
	return t.listAfterSorting(orders, by, q), nil
}

// listAfterSorting brings the given orders up to date and returns the page of a valid request, sorted in the order by. It returns nil if
// the page needs that order for all rows, and it is not up to date.
func (t *Table) listAfterSorting(orders []int, by int, q Request) *Page {
	t.readLockSorted(orders...)
	defer t.mu.RUnlock()
	listed := t.listedRows()
	base := t.filterByRanges(t.among(listed, q.Only), &q)
	filters := t.requestFilters(&q)
	matching := intersect(base, filters, -1)
	order := t.requestOrder(by, matching, &q)
	at, isAround := t.ids.find(q.Around)
	if order.isStale() && (isAround || matching.GetCardinality() > maxSparseRows) {
		return nil
	}
	if isAround && matching.Contains(at) {
		place := 0
		if q.GroupBy == "" {
			place = order.rank(at, matching, q.Descending)
		} else {
			place = t.groupedRank(order, at, matching, q)
		}
		q.Offset = max(0, place-q.Limit/2)
	}
	page := &Page{
		Offset: q.Offset, Total: int(matching.GetCardinality()), Facets: t.facetCounts(listed, base, matching, filters, q.Filters),
		Revision: t.revision,
	}
	t.countFurtherKeys(page.Facets, q.Further, base, filters)
	if q.GroupBy == "" {
		page.Rows = t.pageRows(order, matching, q)
	} else {
		page.Rows, page.Groups = t.groupedPage(order, matching, q)
	}
	return page
}

// readLockSorted brings the given orders up to date and returns with the read lock held.
func (t *Table) readLockSorted(orders ...int) {
	t.invalidateDependentOrders(orders)
	stale := func() bool { return slices.ContainsFunc(orders, func(i int) bool { return t.orders[i].isStale() }) }
	for {
		t.mu.RLock()
		if !stale() {
			return
		}
		t.mu.RUnlock()
		t.mu.Lock()
		for _, i := range orders {
			if t.orders[i].isStale() {
				t.orders[i].refresh(t.live)
			}
		}
		t.mu.Unlock()
	}
}

// baseRows returns the rows of the given records, or all rows if only is nil.
func (t *Table) baseRows(only []record.ID) *roaring.Bitmap {
	if only == nil {
		return t.live
	}
	base := roaring.New()
	for _, id := range only {
		if at, ok := t.ids.find(id); ok {
			base.Add(at)
		}
	}
	return base
}

// filterBitmaps returns, for each facet, the rows that pass its filter, or nil if it has no filter.
func (t *Table) filterBitmaps(wanted map[string][]string) []*roaring.Bitmap {
	filters := make([]*roaring.Bitmap, len(t.facets))
	for name, keys := range wanted {
		if len(keys) == 0 {
			continue
		}
		i := t.facetIndex(name)
		kept := make([]*roaring.Bitmap, 0, len(keys))
		for _, key := range keys {
			kept = append(kept, t.rowsWith(i, key))
		}
		filters[i] = roaring.FastOr(kept...)
	}
	return filters
}

// rowsWith returns the rows that have a key in a facet. Callers must not modify the bitmap.
func (t *Table) rowsWith(facet int, key string) *roaring.Bitmap {
	column := &t.facets[facet]
	if _, known := column.find(key); !known && key == None && t.spec.Facets[facet].Set {
		return roaring.AndNot(t.live, column.rowsWithAny(func(string) bool { return true }))
	}
	return column.rowsWith(key)
}

// Matching returns the records that have at least one of the listed keys in every named facet, in no particular order. A facet without keys
// is ignored; any other must exist in the table.
func (t *Table) Matching(wanted map[string][]string) []record.ID {
	t.mu.RLock()
	defer t.mu.RUnlock()
	return t.idsOf(intersect(t.visibleRows(), t.filterBitmaps(wanted), -1))
}

// Select returns the records on all pages of a list, in no particular order. It fails like List.
func (t *Table) Select(q Request) (ids []record.ID, err error) {
	err = t.withSelected(q, func(rows *roaring.Bitmap) { ids = t.idsOf(rows) })
	return ids, err
}

// CountBy counts the records that Select would return by their keys in a facet, which the table must have.
func (t *Table) CountBy(q Request, facet string) (map[string]int, error) {
	counts, i := map[string]int{}, t.facetIndex(facet)
	return counts, t.withSelected(q, func(rows *roaring.Bitmap) {
		tallies := make([]int, len(t.facets[i].keys))
		t.countByBitmaps(i, rows, tallies)
		for code, key := range t.facets[i].keys {
			counts[key] = tallies[code]
		}
	})
}

// withSelected calls use with the rows that match a request, under the read lock.
func (t *Table) withSelected(q Request, use func(rows *roaring.Bitmap)) error {
	q.Order, q.Limit = OrderChanged, 1
	by, err := t.validateRequest("query.Select", &q)
	if err != nil {
		return err
	}
	t.readLockSorted(t.ordersNeeded(by, &q)[1:]...)
	defer t.mu.RUnlock()
	use(intersect(t.filterByRanges(t.among(t.listedRows(), q.Only), &q), t.requestFilters(&q), -1))
	return nil
}

// idsOf returns the record ids of a set of rows. The caller holds the lock.
func (t *Table) idsOf(matching *roaring.Bitmap) []record.ID {
	ids := make([]record.ID, 0, matching.GetCardinality())
	for rows := matching.Iterator(); rows.HasNext(); {
		ids = append(ids, t.ids.keys[rows.Next()])
	}
	return ids
}

// FindByTitle returns the records with the given title, ignoring case.
func (t *Table) FindByTitle(title string) []record.ID {
	t.mu.RLock()
	defer t.mu.RUnlock()
	var ids []record.ID
	for rows := t.visibleRows().Iterator(); rows.HasNext(); {
		if row := t.unpack(t.rows.get(rows.Next())); strings.EqualFold(row.Title, title) {
			ids = append(ids, row.ID)
		}
	}
	return ids
}

// intersect returns base narrowed by all filters except the one at index without. Pass -1 to apply them all.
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

// pageRows returns the matching rows from q.Offset on, at most q.Limit of them, in the given order.
func (t *Table) pageRows(o *sortIndex, matching *roaring.Bitmap, q Request) []Row {
	if matching.GetCardinality() <= maxSparseRows {
		return t.sparsePageRows(o, matching, q)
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
		if rows = append(rows, t.unpack(t.rows.get(at))); len(rows) == q.Limit {
			break
		}
	}
	return rows
}

// rank returns how many matching rows precede the given row.
func (s *sortIndex) rank(at uint32, matching *roaring.Bitmap, descending bool) (before int) {
	for i := range s.sorted {
		other := s.nth(i, descending)
		if other == at {
			break
		}
		if matching.Contains(other) {
			before++
		}
	}
	return before
}

// nth returns the row at position i of the order, counting from the end if descending is set.
func (s *sortIndex) nth(i int, descending bool) uint32 {
	if descending {
		return s.sorted[len(s.sorted)-1-i]
	}
	return s.sorted[i]
}

// maxSparseRows is the number of matching rows up to which sorting them is faster than scanning the whole order.
const maxSparseRows = 2000

// sparsePageRows is pageRows for few matching rows. It sorts them instead of scanning the whole order.
func (t *Table) sparsePageRows(o *sortIndex, matching *roaring.Bitmap, q Request) []Row {
	found := o.sortRows(matching.ToArray())
	if q.Descending {
		slices.Reverse(found)
	}
	found = found[min(q.Offset, len(found)):]
	rows := make([]Row, 0, q.Limit)
	for _, p := range found[:min(q.Limit, len(found))] {
		rows = append(rows, t.unpack(t.rows.get(p.at)))
	}
	return rows
}

// facetCounts returns, by facet name, how many rows have each key. listed holds the rows that the reader can list, base the rows before
// facet filters, filters each facet's filter, and matching the rows that pass them all. A facet's counts ignore its own filter, and a
// filter-only facet counts only its wanted keys.
func (t *Table) facetCounts(
	listed, base, matching *roaring.Bitmap, filters []*roaring.Bitmap, wanted map[string][]string,
) map[string][]Count {
	tallies := make([][]int, len(t.facets))
	needsScan := make([]bool, len(t.facets))
	for i := range t.facets {
		if t.spec.Facets[i].FilterOnly {
			continue
		}
		within := matching
		if filters[i] != nil {
			within = intersect(base, filters, i)
		}
		tallies[i] = make([]int, len(t.facets[i].keys))
		switch {
		case within == listed && t.view.hidesWholeTeamsOnly():
			t.countByBitmaps(i, t.live, tallies[i])
			t.subtractHidden(i, tallies[i])
		case within.GetCardinality() >= uint64(len(t.facets[i].keys))*rowsPerBitmap || within == t.live:
			t.countByBitmaps(i, within, tallies[i])
		case within == matching:
			needsScan[i] = true
		default:
			t.scanFacetCodes(within, func(facet int, code uint32) {
				if facet == i {
					tallies[i][code]++
				}
			})
		}
	}
	if slices.Contains(needsScan, true) {
		t.scanFacetCodes(matching, func(facet int, code uint32) {
			if needsScan[facet] {
				tallies[facet][code]++
			}
		})
	}
	counts := make(map[string][]Count, len(t.facets))
	for i, tally := range tallies {
		name := t.spec.Facets[i].Name
		if !t.spec.Facets[i].FilterOnly {
			counts[name] = sortedCounts(t.facets[i].keys, tally)
		} else if filters[i] != nil {
			counts[name] = t.countKeys(i, wanted[name], intersect(base, filters, i))
		}
	}
	return counts
}

// countKeys returns, for each given key of a facet, how many of the rows in within have it.
func (t *Table) countKeys(facet int, keys []string, within *roaring.Bitmap) []Count {
	counts := make([]Count, 0, len(keys))
	for _, key := range keys {
		counts = append(counts, Count{key, int(t.rowsWith(facet, key).AndCardinality(within))})
	}
	return counts
}

// countByBitmaps counts each key of a facet within a set of rows by intersecting bitmaps, and stores the counts in into by key code.
func (t *Table) countByBitmaps(facet int, within *roaring.Bitmap, into []int) {
	for code := range t.facets[facet].rows {
		if rows := &t.facets[facet].rows[code]; within == t.live {
			into[code] = rows.count()
		} else {
			into[code] = rows.countWithin(within)
		}
	}
}

// scanFacetCodes calls yield for every facet code of the given rows, row by row.
func (t *Table) scanFacetCodes(rows *roaring.Bitmap, yield func(facet int, code uint32)) {
	for it := rows.Iterator(); it.HasNext(); {
		eachCode(t.unpack(t.rows.get(it.Next())).facets, yield)
	}
}

// rowsPerBitmap is how many rows can be scanned in the time that one bitmap intersection takes.
const rowsPerBitmap = 16

// sortedCounts returns the non-zero counts, largest first and then by key.
func sortedCounts(keys []string, tally []int) []Count {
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
