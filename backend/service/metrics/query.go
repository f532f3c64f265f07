package metrics

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/engine/record"
)

// Filter selects the data whose value in a dimension is one of Keys.
type Filter struct {
	Dimension Dimension
	Keys      []string
}

// Query describes how to compute a metric: over which period, with which filters and with which grouping.
type Query struct {
	*Metric
	Period
	Now       time.Time // later events have not happened yet
	By        *Dimension
	Buckets   []Bucket // groups by time; used instead of By
	Where     []Filter
	Statistic string // for durations: Mean or P90; the default is the median
	// Customers maps each requester to their customer. It is only needed to group or filter by customer.
	Customers map[string]string
}

// Row is the result for one group.
type Row struct {
	Key string
	Result
}

// OldestAgeBand is the row key of tickets that are more than 90 days old.
const OldestAgeBand = "over 90"

var ageBands = []string{"0-7", "8-30", "31-90", OldestAgeBand}

// scanner iterates over the points that match a query.
type scanner struct {
	*Query
	facts         *Facts
	from, to      int64
	bucketEnds    []int64  // the end of each time bucket
	ageBandStarts [3]int64 // the earliest creation time in each of the first three age bands
	// Fact filters are applied first, so that only the points of matching facts are decoded.
	factFilters, pointFilters []Filter
}

// newScanner prepares a scan of the facts for the query: its filters, time buckets and age bands. The scan ends at Now, except for a
// forecast, which starts there.
func (q *Query) newScanner(facts *Facts) *scanner {
	w := &scanner{Query: q, facts: facts, from: q.From.UnixMilli(), to: min(q.To.UnixMilli(), q.Now.UnixMilli()+1)}
	if q.IsForecast() {
		w.from, w.to = q.Now.UnixMilli()+1, q.To.UnixMilli()
	}
	for _, filter := range q.Where {
		if filter.Dimension <= Customer {
			w.factFilters = append(w.factFilters, filter)
		} else {
			w.pointFilters = append(w.pointFilters, filter)
		}
	}
	for _, bucket := range q.Buckets {
		w.bucketEnds = append(w.bucketEnds, min(bucket.To.UnixMilli(), w.to))
	}
	for i, days := range []int{7, 30, 90} {
		w.ageBandStarts[i] = startOfInterval(time.UnixMilli(w.to-1).In(q.To.Location()), "day").AddDate(0, 0, -days).UnixMilli()
	}
	return w
}

// key returns the value of a fact or point in a dimension.
func (s *scanner) key(d Dimension, f *Packed, p *Point) string {
	switch d {
	case Customer:
		return cmp.Or(s.Customers[s.facts.Key(f, Requester)], None)
	case Clock:
		return p.Label
	case Rating:
		return strconv.FormatInt(p.Value, 10)
	case Age:
		return ageBands[BoolValue(p.Weight < s.ageBandStarts[0])+BoolValue(p.Weight < s.ageBandStarts[1])+
			BoolValue(p.Weight < s.ageBandStarts[2])]
	}
	return cmp.Or(s.facts.Key(f, d), None)
}

// each calls take for every matching point: once with "" if it counts towards the total, and once with the key of each row in which it
// counts.
func (s *scanner) each(take func(row string, f *Packed, p *Point)) {
	var p Point // reused, because whatever is passed to take escapes to the heap
	for i := range s.facts.Packed {
		f := &s.facts.Packed[i]
		if f.Tells&(1<<s.Event) == 0 || f.Last < min(s.from, s.to) || f.First >= s.to || !s.matches(s.factFilters, f, nil) {
			continue
		}
		for p = range s.facts.Points(f, s.Event) {
			if s.Event == AreaEvent && p.Label != s.Name {
				continue
			}
			if p.At < s.to && (p.At >= s.from || p.Event == Open) && s.matches(s.pointFilters, f, &p) {
				s.assignToRows(f, &p, take)
			}
		}
	}
}

// matches reports whether a fact and its point pass all filters. p may be nil for filters on the fact alone.
func (s *scanner) matches(filters []Filter, f *Packed, p *Point) bool {
	for _, filter := range filters {
		if !slices.Contains(filter.Keys, s.key(filter.Dimension, f, p)) {
			return false
		}
	}
	return true
}

// assignToRows calls take with the key of each row in which a point counts, and with "" for the total. An open ticket counts in every time
// bucket at whose end it was open.
func (s *scanner) assignToRows(f *Packed, p *Point, take func(string, *Packed, *Point)) {
	if p.Event != Open || p.Value >= s.to {
		if take("", f, p); s.By != nil {
			take(s.key(*s.By, f, p), f, p)
		}
	}
	bucket, _ := slices.BinarySearch(s.bucketEnds, p.At+1)
	if p.Event != Open && bucket < len(s.bucketEnds) {
		take(s.Buckets[bucket].Key, f, p)
	}
	for ; p.Event == Open && bucket < len(s.bucketEnds) && s.bucketEnds[bucket] <= p.Value; bucket++ {
		take(s.Buckets[bucket].Key, f, p)
	}
}

