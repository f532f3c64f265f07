package finance

import (
	"cmp"
	"math/big"
	"slices"
)

// CurrencyOf returns the currency of the costs that arose in a month, and of their adjustments: that of its close, or else the base.
func (c *ClosedMonths) CurrencyOf(month Month) string {
	if month < c.First || c.Open <= month {
		return c.Rates.Base
	}
	return c.Rates.Resolve(c.closes[month-c.First].Currency)
}

// CurrencyOfPeriod returns the currency that all months of a period have, or else the base currency.
func (c *ClosedMonths) CurrencyOfPeriod(period Period) string {
	first, last := period.Months()
	for month := first; month <= last; month++ {
		if c.CurrencyOf(month) != c.CurrencyOf(first) {
			return c.Rates.Base
		}
	}
	return c.CurrencyOf(first)
}

// RatesToBook returns the Event.Rates of the close of a month.
func (c *ClosedMonths) RatesToBook(month Month) map[string][2]*big.Int {
	rates := map[string][2]*big.Int{}
	for earlier := c.First; earlier < c.Open; earlier++ {
		if from := c.CurrencyOf(earlier); from != c.Rates.Base {
			if worth := c.Rates.Worth(from, c.Rates.Base, month.First()); worth != nil {
				rates[from] = [2]*big.Int{worth.Num(), worth.Denom()}
			}
		}
	}
	return rates
}

// bookedRate returns the rate that the close of a month has fixed between two currencies, or nil.
func (c *ClosedMonths) bookedRate(month Month, from, to string) *big.Rat {
	if month < c.First || c.Open <= month || c.CurrencyOf(month) != to {
		return nil
	}
	fraction := c.closes[month-c.First].Rates[from]
	if fraction[0] == nil || fraction[1] == nil || fraction[1].Sign() == 0 {
		return nil
	}
	return new(big.Rat).SetFrac(fraction[0], fraction[1])
}

// converter returns a function that converts entries to the ledger's currency, at the rate of the first day of the month in which they
// are booked. It returns false if that rate is missing.
func (l *Ledger) converter() func(Entry) (Entry, bool) {
	var months [2]Month // entries come in runs of the same months
	var isForeign bool
	var worth *big.Rat
	u := unitOf(l.Currency)
	return func(e Entry) (Entry, bool) {
		if own := [2]Month{e.Month, e.Corrects}; own != months {
			from := l.Closed.CurrencyOf(e.Incurred())
			if months, isForeign = own, from != l.Currency; isForeign {
				worth = cmp.Or(l.Closed.bookedRate(e.Month, from, l.Currency), l.Closed.Rates.Worth(from, l.Currency, e.Month.First()))
			}
		}
		if isForeign && worth != nil {
			e.Cost, e.Paid = u.multiply(e.Cost, worth), u.multiply(e.Paid, worth)
		}
		return e, !isForeign || worth != nil
	}
}

// Unconverted returns a gap for each entry of a period that Entries leaves out, because it cannot be converted to the ledger's currency.
func (l *Ledger) Unconverted(period Period) (gaps []Gap) {
	isMixed := false
	for month := l.Closed.First; month <= l.Closed.Open; month++ {
		isMixed = isMixed || l.Closed.CurrencyOf(month) != l.Currency
	}
	if !isMixed {
		return nil
	}
	convert := l.converter()
	for e := range l.bookedEntries(period) {
		if _, converted := convert(e); !converted {
			gaps = append(gaps, Gap{
				Reason: NoExchangeRate, Book: e.Book, Record: e.Record, Name: l.Closed.CurrencyOf(e.Incurred()), Day: e.Month.First(),
			})
		}
	}
	return gaps
}

// EntriesAsPaid is like Entries, but computes the months of another currency anew in the ledger's own, so that each cost is converted once,
// at the rate of its payment. A budget thus keeps its figures when the base currency changes. It also returns what lacks a rate.
func (l *Ledger) EntriesAsPaid(period Period) (entries []Entry, gaps []Gap) {
	first, last := period.Months()
	isAnew := func(month Month) bool { return first <= month && l.Closed.CurrencyOf(month) != l.Currency }
	convert := l.converter()
	for booked := range l.bookedEntries(period) {
		if isAnew(booked.Incurred()) {
			continue
		}
		if e, converted := convert(booked); converted {
			entries = append(entries, e)
		} else {
			gaps = append(gaps, Gap{Reason: NoExchangeRate, Book: e.Book, Record: e.Record, Day: e.Month.First()})
		}
	}
	for month := first; month <= last; month++ {
		for i := 0; i < len(l.Subledgers) && isAnew(month); i++ {
			costs, missing := l.Subledgers[i].costsIn(l.Currency, month)
			entries = append(entries, slices.DeleteFunc(costs, func(e Entry) bool { return !l.covers(e.Site) })...)
			gaps = append(gaps, slices.DeleteFunc(missing, func(gap Gap) bool { return gap.Reason != NoExchangeRate })...)
		}
	}
	return entries, gaps
}
