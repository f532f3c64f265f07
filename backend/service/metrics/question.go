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

// Filter keeps what has one of some keys in a dimension.
type Filter struct {
	Dimension Dimension
	Keys      []string
}

// Question asks for a figure.
type Question struct {
	*Figure
	Period
	Now       time.Time // nothing after it has happened
	By        *Dimension
	Parts     []Part // in place of By
	Where     []Filter
	Statistic string // of times: Mean, Ninety; otherwise the median
	// Customers gives each caller's; it is needed only to group or filter by them.
	Customers map[string]string
}

// Row is the figure of those with one key.
type Row struct {
	Key string
	Result
}

var ages = []string{"0-7", "8-30", "31-90", "over 90"}

// walk goes through the points that a question is about.
type walk struct {
	*Question
	facts    *Facts
	from, to int64
	ends     []int64  // of the parts
	since    [3]int64 // when the oldest of each age were made
	// Points are unpacked only where their fact is wanted.
	ofFacts, ofPoints []Filter
}

func (q *Question) walk(facts *Facts) *walk {
	w := &walk{Question: q, facts: facts, from: q.From.UnixMilli(), to: min(q.To.UnixMilli(), q.Now.UnixMilli()+1)}
	if q.Ahead() {
		w.from, w.to = q.Now.UnixMilli()+1, q.To.UnixMilli()
	}
	for _, filter := range q.Where {
		if filter.Dimension <= Customer {
			w.ofFacts = append(w.ofFacts, filter)
		} else {
			w.ofPoints = append(w.ofPoints, filter)
		}
	}
	for _, part := range q.Parts {
		w.ends = append(w.ends, min(part.To.UnixMilli(), w.to))
	}
	for i, days := range []int{7, 30, 90} {
		w.since[i] = floor(time.UnixMilli(w.to-1).In(q.To.Location()), "day").AddDate(0, 0, -days).UnixMilli()
	}
	return w
}

func (w *walk) key(d Dimension, f *Packed, p *Point) string {
	switch d {
	case Customer:
		return cmp.Or(w.Customers[w.facts.Key(f, Caller)], None)
	case Clock:
		return p.Clock
	case Mark:
		return strconv.FormatInt(p.Value, 10)
	case Age:
		return ages[Whether(p.Weight < w.since[0])+Whether(p.Weight < w.since[1])+Whether(p.Weight < w.since[2])]
	}
	return cmp.Or(w.facts.Key(f, d), None)
}

// each hands over every point with the key of each row that it counts in, and with "" where it counts in the total.
func (w *walk) each(take func(row string, f *Packed, p *Point)) {
	var p Point // one for all: what take is handed cannot stay on the stack
	for i := range w.facts.Packed {
		f := &w.facts.Packed[i]
		if f.Tells&(1<<w.Of) == 0 || f.Last < min(w.from, w.to) || f.First >= w.to || !w.wanted(w.ofFacts, f, nil) {
			continue
		}
		for p = range w.facts.Points(f, w.Of) {
			if w.Of == AreaEvent && p.Clock != w.Name {
				continue
			}
			if p.At < w.to && (p.At >= w.from || p.What == Open) && w.wanted(w.ofPoints, f, &p) {
				w.place(f, &p, take)
			}
		}
	}
}

func (w *walk) wanted(filters []Filter, f *Packed, p *Point) bool {
	for _, filter := range filters {
		if !slices.Contains(filter.Keys, w.key(filter.Dimension, f, p)) {
			return false
		}
	}
	return true
}

func (w *walk) place(f *Packed, p *Point, take func(string, *Packed, *Point)) {
	if p.What != Open || p.Value >= w.to {
		if take("", f, p); w.By != nil {
			take(w.key(*w.By, f, p), f, p)
		}
	}
	part, _ := slices.BinarySearch(w.ends, p.At+1)
	if p.What != Open && part < len(w.ends) {
		take(w.Parts[part].Key, f, p)
	}
	for ; p.What == Open && part < len(w.ends) && w.ends[part] <= p.Value; part++ {
		take(w.Parts[part].Key, f, p)
	}
}

