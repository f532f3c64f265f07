package service

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/continuity/outage"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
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

// availabilityFacts returns the uptime of each service that is live or had an outage. It omits the months before the service was created
// or first failed, and stores in b.recordedSince when each service's data begins.
func (b *reportBuilder) availabilityFacts(q *metrics.Query) (facts []metrics.Fact) {
	services, from := b.Cache.Find(catalog.Service, nil), q.From
	if slices.ContainsFunc(services, func(service *record.State) bool { return service.Created.When().Time().After(from) }) {
		from = time.Time{} // a backdated outage before the period shows that the service existed during it
	}
	outages, parts := continuityservice.FillOutages(b.ReadContext, &continuityservice.StatusBoard{At: b.AsOf}, from), q.Buckets
	reachesPeriod := func(o outage.Outage) bool { return o.To.IsZero() || o.To.After(q.From) }
	if parts == nil {
		parts = []metrics.Bucket{{Period: q.Period}}
	}
	for _, service := range services {
		own, since := outages[service.ID], service.Created.When().Time()
		for _, downtime := range own {
			since = clock.Earlier(since, downtime.From)
		}
		if !slices.ContainsFunc(own, reachesPeriod) && !continuityservice.IsLive(b.ReadContext, service.ID) || !since.Before(q.To) {
			continue
		}
		fact, hours := metrics.NewFact(service), b.Config.Published().Calendar(service.Text(catalog.FieldHours))
		fact.Keys[metrics.Service] = service.ID.String()
		since = finance.FirstOfMonth(sla.DateOf(since.In(b.localizer.Location))).Midnight(b.localizer.Location)
		b.recordedSince[service.ID] = since
		for _, part := range parts {
			from, to := clock.Later(part.From, since), clock.Earlier(part.To, b.AsOf)
			if a := outage.ComputeAvailability(hours, from, to, own); a.Agreed >= time.Millisecond {
				fact.Add(availabilityPoint(q.Event, from, a))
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
