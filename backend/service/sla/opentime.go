package sla

import (
	"sort"
	"time"
)

// tableLength is the period that one openTimeTable covers.
const tableLength = 128 * 24 * time.Hour

// openTimeTable holds a calendar's open spans in one period, with running totals. Without it, the clock of a ticket that has been open
// for years would visit every day each time that it is read.
type openTimeTable struct {
	spans  []Span
	totals []time.Duration // totals[i] is the length of spans[:i]
}

// OpenBetween returns the open time in [from, to), or zero if to is not after from. It counts at most horizonYears.
func (c *Calendar) OpenBetween(from, to time.Time) time.Duration {
	if !from.Before(to) {
		return 0
	}
	to = minTime(to, from.AddDate(horizonYears, 0, 0))
	if c == nil {
		return to.Sub(from)
	}
	var total time.Duration
	for start := from.Truncate(tableLength); start.Before(to); start = start.Add(tableLength) {
		table := c.tableFrom(start)
		total += table.openBefore(to) - table.openBefore(from)
	}
	return total
}

// tableFrom returns the table of the period that begins at start, a multiple of tableLength, and caches it.
func (c *Calendar) tableFrom(start time.Time) *openTimeTable {
	if known, found := c.tables.Load(start.Unix()); found {
		return known.(*openTimeTable)
	}
	table := &openTimeTable{spans: c.SpansBetween(start, start.Add(tableLength)), totals: []time.Duration{0}}
	for i, span := range table.spans {
		table.totals = append(table.totals, table.totals[i]+span.length())
	}
	c.tables.Store(start.Unix(), table)
	return table
}

// openBefore returns how much of the period's open time lies before an instant, which may be outside the period.
func (t *openTimeTable) openBefore(at time.Time) time.Duration {
	ended := sort.Search(len(t.spans), func(i int) bool { return t.spans[i].To.After(at) })
	if ended < len(t.spans) && t.spans[ended].From.Before(at) {
		return t.totals[ended] + at.Sub(t.spans[ended].From)
	}
	return t.totals[ended]
}