// fixedRowKeys returns, in order, the rows that are shown even when empty. It returns nil if the rows depend on the data.
func (q *Query) fixedRowKeys() (keys []string) {
	for _, bucket := range q.Buckets {
		keys = append(keys, bucket.Key)
	}
	switch {
	case q.By != nil && *q.By == Age:
		return ageBands
	case q.By != nil && *q.By == Rating:
		return strings.Fields(map[Event]string{Rated: "1 2 3 4 5", Recommended: "0 1 2 3 4 5 6 7 8 9 10"}[q.Event])
	}
	return keys
}

// RowUnit returns the unit of the rows. Rows that are grouped by rating count responses.
func (q *Query) RowUnit() string {
	if q.By != nil && *q.By == Rating {
		return Count
	}
	return q.Unit
}

// IsRanked reports whether the rows are sorted by value.
func (q *Query) IsRanked() bool {
	return q.fixedRowKeys() == nil && q.By != nil && !slices.Contains([]Dimension{Priority, Impact, Urgency}, *q.By)
}

// Run computes the total and the rows. Ranked rows start with the worst value, or the largest if neither direction is better. Other
// rows are in their natural order.
func (q *Query) Run(facts *Facts) (Result, []Row) {
	total, aggregates, keepValues := &aggregate{}, map[string]*aggregate{}, q.IsDuration() || q.Event == Rated || q.Event == Recommended
	q.newScanner(facts).each(func(row string, _ *Packed, p *Point) {
		into := total
		if row != "" {
			if into = aggregates[row]; into == nil {
				into = &aggregate{}
				aggregates[row] = into
			}
		}
		into.add(p, keepValues)
	})
	keys := q.fixedRowKeys()
	if keys == nil {
		keys = slices.Sorted(maps.Keys(aggregates))
	}
	rows := make([]Row, len(keys))
	for i, key := range keys {
		rows[i] = Row{key, cmp.Or(aggregates[key], &aggregate{}).result(q, q.RowUnit())}
	}
	if q.IsRanked() {
		slices.SortStableFunc(rows, func(a, b Row) int {
			if a.Value == nil || b.Value == nil {
				return b.Count - a.Count
			}
			return cmp.Or(q.Better, LowerIsBetter) * cmp.Compare(*a.Value, *b.Value)
		})
	}
	return total.result(q, q.Unit), rows
}

// Detail is a data point that contributes to a result, with the id of its record.
type Detail struct {
	ID record.ID
	Point
}

// Details returns the points behind a row, or behind the total if row is "". The worst come first, then the newest. Open tickets and
// forecasts are in chronological order.
func (q *Query) Details(facts *Facts, row string) (details []Detail) {
	q.newScanner(facts).each(func(in string, f *Packed, p *Point) {
		if in == row {
			details = append(details, Detail{f.ID, *p})
		}
	})
	slices.SortFunc(details, func(a, b Detail) int {
		if q.Event == Open || q.IsForecast() {
			return cmp.Or(cmp.Compare(a.At, b.At), bytes.Compare(a.ID[:], b.ID[:]))
		}
		return cmp.Or(
			cmp.Or(q.Better, LowerIsBetter)*cmp.Compare(a.Value-a.Weight, b.Value-b.Weight), cmp.Compare(b.At, a.At),
			bytes.Compare(a.ID[:], b.ID[:]),
		)
	})
	return details
}

// EarliestEvent returns the time of the first point of an event, or fallback if that is earlier.
func EarliestEvent(facts *Facts, of Event, fallback time.Time) time.Time {
	first := fallback.UnixMilli()
	for i := range facts.Packed {
		if f := &facts.Packed[i]; f.First < first {
			for p := range facts.Points(f, of) {
				first = min(first, p.At)
			}
		}
	}
	return time.UnixMilli(first).In(fallback.Location())
}

// Keys returns all values that occur in a dimension, in any period and regardless of the query's filters. For Age and Rating, it returns
// all possible values. It returns none for Customer, because customers are records.
func (q *Query) Keys(facts *Facts, d Dimension) []string {
	seen := map[string]bool{}
	for i := range facts.Packed {
		switch f := &facts.Packed[i]; {
		case d < Customer:
			seen[facts.Key(f, d)] = true
		case d == Clock:
			for p := range facts.Points(f, SLAOutcome) {
				seen[p.Label] = true
			}
		}
	}
	delete(seen, "")
	return slices.AppendSeq(slices.Clone((&Query{Metric: q.Metric, By: &d}).fixedRowKeys()), maps.Keys(seen))
}
