// Package depreciation reckons what things are still worth: straight line, by month, to the cent. It is pure.
package depreciation

import "holdfast/backend/service/sla"

const monthsOfYear = 12

// Plan is how something is written off: in equal parts from the month in which it was bought.
type Plan struct {
	Price  int64 // in the smallest unit of the currency, such as cents
	Rest   int64 // what it is worth in the end
	Months int   // over how many it is written off; 0: it keeps its value
	Bought sla.Date
	Left   sla.Date // when it was sold or disposed of; zero: it is still here
}

// Sound reports whether something can be reckoned with it.
func (p Plan) Sound() bool {
	return p.Months > 0 && !p.Bought.IsZero() && p.Rest >= 0 && p.Price >= p.Rest && p.Price > 0
}

// WrittenOff gives how much of the price is written off by the end of the month of a day. The month in which it was bought counts, that in which it left does
// not.
func (p Plan) WrittenOff(day sla.Date) int64 {
	if !p.Sound() {
		return 0
	}
	months := monthsBetween(p.Bought, day) + 1
	if !p.Left.IsZero() {
		months = min(months, monthsBetween(p.Bought, p.Left))
	}
	return share(p.Price-p.Rest, int64(max(0, min(months, p.Months))), int64(p.Months))
}

// Value gives what it is worth at the end of the month of a day, whether it is still here or not.
func (p Plan) Value(day sla.Date) int64 { return p.Price - p.WrittenOff(day) }

// share gives of a sum the part that so many of all months are, rounded half up. Reckoned from the whole each time, the parts add up exactly.
func share(sum, months, all int64) int64 { return (2*sum*months + all) / (2 * all) }

func monthsBetween(from, to sla.Date) int {
	return (to.Year-from.Year)*monthsOfYear + int(to.Month) - int(from.Month)
}

// Year is a fiscal year. It is called by the calendar year in which it begins.
type Year struct {
	First sla.Date
	Last  sla.Date
}

// YearOf gives the fiscal year that a day lies in, where the years begin with a month.
func YearOf(day sla.Date, begins int) Year {
	year := day.Year
	if int(day.Month) < begins {
		year--
	}
	return YearCalled(year, begins)
}

// YearCalled gives the fiscal year that begins in a calendar year.
func YearCalled(year, begins int) Year {
	first := sla.Date{Year: year, Month: 1, Day: 1}.AddMonths(begins - 1)
	return Year{first, first.AddMonths(monthsOfYear).Add(-1)}
}

// Next gives the year after it.
func (y Year) Next() Year {
	first := y.Last.Add(1)
	return Year{first, first.AddMonths(monthsOfYear).Add(-1)}
}

// Entry is what a fiscal year does to something's value.
type Entry struct {
	Year       Year
	Before     int64 // its value when the year began; of what was bought in it, the price
	WrittenOff int64 // in the year
	After      int64 // its value when the year ended, 0 where it has left
	Left       int64 // what it was still worth when it left in the year
}

// In gives what a fiscal year does to its value; false: it was not here in that year.
func (p Plan) In(year Year) (Entry, bool) {
	gone := !p.Left.IsZero() && p.Left.Before(year.First)
	if !p.Sound() || gone || year.Last.Before(p.Bought) {
		return Entry{}, false
	}
	written := p.WrittenOff(year.Last)
	before := p.Price
	if p.Bought.Before(year.First) {
		before = p.Value(year.First.Add(-1))
	}
	entry := Entry{Year: year, Before: before, After: p.Price - written}
	entry.WrittenOff = entry.Before - entry.After
	if !p.Left.IsZero() && !year.Last.Before(p.Left) {
		entry.Left, entry.After = entry.After, 0
	}
	return entry, true
}

// Years gives all fiscal years in which it is written off, and the one in which it left.
func (p Plan) Years(begins int) []Entry {
	if !p.Sound() {
		return nil
	}
	last := p.Bought.AddMonths(p.Months - 1)
	if !p.Left.IsZero() {
		last = p.Left
	}
	var entries []Entry
	for year := YearOf(p.Bought, begins); !last.Before(year.First); year = year.Next() {
		if entry, here := p.In(year); here {
			entries = append(entries, entry)
		}
	}
	return entries
}
