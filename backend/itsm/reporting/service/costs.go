package service

import (
	"fmt"
	"iter"
	"slices"
	"sync"
	"time"
	"weak"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/finance"
	financeservice "holdfast/backend/itsm/finance/service"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// costSourceLabels names the categories of the cost metric.
var costSourceLabels = financeservice.CategoryLabels

// openBooks returns the books, and the days that begin within the query's period and not in the future. If q is the report's main query
// (b.q), it also replaces the report's notes with those about costs that were left out.
func (b *reportBuilder) openBooks(q *metrics.Query) (*financeservice.Books, finance.Period) {
	after := func(at time.Time) sla.Date {
		return sla.DateOf(at.Add(-time.Millisecond).In(b.localizer.Location)).Add(1)
	}
	books := financeservice.OpenBooks(b.ReadContext, b.localizer.Location)
	period := finance.Period{From: after(q.From), To: after(clock.Earlier(q.To, b.AsOf))}
	if q == &b.q {
		b.report.Notes = books.Notes(period, b.localizer)
	}
	return books, period
}

// costFacts returns the ledger's entries of the query's period, as facts that are keyed by service, category and site.
func (b *reportBuilder) costFacts(q *metrics.Query) []metrics.Fact {
	books, period := b.openBooks(q)
	cache := site.SiteCache[costFactCache](b.Services)
	options := fmt.Sprint(period, b.Sites, b.localizer.Location, b.ledgerPoint(metrics.Spent, period.To, finance.MonthOf(period.To)).Label)
	var parts [][]metrics.Fact
	for _, subledger := range books.Subledgers {
		part := books.Ledger
		part.Subledgers = []*finance.Subledger{subledger}
		key := costFactKey{weak.Make(subledger), options}
		parts = append(parts, cache.get(key, func() []metrics.Fact { return b.entryFacts(part.Entries(period)) }))
	}
	return slices.Concat(parts...)
}

// costFactCache keeps the facts of the most recent large subledgers and periods. Converting a year's depreciation of thousands of assets
// takes longer than the rest of the report.
type costFactCache struct {
	mu     sync.Mutex
	recent []cachedCostFacts // the newest first
}

// costFactKey identifies a subledger, which never changes and belongs to one audience, and the period, sites, zone and wording.
type costFactKey struct {
	subledger weak.Pointer[finance.Subledger]
	options   string
}

type cachedCostFacts struct {
	key   costFactKey
	facts []metrics.Fact
}

const (
	minCachedCostFacts = 2000
	maxCostFactSets    = 6
)

// get returns the facts under a key, computing them if they are not cached. The caller must not modify them.
func (c *costFactCache) get(key costFactKey, compute func() []metrics.Fact) []metrics.Fact {
	c.mu.Lock()
	defer c.mu.Unlock()
	found := cachedCostFacts{key: key}
	if at := slices.IndexFunc(c.recent, func(known cachedCostFacts) bool { return known.key == key }); at >= 0 {
		found = c.recent[at]
		c.recent = slices.Delete(c.recent, at, at+1)
	} else {
		found.facts = compute()
	}
	if len(found.facts) >= minCachedCostFacts {
		c.recent = slices.Insert(c.recent[:min(len(c.recent), maxCostFactSets-1)], 0, found)
	}
	return found.facts
}

// entryFacts converts entries to one fact for each item.
func (b *reportBuilder) entryFacts(entries iter.Seq[finance.Entry]) []metrics.Fact {
	// Facts are large, so they and their points are counted first and allocated once.
	var owners, sizes []int32
	positions := map[*finance.Item]int32{}
	for e := range entries {
		if e.Cost == 0 {
			continue
		}
		at, known := positions[e.Item]
		if !known {
			at = int32(len(sizes))
			positions[e.Item], sizes = at, append(sizes, 0)
		}
		owners = append(owners, at)
		sizes[at]++
	}
	facts, points, services := make([]metrics.Fact, len(sizes)), make([]metrics.Point, len(owners)), map[record.ID]string{}
	for item, at := range positions {
		if services[item.Service] == "" {
			services[item.Service] = site.IDOrEmpty(item.Service)
		}
		f := &facts[at]
		f.ID, f.Points, points = item.Record, points[:0:sizes[at]], points[sizes[at]:]
		f.Keys[metrics.Service], f.Keys[metrics.Category], f.Keys[metrics.Site] = services[item.Service], item.Category, item.Site
	}
	var previous finance.Entry
	var point metrics.Point
	for e := range entries {
		if e.Cost == 0 {
			continue
		}
		if e.Month != previous.Month || e.Day != previous.Day || e.Corrects != previous.Corrects {
			point, previous = b.ledgerPoint(metrics.Spent, e.Date(), e.Corrects), e
		}
		point.Value = e.Cost
		facts[owners[0]].Add(point)
		owners = owners[1:]
	}
	return facts
}

// ledgerPoint returns a point without a value at the start of a day. If it corrects a month, its label says so.
func (b *reportBuilder) ledgerPoint(event metrics.Event, day sla.Date, corrects finance.Month) metrics.Point {
	point := metrics.Point{Event: event, At: day.Midnight(b.localizer.Location).UnixMilli()}
	if corrects != 0 {
		label := i18n.T("finance.adjustmentFor", "Adjustment for {{.month}}", "month", financeservice.MonthLabel(corrects))
		point.Label = b.localizer.Text(label)
	}
	return point
}
