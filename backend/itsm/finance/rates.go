package finance

import (
	"math/big"
	"regexp"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/money"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset/depreciation"
	"holdfast/backend/service/sla"
)

var decimalPattern = regexp.MustCompile(`^\d{1,9}([.,]\d{1,12})?$`)

// IsRate reports whether a text is an exchange rate: digits with a decimal point or comma, and no thousands separators.
func IsRate(text string) bool { return decimalPattern.MatchString(text) }

// IsPositiveRate reports whether a text is an exchange rate above zero.
func IsPositiveRate(text string) bool { return IsRate(text) && strings.Trim(text, "0.,") != "" }

// Rates holds an organisation's currencies and exchange rates. It is the only way from one currency to another.
type Rates struct {
	money.Currencies
	pairs map[[2]string][]rate // by source and target currency, in both directions
	bases []string             // the currencies in which rates are quoted
}

// rate is the value of one unit of a currency from a day on.
type rate struct {
	from  sla.Date
	worth *big.Rat // nil if the record holds no positive number
}

// RatesOf returns the exchange rates that records of KindRate hold, which are given oldest first. Their first days are read in zone.
func RatesOf(states []*record.State, currencies money.Currencies, zone *time.Location) Rates {
	r := Rates{Currencies: currencies, pairs: map[[2]string][]rate{}}
	for _, state := range states {
		foreign, base := money.Code(state.Text(FieldCurrency)), currencies.Resolve(state.Text(FieldBaseCurrency))
		direct := rate{from: sla.FieldDate(state, FieldFrom, zone)}
		inverse := direct
		if text := state.Text(FieldRate); IsPositiveRate(text) {
			direct.worth, _ = new(big.Rat).SetString(strings.Replace(text, ",", ".", 1))
			inverse.worth = new(big.Rat).Inv(direct.worth)
		}
		there, back := [2]string{foreign, base}, [2]string{base, foreign}
		r.pairs[there], r.pairs[back] = append(r.pairs[there], direct), append(r.pairs[back], inverse)
		if !slices.Contains(r.bases, base) {
			r.bases = append(r.bases, base)
		}
	}
	return r
}

// quoted returns the latest rate between two currencies that applies on day, or nil.
func (r Rates) quoted(from, to string, day sla.Date) *big.Rat {
	var newest rate
	for _, candidate := range r.pairs[[2]string{from, to}] {
		if !day.Before(candidate.from) && !candidate.from.Before(newest.from) {
			newest = candidate
		}
	}
	return newest.worth
}

// Worth returns the value of one unit of a currency in another on day, or nil. Without a rate between the two it goes through a present
// or former base currency. The caller must not modify the result.
func (r Rates) Worth(from, to string, day sla.Date) *big.Rat {
	if direct := r.quoted(from, to, day); direct != nil {
		return direct
	}
	for _, via := range slices.Backward(r.bases) {
		if first, second := r.quoted(from, via, day), r.quoted(via, to, day); first != nil && second != nil {
			return new(big.Rat).Mul(first, second)
		}
	}
	return nil
}

// Missing returns the currency that needs a rate before an amount can be converted to the base currency on day. That is a former base
// currency if the amount's own has a rate in it.
func (r Rates) Missing(currency string, day sla.Date) string {
	if slices.Contains(r.bases, currency) || r.Worth(currency, r.Base, day) != nil {
		return currency
	}
	for _, via := range slices.Backward(r.bases) {
		if r.quoted(currency, via, day) != nil {
			return via
		}
	}
	return currency
}

// Convert returns an amount in hundredths of the currency to, at the rate of day. It returns 0 and false if that rate is missing.
func (r Rates) Convert(amount money.Amount, to string, day sla.Date) (int64, bool) {
	if amount.Hundredths == 0 || amount.Currency == to {
		return amount.Hundredths, true
	}
	worth := r.Worth(amount.Currency, to, day)
	if worth == nil {
		return 0, false
	}
	return unitOf(to).multiply(amount.Hundredths, worth), true
}

// ConvertPlan converts an asset's plan at the rate of its purchase, so that later rates change no book value. It returns false if that
// rate is missing.
func (r Rates) ConvertPlan(plan depreciation.Plan, from, to string) (_ depreciation.Plan, converted bool) {
	plan.Unit = money.Unit(to)
	plan.ResidualValue, _ = r.Convert(r.Amount(plan.ResidualValue, from), to, plan.Bought)
	plan.Price, converted = r.Convert(r.Amount(plan.Price, from), to, plan.Bought)
	return plan, converted
}
