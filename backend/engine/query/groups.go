package query

import (
	"slices"
	"strings"

	"github.com/RoaringBitmap/roaring/v2"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/limit"
)

// Group is some of the records that were asked for: those with one key, or those of one span of time.
type Group struct {
	Key   string
	Count int
	Rows  []Row // the first ones
}

// Keys gives the keys that rows have in a facet, in no order.
func (t *Table) Keys(facet string) []string {
	i := t.facet(facet)
	if i < 0 {
		return nil
	}
	t.mu.RLock()
	defer t.mu.RUnlock()
	var keys []string
	for code, key := range t.facets[i].keys {
		if t.inUse(i, code) {
			keys = append(keys, key)
		}
	}
	return keys
}

func (t *Table) inUse(facet, code int) bool { return t.facets[facet].bitmaps[code].Intersects(t.live) }

// Board gives for each key of a facet how many records have it and the first of them, q.Limit at most.
func (t *Table) Board(q Request, facet string, keys []string) ([]Group, error) {
	const op = "query.Board"
	by, err := t.check(op, &q)
	if err != nil {
		return nil, err
	}
	if t.facet(facet) < 0 {
		return nil, fault.Newf(fault.Invalid, op, "This board cannot have columns by %q.", facet)
	}
	t.lockFresh(t.used(by, &q)...)
	defer t.mu.RUnlock()
	matching := intersect(t.narrowed(t.base(q.Only), q.Ranges), t.filters(q.Filters), -1)
	groups := make([]Group, 0, len(keys))
	for _, key := range keys {
		having := t.having(facet, key, matching)
		groups = append(groups, Group{Key: key, Count: int(having.GetCardinality()), Rows: t.page(&t.orders[by], having, q)})
	}
	return groups, nil
}

func (t *Table) having(facet, key string, matching *roaring.Bitmap) *roaring.Bitmap {
	column := &t.facets[t.facet(facet)]
	code, known := column.codes[key]
	if !known {
		return roaring.New()
	}
	return roaring.And(matching, column.bitmaps[code])
}

// Days cuts the records by a date: each span lasts from one bound to the next. It gives how many lie in each, and the first ones, q.Limit at most, in the order
// of the date.
func (t *Table) Days(q Request, date string, bounds []clock.Stamp) ([]Group, error) {
	const op = "query.Days"
	q.Order, q.Descending = date, false
	by, err := t.check(op, &q)
	if err != nil {
		return nil, err
	}
	if t.spec.Orders[by].Date == nil {
		return nil, fault.Newf(fault.Invalid, op, "%q is no date.", date)
	}
	t.lockFresh(t.used(by, &q)...)
	defer t.mu.RUnlock()
	matching := intersect(t.narrowed(t.base(q.Only), q.Ranges), t.filters(q.Filters), -1)
	order := &t.orders[by]
	days := make([]Group, 0, len(bounds))
	for i := range len(bounds) - 1 {
		first, end := order.places(Range{bounds[i], bounds[i+1]})
		var day Group
		for _, at := range order.sorted[first:end] {
			if !matching.Contains(at) {
				continue
			}
			if day.Count++; len(day.Rows) < q.Limit {
				day.Rows = append(day.Rows, t.row(*t.rows.at(at)))
			}
		}
		days = append(days, day)
	}
	return days, nil
}

// check gives the order that a request names, and refuses what the table cannot answer.
func (t *Table) check(op string, q *Request) (by int, err error) {
	if q.Limit < 1 || q.Limit > limit.PageRowsMax || q.Offset < 0 {
		return 0, fault.Newf(fault.Invalid, op, "A page holds between 1 and %d rows.", limit.PageRowsMax)
	}
	if by = t.order(q.Order); by < 0 {
		return 0, fault.Newf(fault.Invalid, op, "This list cannot be sorted by %q. It can be by %s.", q.Order, strings.Join(t.Orders(), ", "))
	}
	for name := range q.Filters {
		if t.facet(name) < 0 {
			return 0, fault.Newf(fault.Invalid, op, "This list cannot be filtered by %q.", name)
		}
	}
	for name := range q.Ranges {
		if i := t.order(name); i < 0 || t.spec.Orders[i].Date == nil {
			return 0, fault.Newf(fault.Invalid, op, "This list has no date called %q.", name)
		}
	}
	if q.GroupBy != "" && t.facet(q.GroupBy) < 0 {
		return 0, fault.Newf(fault.Invalid, op, "This list cannot be grouped by %q.", q.GroupBy)
	}
	return by, nil
}

func (t *Table) order(name string) int {
	return slices.IndexFunc(t.spec.Orders, func(o Order) bool { return o.Name == name })
}

// used gives the orders that answering a request reads.
func (t *Table) used(by int, q *Request) []int {
	orders := []int{by}
	for name := range q.Ranges {
		orders = append(orders, t.order(name))
	}
	return orders
}

// grouped gives a page of rows that stand group after group, in the order of q.Groups, and how many each group has. Rows with another key come in none of them.
func (t *Table) grouped(o *order, matching *roaring.Bitmap, q Request) ([]Row, []Group) {
	var rows []Row
	groups := make([]Group, 0, len(q.Groups))
	before, left := 0, q.Limit
	for _, key := range q.Groups {
		having := t.having(q.GroupBy, key, matching)
		count := int(having.GetCardinality())
		if count == 0 {
			continue
		}
		if start := max(0, q.Offset-before); left > 0 && start < count {
			part := q
			part.Offset, part.Limit = start, left
			found := t.page(o, having, part)
			rows, left = append(rows, found...), left-len(found)
		}
		before += count
		groups = append(groups, Group{Key: key, Count: count})
	}
	return rows, groups
}

// placeIn gives how many rows of a grouped list stand before one of them.
func (t *Table) placeIn(o *order, at uint32, matching *roaring.Bitmap, q Request) (before int) {
	for _, key := range q.Groups {
		having := t.having(q.GroupBy, key, matching)
		if having.Contains(at) {
			return before + o.rank(at, having, q.Descending)
		}
		before += int(having.GetCardinality())
	}
	return 0
}
