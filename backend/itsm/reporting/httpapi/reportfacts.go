package httpapi

import (
	"slices"
	"time"

	"holdfast/app/api"
	"holdfast/backend/itsm/catalog"
	continuityapi "holdfast/backend/itsm/continuity/httpapi"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/finance"
	financeapi "holdfast/backend/itsm/finance/httpapi"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
)

// factsFor returns the cached facts. Availability, cost and charges depend on the period and on many records, so their facts are
// computed.
func (k *reportBuilder) factsFor(q *metrics.Query, cached *metrics.Facts) *metrics.Facts {
	switch q.Event {
	case metrics.Uptime:
		return metrics.PackFacts(k.availabilityFacts(q)...)
	case metrics.Spent:
		return metrics.PackFacts(k.costFacts(q)...)
	case metrics.Charged:
		return metrics.PackFacts(k.chargeFacts(q, cached)...)
	}
	return cached
}

// availabilityFacts returns the uptime of each service. It omits the months before the service was created or first failed.
func (k *reportBuilder) availabilityFacts(q *metrics.Query) (facts []metrics.Fact) {
	outages, parts := continuityapi.FillOutages(k.ReadContext, &continuityapi.StatusBoard{At: k.AsOf}, q.From), q.Buckets
	if parts == nil {
		parts = []metrics.Bucket{{Period: q.Period}}
	}
	for _, service := range k.Cache.Find(catalog.Service, nil) {
		own, since := outages[service.ID], service.Created.When().Time()
		for _, downtime := range own {
			since = slices.MinFunc([]time.Time{since, downtime.From}, time.Time.Compare)
		}
		if len(own) == 0 && !continuityapi.IsLive(k.ReadContext, service.ID) || !since.Before(q.To) {
			continue
		}
		fact, hours := metrics.NewFact(service), k.Config.Published().Calendar(service.Text(catalog.FieldHours))
		fact.Keys[metrics.Service] = service.ID.String()
		since = finance.FirstOfMonth(sla.DateOf(since.In(k.localizer.Location))).Midnight(k.localizer.Location)
		k.recordedSince[service.ID] = since
		for _, part := range parts {
			from, to := slices.MaxFunc([]time.Time{part.From, since}, time.Time.Compare),
				slices.MinFunc([]time.Time{part.To, k.AsOf}, time.Time.Compare)
			if a := outage.ComputeAvailability(hours, from, to, own); a.Agreed >= time.Millisecond {
				fact.Add(metrics.Point{
					Event: metrics.Uptime, At: from.UnixMilli(), Value: (a.Agreed - a.Down).Milliseconds(), Weight: a.Agreed.Milliseconds(),
				})
			}
		}
		facts = append(facts, fact)
	}
	return facts
}

// ledgerEntries returns the ledger entries whose day begins within the query's period and not in the future.
func (k *reportBuilder) ledgerEntries(q *metrics.Query) []finance.Entry {
	after := func(at time.Time) sla.Date {
		return sla.DateOf(at.Add(-time.Millisecond).In(k.localizer.Location)).Add(1)
	}
	entries, notes := financeapi.Ledger(
		k.ReadContext, after(q.From), after(slices.MinFunc([]time.Time{q.To, k.AsOf}, time.Time.Compare)), k.localizer,
	)
	if q == &k.q {
		k.report.Notes = notes
	}
	return entries
}

// costFacts returns one fact for each ledger entry of the query's period, keyed by service, cost source and site.
func (k *reportBuilder) costFacts(q *metrics.Query) (facts []metrics.Fact) {
	for _, e := range k.ledgerEntries(q) {
		fact := metrics.Fact{ID: e.Record.ID}
		fact.Keys[metrics.Service], fact.Keys[metrics.Category], fact.Keys[metrics.Site] = api.IDOrEmpty(e.Service), e.Source,
			e.Record.Space.Site()
		fact.AddValue(metrics.Spent, e.Day.Midnight(k.localizer.Location), e.Cost)
		facts = append(facts, fact)
	}
	return facts
}
