package service

import (
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// chargeFacts returns one fact for each part of a service's monthly cost that a customer pays, or that is not charged.
func (b *reportBuilder) chargeFacts(q *metrics.Query, cached *metrics.Facts) (facts []metrics.Fact) {
	books, period := b.openBooks(q)
	for _, charge := range books.Chargeback(cached).Charges(period) {
		fact := metrics.Fact{ID: charge.Record}
		fact.Keys[metrics.Service], fact.Keys[metrics.Requester] = site.IDOrEmpty(charge.Service), site.IDOrEmpty(charge.Customer)
		point := b.ledgerPoint(metrics.Charged, charge.Day, charge.Corrects)
		point.Value = charge.Cents
		fact.Add(point)
		facts = append(facts, fact)
	}
	return facts
}
