package contract

import "holdfast/backend/service/sla"

// NextTerm gives when the contract after one begins and ends: it follows at once, and runs for as long.
func NextTerm(terms Terms, start, today sla.Date) (from, until sla.Date) {
	if terms.End.IsZero() {
		return today, sla.Date{}
	}
	from = terms.End.Add(1)
	if terms.GoesOn() {
		return from, terms.Renewed().End
	}
	if start.IsZero() || !start.Before(from) {
		return from, sla.Date{}
	}
	const monthsOfYear = 12
	if months := (from.Year-start.Year)*monthsOfYear + int(from.Month) - int(start.Month); months > 0 && start.AddMonths(months) == from {
		return from, from.AddMonths(months).Add(-1)
	}
	return from, from.Add(start.DaysUntil(terms.End))
}
