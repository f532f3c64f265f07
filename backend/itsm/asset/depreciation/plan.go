// Package depreciation computes book values with monthly straight-line depreciation, exact to the cent. It does no I/O.
package depreciation

import "holdfast/backend/service/sla"

const monthsPerYear = 12

// Plan describes how an asset is depreciated: in equal monthly amounts, starting in the month of purchase.
type Plan struct {
	Price         int64 // in the smallest unit of the currency, such as cents
	ResidualValue int64 // the value after full depreciation
	Months        int   // the useful life; 0 means that the asset is not depreciated
	Bought        sla.Date
	Left          sla.Date // the date of sale or disposal; zero if the asset is still owned
}

// IsValid reports whether the plan is complete and consistent enough to compute with.
func (p Plan) IsValid() bool {
	return p.Months > 0 && !p.Bought.IsZero() && p.ResidualValue >= 0 && p.Price >= p.ResidualValue && p.Price > 0
}

// AccumulatedDepreciation returns the total depreciation up to the end of the month that contains day. The month of purchase counts,
// and the month of disposal does not.
func (p Plan) AccumulatedDepreciation(day sla.Date) int64 {
	if !p.IsValid() {
		return 0
	}
	months := monthsBetween(p.Bought, day) + 1
	if !p.Left.IsZero() {
		months = min(months, monthsBetween(p.Bought, p.Left))
	}
	return prorate(p.Price-p.ResidualValue, int64(max(0, min(months, p.Months))), int64(p.Months))
}

// BookValue returns the value at the end of the month that contains day, even if the asset has been disposed of.
func (p Plan) Value(day sla.Date) int64 { return p.Price - p.AccumulatedDepreciation(day) }

// prorate returns sum × months / all, rounded half up. Because it always starts from the whole sum, the monthly amounts add up
// exactly.
func prorate(sum, months, all int64) int64 { return (2*sum*months + all) / (2 * all) }

func monthsBetween(from, to sla.Date) int {
	return (to.Year-from.Year)*monthsPerYear + int(to.Month) - int(from.Month)
}

// FiscalYear is a fiscal year. It is named after the calendar year in which it starts.
type Year struct {
	First sla.Date
	Last  sla.Date
}

// FiscalYearOf returns the fiscal year that contains day. startMonth is 1 to 12.
func YearOf(day sla.Date, startMonth int) Year {
	year := day.Year
	if int(day.Month) < startMonth {
		year--
	}
	return YearCalled(year, startMonth)
}

// FiscalYearStarting returns the fiscal year that starts in the given calendar year.
func YearCalled(year, startMonth int) Year {
	first := sla.Date{Year: year, Month: 1, Day: 1}.AddMonths(startMonth - 1)
	return Year{first, first.AddMonths(monthsPerYear).Add(-1)}
}

// Next returns the following fiscal year.
func (y Year) Next() Year {
	first := y.Last.Add(1)
	return Year{first, first.AddMonths(monthsPerYear).Add(-1)}
}

// Entry is one fiscal year of a depreciation schedule.
type Entry struct {
	Year          Year
	Before        int64 // the opening book value, or the price if the asset was bought in this year
	WrittenOff    int64 // the depreciation in this year
	After         int64 // the closing book value; 0 after disposal
	DisposalValue int64 // the book value at disposal, if that was in this year
}

// EntryFor returns the schedule entry of a fiscal year. It returns false if the plan is invalid or the asset was not owned in that
// year.
func (p Plan) In(year Year) (Entry, bool) {
	gone := !p.Left.IsZero() && p.Left.Before(year.First)
	if !p.IsValid() || gone || year.Last.Before(p.Bought) {
		return Entry{}, false
	}
	written := p.AccumulatedDepreciation(year.Last)
	before := p.Price
	if p.Bought.Before(year.First) {
		before = p.Value(year.First.Add(-1))
	}
	entry := Entry{Year: year, Before: before, After: p.Price - written}
	entry.WrittenOff = entry.Before - entry.After
	if !p.Left.IsZero() && !year.Last.Before(p.Left) {
		entry.DisposalValue, entry.After = entry.After, 0
	}
	return entry, true
}

// Schedule returns the entries from the year of purchase to the year of disposal or, without a disposal, of full depreciation.
func (p Plan) Years(startMonth int) []Entry {
	if !p.IsValid() {
		return nil
	}
	last := p.Bought.AddMonths(p.Months - 1)
	if !p.Left.IsZero() {
		last = p.Left
	}
	var entries []Entry
	for year := YearOf(p.Bought, startMonth); !last.Before(year.First); year = year.Next() {
		if entry, owned := p.In(year); owned {
			entries = append(entries, entry)
		}
	}
	return entries
}
