package api

import (
	"slices"
	"time"

	"holdfast/backend/catalog"
	"holdfast/backend/figure"
	"holdfast/backend/finance"
	"holdfast/backend/outage"
	"holdfast/backend/record"
	"holdfast/backend/sla"
)

// factsFor gives those that are kept, or makes those that hang on the period and on many records.
func (k *reckoning) factsFor(q *figure.Question, kept *figure.Facts) *figure.Facts {
	switch q.Of {
	case figure.Up:
		return figure.FactsOf(k.uptimes(q)...)
	case figure.Spent:
		return figure.FactsOf(k.costs(q)...)
	case figure.Charged:
		return figure.FactsOf(k.charges(q, kept)...)
	}
	return kept
}

// uptimes says nothing of a service for the months before it was written down or first failed.
func (k *reckoning) uptimes(q *figure.Question) (facts []figure.Fact) {
	outages, parts := k.fillOutages(&StatusBoard{At: k.now}, q.From), q.Parts
	if parts == nil {
		parts = []figure.Part{{Period: q.Period}}
	}
	for _, service := range k.shelf.All(catalog.Service, nil) {
		own, since := outages[service.ID], service.Created.When().Time()
		for _, one := range own {
			since = slices.MinFunc([]time.Time{since, one.From}, time.Time.Compare)
		}
		if len(own) == 0 && !k.isLive(service.ID) || !since.Before(q.To) {
			continue
		}
		fact, hours := figure.FactOf(service), k.Config.Words().Calendar(service.Text(catalog.FieldHours))
		fact.Keys[figure.Service] = service.ID.String()
		since = finance.FirstOfMonth(sla.DateOf(since.In(k.reader.zone))).Midnight(k.reader.zone)
		k.recordedSince[service.ID] = since
		for _, part := range parts {
			from, to := slices.MaxFunc([]time.Time{part.From, since}, time.Time.Compare), slices.MinFunc([]time.Time{part.To, k.now}, time.Time.Compare)
			if a := outage.AvailabilityIn(hours, from, to, own); a.Agreed >= time.Millisecond {
				fact.Add(figure.Point{What: figure.Up, At: from.UnixMilli(), Value: (a.Agreed - a.Down).Milliseconds(), Weight: a.Agreed.Milliseconds()})
			}
		}
		facts = append(facts, fact)
	}
	return facts
}

func keyOfRecord(id record.ID) string {
	if id == (record.ID{}) {
		return ""
	}
	return id.String()
}

// entries gives the lines of the ledger whose day has begun within a period.
func (k *reckoning) entries(q *figure.Question) []finance.Entry {
	after := func(at time.Time) sla.Date { return sla.DateOf(at.Add(-time.Millisecond).In(k.reader.zone)).Add(1) }
	entries, notes := k.ledger(after(q.From), after(slices.MinFunc([]time.Time{q.To, k.now}, time.Time.Compare)), k.reader)
	if q == &k.q {
		k.report.Notes = notes
	}
	return entries
}

func (k *reckoning) costs(q *figure.Question) (facts []figure.Fact) {
	for _, e := range k.entries(q) {
		fact := figure.Fact{ID: e.Of.ID}
		fact.Keys[figure.Service], fact.Keys[figure.Category], fact.Keys[figure.Site] = keyOfRecord(e.Service), e.Source, e.Of.Space.Site()
		fact.Note(figure.Spent, e.Day.Midnight(k.reader.zone), e.Cost)
		facts = append(facts, fact)
	}
	return facts
}
