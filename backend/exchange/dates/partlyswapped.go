package dates

import "slices"

// rowDate is the date in one row of a workbook's column.
type rowDate struct {
	row, year, month, day int
	isDoubtful            bool // the program may have exchanged its day and month
}

// dayNumber counts days roughly, which is enough to compare dates.
func dayNumber(year, month, day int) int { return (year*monthsInYear+month)*31 + day }

func (d rowDate) number() int { return dayNumber(d.year, d.month, d.day) }

// AddRow is like Add for a cell of a workbook, and remembers its row for SwappedRows.
func (e *Evidence) AddRow(text string, row int) {
	p, ok := e.add(text)
	d := rowDate{row: row, year: p.year, month: p.second, day: p.first}
	switch isEither := p.first <= monthsInYear && p.second <= monthsInYear && p.first != p.second; {
	case !ok, isEither && !p.unambiguous:
		return
	case p.second > monthsInYear:
		d.month, d.day = d.day, d.month
	default:
		d.isDoubtful = isEither && p.yearFirst
	}
	e.sequence = append(e.sequence, d)
}

// MayBePartlySwapped reports whether a column has the texts that a program leaves when it reads dates in the wrong order, although
// other cells were read correctly. That happens when people with different regional settings maintain one list.
func (e *Evidence) MayBePartlySwapped() bool {
	return e.cells.early > 1 && e.cells.late > 0 && e.Ambiguous == "" && e.Order() != Unknown
}

// SwappedRows returns the rows of a chronological column whose dates fit between their neighbours only with the day and the month
// exchanged, and the first of those dates as it was typed.
func (e *Evidence) SwappedRows() (rows []int, sample string) {
	const toleranceDays = 14
	if !e.MayBePartlySwapped() {
		return nil, ""
	}
	certain := slices.DeleteFunc(slices.Clone(e.sequence), func(d rowDate) bool { return d.isDoubtful })
	if !isChronological(certain) {
		return nil, ""
	}
	passed := 0
	for _, d := range e.sequence {
		if !d.isDoubtful {
			passed++
			continue
		}
		before, after := certain[max(passed-1, 0)].number(), certain[min(passed, len(certain)-1)].number()
		fits := func(day int) bool {
			return day >= min(before, after)-toleranceDays && day <= max(before, after)+toleranceDays
		}
		if fits(d.number()) || !fits(dayNumber(d.year, d.day, d.month)) {
			continue
		}
		if rows = append(rows, d.row); sample == "" {
			sample = e.asTyped(parts{first: d.day, second: d.month, year: d.year})
		}
	}
	return rows, sample
}

// isChronological reports whether at least nine in ten steps between dates lead in one direction.
func isChronological(list []rowDate) bool {
	var up, down int
	for i := 1; i < len(list); i++ {
		if step := list[i].number() - list[i-1].number(); step > 0 {
			up++
		} else if step < 0 {
			down++
		}
	}
	return up+down > 0 && 10*min(up, down) <= up+down
}

// Swap exchanges the day and the month of a date that begins with the year.
func Swap(text string) string {
	m := yearFirst.FindStringSubmatchIndex(text)
	if m == nil {
		return text
	}
	return text[:m[6]] + text[m[8]:m[9]] + text[m[7]:m[8]] + text[m[6]:m[7]] + text[m[9]:]
}
