package exchange

import (
	"cmp"
	"math"
	"regexp"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/contract/licence"
)

var (
	perSeat = regexp.MustCompile(`unit|seat|peruser|perlicen|perdevice`)
	// pricePeriods match joined headings, and the first match counts.
	pricePeriods = []struct {
		heading *regexp.Regexp
		period  contract.Period
	}{
		{regexp.MustCompile(`month|^mrr`), contract.PerMonth},
		{regexp.MustCompile(`quarter`), contract.PerQuarter},
		{regexp.MustCompile(`annu|year|jahr|anual|^acv|^arr(usd|eur|$)`), contract.PerYear},
		{regexp.MustCompile(`total|value|contractamount|award|^tcv`), contract.Once},
	}
)

// periodSuffix matches the end of a price such as "48,000/year", or "40 monthly". Its groups follow the order of pricePeriods.
var periodSuffix = regexp.MustCompile(
	`(?i) ?(?:(?:/ ?|\b(?:per|pro) )(?:(month|mo|monat)|(quarter|qtr|quartal)|(year|yr|annum|jahr))|(monthly)|(quarterly)|(annually|yearly))$`,
)

// periodOfPrice returns the period that a price names after its amount, or "".
func periodOfPrice(cell string) contract.Period {
	for i, word := range periodSuffix.FindStringSubmatch(cell) {
		if i > 0 && word != "" {
			return pricePeriods[(i-1)%3].period
		}
	}
	return ""
}

// priceByAnnualCost imports the annual cost of contracts as their price if they have no other, because it is derived from the price.
func (t *Table) priceByAnnualCost() {
	at := slices.Index(t.targets, contract.FieldAnnualCost)
	if at >= 0 && t.kind.Name == contract.Contract && !slices.Contains(t.targets, contract.FieldPrice) {
		t.targets[at] = contract.FieldPrice
	}
}

// pricePeriod returns the period for which the heading of the price says that it is paid, or "".
func (t *Table) pricePeriod() contract.Period {
	heading := t.headingOf(contract.FieldPrice)
	period, isCached := t.periods[heading]
	if !isCached {
		if period = periodOfHeading(heading); t.FieldOf(heading) == contract.FieldAnnualCost {
			period = contract.PerYear
		}
		t.periods[heading] = period
	}
	return period
}

func periodOfHeading(heading string) contract.Period {
	heading = vocabulary.Joined(heading)
	for _, known := range pricePeriods {
		if known.heading.MatchString(heading) {
			return known.period
		}
	}
	return ""
}

// hasSeatPrices reports whether the licences' price seems to be for one seat, because its heading says so or each row is a seat.
func (t *Table) hasSeatPrices() bool {
	heading := t.headingOf(licence.FieldPrice)
	return t.snipe == nil && t.kind.Name == licence.Licence && heading != "" &&
		(t.Mapping.Seats == seatsTogether || perSeat.MatchString(vocabulary.Joined(heading)))
}

// addImpliedTerms adds what a table of contracts or licences says without a column: the billing period, the software product, and the
// price of all seats.
func (b *rowBuilder) addImpliedTerms() (problem i18n.Text, err error) {
	switch t := b.table; {
	case t.snipe != nil:
	case t.kind.Name == contract.Contract && b.indexOf(contract.FieldPrice) >= 0:
		if period := cmp.Or(periodOfPrice(t.cellOf(b.cells, contract.FieldPrice)), t.pricePeriod()); period != "" {
			if at := b.indexOf(contract.FieldPeriod); at >= 0 && b.item.Mutations[at].Value.AsText() != string(period) {
				b.warnOfLoss(partPeriodOfPrice, contract.FieldPeriod) // An annual cost that is billed monthly is no monthly price.
				b.item.Mutations[at].Value = record.Text(string(period))
			}
			b.setDefault(contract.FieldPeriod, record.Text(string(period)), nil)
		}
	case t.kind.Name == asset.Asset:
		b.warnOfPeriod()
	case t.kind.Name == licence.Licence:
		if t.headingOf(licence.FieldProgram) == "" {
			b.setDefault(licence.FieldProgram, textOrNil(b.item.Title), nil)
		}
		b.warnOfPeriod()
		if b.item.IsNew && b.indexOf(licence.FieldUsers) >= 0 && t.headingOf(licence.FieldMetric)+t.headingOf(licence.FieldDevices) == "" {
			b.setDefault(licence.FieldMetric, record.Text(licence.PerPerson), nil) // Otherwise its users would take no seats.
		}
		if t.seats > 0 {
			b.setDefault(licence.FieldSeats, record.Integer(int64(t.seats)), nil)
		}
		if t.hasSeatPrices() && t.Mapping.Cost == "seat" {
			b.multiplyPriceBySeats()
		}
	}
	return i18n.Text{}, nil
}

// warnOfPeriod warns of a recurring price for a kind that is bought once.
func (b *rowBuilder) warnOfPeriod() {
	if period := b.table.pricePeriod(); period != "" && period != contract.Once {
		b.warnOfLoss(partNoPeriod, contract.FieldPrice)
	}
}

// multiplyPriceBySeats turns the price of one seat into that of the licence, and warns if it cannot.
func (b *rowBuilder) multiplyPriceBySeats() {
	at, seatsAt := b.indexOf(licence.FieldPrice), b.indexOf(licence.FieldSeats)
	if at >= 0 && seatsAt >= 0 {
		price, seats := b.item.Mutations[at].Value.AsInteger(), b.item.Mutations[seatsAt].Value.AsInteger()
		if price >= 0 && seats > 0 && price <= math.MaxInt64/seats {
			b.item.Mutations[at].Value = record.Integer(price * seats)
			return
		}
	}
	if at >= 0 && b.table.headingOf(licence.FieldSeats) != "" { // The price of one seat must not replace that of all.
		b.item.Mutations = slices.Delete(b.item.Mutations, at, at+1)
	}
	b.warnOfLoss(partNoSeats, licence.FieldPrice)
}
