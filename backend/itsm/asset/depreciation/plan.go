// Package depreciation computes book values with monthly straight-line depreciation, exact to the cent. It does no I/O.
package depreciation

import (
	"slices"

	"holdfast/backend/service/sla"
)

const monthsPerYear = 12

// Plan describes how an asset is depreciated: in equal monthly amounts, starting in the month of purchase.
type Plan struct {
	Price         int64 // in the smallest unit of the currency, such as cents
	ResidualValue int64 // the value after full depreciation
	Months        int   // the useful life; 0 means that the asset is not depreciated
	Bought        sla.Date
	Disposed      sla.Date // the date of sale or disposal; zero if the asset is still owned
	Unit          int64    // to which the amounts are rounded; see money.Unit
	// Former lists the useful lives that applied before Months, oldest first.
	Former []FormerLife
}

// FormerLife is a useful life that was changed. The book value at that time is spread over what is left of the next one, or is written off
// at once if nothing is left.
type FormerLife struct {
	Months int
	Until  int // for how many months from the purchase it or an earlier one applied
}

// Equal reports whether two plans are the same.
func (p Plan) Equal(other Plan) bool {
	return p.Price == other.Price && p.ResidualValue == other.ResidualValue && p.Months == other.Months && p.Bought == other.Bought &&
		p.Disposed == other.Disposed && slices.Equal(p.Former, other.Former)
}

// hasLife reports whether the asset has, or once had, a useful life.
func (p Plan) hasLife() bool {
	return p.Months > 0 || slices.ContainsFunc(p.Former, func(life FormerLife) bool { return life.Months > 0 })
}

// IsValid reports whether the plan is complete and consistent enough to compute with.
func (p Plan) IsValid() bool {
	return p.hasLife() && !p.Bought.IsZero() && p.ResidualValue >= 0 && p.Price >= p.ResidualValue && p.Price > 0
}

// AccumulatedDepreciation returns the total depreciation up to the end of the month that contains day. The month of purchase counts,
// and the month of disposal does not.
func (p Plan) AccumulatedDepreciation(day sla.Date) int64 {
	if !p.IsValid() {
		return 0
	}
	months := monthsBetween(p.Bought, day) + 1
	if !p.Disposed.IsZero() {
		months = min(months, monthsBetween(p.Bought, p.Disposed))
	}
	var total int64
	start := 0
	depreciate := func(life, until int) {
		if left := max(life-start, 1); life > 0 {
			total += prorate(p.Price-p.ResidualValue-total, int64(max(0, min(until-start, left))), int64(left), max(p.Unit, 1))
		}
	}
	for _, life := range p.Former {
		depreciate(life.Months, min(months, life.Until))
		start = life.Until
	}
	depreciate(p.Months, months)
	return total
}

// BookValue returns the value at the end of the month that contains day. After a disposal it returns the value at disposal, not 0.
func (p Plan) BookValue(day sla.Date) int64 { return p.Price - p.AccumulatedDepreciation(day) }

// prorate returns sum × months / totalMonths, rounded half up to a unit. Because it always starts from the whole sum, the monthly amounts
// add up exactly.
func prorate(sum, months, totalMonths, unit int64) int64 {
	if months == totalMonths {
		return sum
	}
	return min((2*sum*months+totalMonths*unit)/(2*totalMonths*unit)*unit, sum)
}

// monthsBetween returns the difference in calendar months, ignoring the days. It is negative if to lies in an earlier month.
func monthsBetween(from, to sla.Date) int {
	return (to.Year-from.Year)*monthsPerYear + int(to.Month) - int(from.Month)
}

// FiscalYear is a fiscal year. It is named after the calendar year in which it starts.
type FiscalYear struct {
	First sla.Date
	Last  sla.Date
}

// FiscalYearOf returns the fiscal year that contains day. startMonth is 1 to 12.
func FiscalYearOf(day sla.Date, startMonth int) FiscalYear {
	year := day.Year
	if int(day.Month) < startMonth {
		year--
	}
	return FiscalYearStarting(year, startMonth)
}

// FiscalYearStarting returns the fiscal year that starts in the given calendar year.
func FiscalYearStarting(year, startMonth int) FiscalYear {
	first := sla.Date{Year: year, Month: 1, Day: 1}.AddMonths(startMonth - 1)
	return FiscalYear{first, first.AddMonths(monthsPerYear).Add(-1)}
}

// Next returns the following fiscal year.
func (y FiscalYear) Next() FiscalYear {
	first := y.Last.Add(1)
	return FiscalYear{first, first.AddMonths(monthsPerYear).Add(-1)}
}

// Entry is one fiscal year of a depreciation schedule.
type Entry struct {
	Year          FiscalYear
	OpeningValue  int64 // the closing book value of the year before
	Additions     int64 // the price, if the asset was bought in this year
	Depreciation  int64 // the depreciation in this year
	ClosingValue  int64 // the closing book value; 0 after disposal
	DisposalValue int64 // the book value at disposal, if that was in this year
}

// EntryFor returns the schedule entry of a fiscal year. It returns false if the plan is invalid or the asset was not owned in that
// year.
func (p Plan) EntryFor(year FiscalYear) (Entry, bool) {
	disposedEarlier := !p.Disposed.IsZero() && p.Disposed.Before(year.First)
	if !p.IsValid() || disposedEarlier || year.Last.Before(p.Bought) {
		return Entry{}, false
	}
	accumulated := p.AccumulatedDepreciation(year.Last)
	entry := Entry{Year: year, ClosingValue: p.Price - accumulated}
	if p.Bought.Before(year.First) {
		entry.OpeningValue = p.BookValue(year.First.Add(-1))
	} else {
		entry.Additions = p.Price
	}
	entry.Depreciation = entry.OpeningValue + entry.Additions - entry.ClosingValue
	if !p.Disposed.IsZero() && !year.Last.Before(p.Disposed) {
		entry.DisposalValue, entry.ClosingValue = entry.ClosingValue, 0
	}
	return entry, true
}

// Schedule returns one entry for each fiscal year, which begins in startMonth, from the year of purchase to the year of disposal or,
// without a disposal, of full depreciation.
func (p Plan) Schedule(startMonth int) []Entry {
	if !p.IsValid() {
		return nil
	}
	months := p.Months
	for _, life := range p.Former {
		if p.BookValue(p.Bought.AddMonths(life.Until-1)) == p.ResidualValue {
			months = min(max(months, life.Months), life.Until)
			break
		}
		months = max(months, life.Until+1)
	}
	last := p.Bought.AddMonths(months - 1)
	if !p.Disposed.IsZero() {
		last = p.Disposed
	}
	var entries []Entry
	for year := FiscalYearOf(p.Bought, startMonth); !last.Before(year.First); year = year.Next() {
		if entry, owned := p.EntryFor(year); owned {
			entries = append(entries, entry)
		}
	}
	return entries
}
