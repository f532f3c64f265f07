package service

import (
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/continuity/outage"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/service/metrics"
)

// factsFor returns the data points over which a query runs. For availability, cost and charges it computes them, since they depend on
// the period and on many records; for any other metric it returns the cached ones.
func (b *reportBuilder) factsFor(q *metrics.Query) *metrics.Facts {
	switch q.Event {
	case metrics.Uptime, metrics.Downtime, metrics.OperatingTime:
		return metrics.PackFacts(b.availabilityFacts(q)...)
	case metrics.Spent:
		return metrics.PackFacts(b.costFacts(q)...)
	case metrics.Charged:
		return metrics.PackFacts(b.chargeFacts(q, b.cached)...)
	}
	return b.cached
}

// availabilityFacts returns the uptime of each service that is live or had an outage, and stores in b.recordedSince when each service's
// data begins.
func (b *reportBuilder) availabilityFacts(q *metrics.Query) (facts []metrics.Fact) {
	services, parts := b.Cache.Find(catalog.Service, nil), q.Buckets
	histories := continuityservice.HistoriesOf(b.ReadContext, services, q.From, b.localizer.Location)
	if parts == nil {
		parts = []metrics.Bucket{{Period: q.Period}}
	}
	for _, service := range services {
		history, isMeasured := histories[service.ID]
		if !isMeasured || !history.Since.Before(q.To) {
			continue
		}
		fact := metrics.NewFact(service)
		fact.Keys[metrics.Service], b.recordedSince[service.ID] = service.ID.String(), history.Since
		for _, part := range parts {
			if a := history.Availability(part.From, clock.Earlier(part.To, b.AsOf)); a.Agreed >= time.Millisecond {
				fact.Add(availabilityPoint(q.Event, clock.Later(part.From, history.Since), a))
			}
		}
		facts = append(facts, fact)
	}
	return facts
}

// availabilityPoint returns what a service's availability from an instant on contributes to a metric.
func availabilityPoint(event metrics.Event, from time.Time, a outage.Availability) metrics.Point {
	p := metrics.Point{Event: event, At: from.UnixMilli(), Value: (a.Agreed - a.Down).Milliseconds(), Weight: int64(a.Failures)}
	switch event {
	case metrics.Uptime:
		p.Weight = a.Agreed.Milliseconds()
	case metrics.Downtime:
		p.Value = a.Down.Milliseconds()
	}
	return p
}