// scale gives the rows that are there even when empty, in their order; nil where the facts say which there are.
func (q *Question) scale() (keys []string) {
	for _, part := range q.Parts {
		keys = append(keys, part.Key)
	}
	switch {
	case q.By != nil && *q.By == Age:
		return ages
	case q.By != nil && *q.By == Mark:
		return strings.Fields(map[Happening]string{Rated: "1 2 3 4 5", Recommended: "0 1 2 3 4 5 6 7 8 9 10"}[q.Of])
	}
	return keys
}

// RowUnit gives the unit of the rows: by mark they count the answers.
func (q *Question) RowUnit() string {
	if q.By != nil && *q.By == Mark {
		return Count
	}
	return q.Unit
}

// Ranked reports whether the rows stand in the order of their values.
func (q *Question) Ranked() bool {
	return q.scale() == nil && q.By != nil && !slices.Contains([]Dimension{Priority, Impact, Urgency}, *q.By)
}

// Answer gives the figure and its rows: in the order of their scale, or the largest first, and of shares the worst.
func (q *Question) Answer(facts *Facts) (Result, []Row) {
	total, tallies, keeps := &tally{}, map[string]*tally{}, q.Timed() || q.Of == Rated || q.Of == Recommended
	q.walk(facts).each(func(row string, _ *Packed, p *Point) {
		into := total
		if row != "" {
			if into = tallies[row]; into == nil {
				into = &tally{}
				tallies[row] = into
			}
		}
		into.add(p, keeps)
	})
	keys := q.scale()
	if keys == nil {
		keys = slices.Sorted(maps.Keys(tallies))
	}
	rows := make([]Row, len(keys))
	for i, key := range keys {
		rows[i] = Row{key, cmp.Or(tallies[key], &tally{}).result(q, q.RowUnit())}
	}
	if q.Ranked() {
		slices.SortStableFunc(rows, func(a, b Row) int {
			if a.Value == nil || b.Value == nil {
				return b.Count - a.Count
			}
			return cmp.Or(q.Better, Less) * cmp.Compare(*a.Value, *b.Value)
		})
	}
	return total.result(q, q.Unit), rows
}

// Trace is one point behind a figure.
type Trace struct {
	ID record.ID
	Point
}

// Traces gives what is behind a row, or behind the total for "": the worst first, then the newest.
func (q *Question) Traces(facts *Facts, row string) (traces []Trace) {
	q.walk(facts).each(func(in string, f *Packed, p *Point) {
		if in == row {
			traces = append(traces, Trace{f.ID, *p})
		}
	})
	slices.SortFunc(traces, func(a, b Trace) int {
		if q.Of == Open || q.Ahead() {
			return cmp.Or(cmp.Compare(a.At, b.At), bytes.Compare(a.ID[:], b.ID[:]))
		}
		return cmp.Or(cmp.Or(q.Better, Less)*cmp.Compare(a.Value-a.Weight, b.Value-b.Weight), cmp.Compare(b.At, a.At), bytes.Compare(a.ID[:], b.ID[:]))
	})
	return traces
}

// Beginning gives the instant of the first point; the fallback where none is before it.
func Beginning(facts *Facts, of Happening, fallback time.Time) time.Time {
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

// Keys gives all that facts have in a dimension, at any time; none of customers, which are records.
func (q *Question) Keys(facts *Facts, d Dimension) []string {
	seen := map[string]bool{}
	for i := range facts.Packed {
		switch f := &facts.Packed[i]; {
		case d < Customer:
			seen[facts.Key(f, d)] = true
		case d == Clock:
			for p := range facts.Points(f, Promised) {
				seen[p.Clock] = true
			}
		}
	}
	delete(seen, "")
	return slices.AppendSeq(slices.Clone((&Question{Figure: q.Figure, By: &d}).scale()), maps.Keys(seen))
}
