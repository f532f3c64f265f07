package dates

import "fmt"

// Swapped is the order of a column that a spreadsheet program read in the wrong order. It stored what it could as dates, with the day
// and the month exchanged, and left those after the 12th of a month as text.
const Swapped Order = "swapped"

// dateCells is the evidence of the dates that begin with the year, as those of a workbook do.
type dateCells struct {
	early, late int // dates whose day could be another month, and dates after the 12th
	sample      parts
}

func (c *dateCells) add(p parts) {
	switch {
	case !p.yearFirst || p.first == p.second:
	case p.first > monthsInYear:
		c.late++
	default:
		c.early, c.sample = c.early+1, p
	}
}

// MayBeSwapped reports whether nothing in a column shows that the spreadsheet program read its dates in the right order.
func (e *Evidence) MayBeSwapped() bool {
	return e.cells.early > 0 && e.cells.late == 0 && e.Ambiguous == ""
}

// SwappedSample returns one date as it was typed if a workbook's column seems to be Swapped, and otherwise "".
func (e *Evidence) SwappedSample() string {
	if e.cells.early < 2 || !e.MayBeSwapped() || (e.dayFirst > 0) == (e.monthFirst > 0) {
		return ""
	}
	return e.asTyped(e.cells.sample)
}

// asTyped returns what was typed into a cell whose day and month the program exchanged.
func (e *Evidence) asTyped(p parts) string {
	if e.Order() == DayFirst {
		p.first, p.second = p.second, p.first
	}
	return fmt.Sprintf("%02d/%02d/%d", p.first, p.second, p.year)
}

// unswap puts the day of a date in a Swapped column first.
func (p *parts) unswap() {
	if p.yearFirst && p.first <= monthsInYear || !p.unambiguous && p.second > monthsInYear {
		p.first, p.second = p.second, p.first
	}
	p.unambiguous = true
}
