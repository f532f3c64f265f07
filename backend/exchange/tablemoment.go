package exchange

import (
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/dates"
	"holdfast/backend/exchange/vocabulary"
)

var (
	// momentWords matches what the joined headings of a date and of its time do not have in common.
	momentWords = regexp.MustCompile(
		`date|time|hour|day|datum|uhrzeit|zeit|fecha|horario|hora|data|heure|tijd|дата|время|日付|時刻|日期|时间|#|^(of|de)|(on|at)$`,
	)
	durationHeading = regexp.MustCompile(`spent|taken|elapsed|durat|dura[cz]|dauer|total|worked|down|sla|handl|respon|wait|timeto|tempo|tiempo`)
)

// pairClockColumns finds the time of day for each column of dates: a column of times that is mapped to the same field, or else an
// unused one with a like heading, or else the next one. A column that the user has just chosen to leave out stays so.
func (t *Table) pairClockColumns() {
	t.clocks, t.clockColumns = map[int]int{}, nil
	subject := func(column int) string {
		return momentWords.ReplaceAllString(momentWords.ReplaceAllString(vocabulary.Joined(t.Headings[column]), ""), "")
	}
	isUnused := func(column int) bool {
		field, isChosen := t.chosenField(t.Headings[column])
		return (t.targets[column] == "" || t.targets[column] == trait.FieldOtherDetails) && (!isChosen || field != "") &&
			!durationHeading.MatchString(vocabulary.Joined(t.Headings[column]))
	}
	var found []int
	for i := range t.sample.columns {
		if t.holdsTimesOfDay(i) {
			found = append(found, i)
		}
	}
	isClock := func(column int) bool { return slices.Contains(found, column) }
	for _, belongs := range []func(day, clock int) bool{
		func(day, clock int) bool { return t.targets[clock] == t.targets[day] },
		func(day, clock int) bool { return isUnused(clock) && subject(clock) == subject(day) },
		func(day, clock int) bool {
			a, b := subject(day), subject(clock)
			return isUnused(clock) && clock == day+1 && (a == "" || b == "" || a[:min(len(a), 4)] == b[:min(len(b), 4)])
		},
	} {
		for day, target := range t.targets {
			field, _ := t.kind.Field(target)
			if _, isPaired := t.clocks[day]; isPaired || !t.isTimeField(target) || isClock(day) {
				continue
			}
			for step := range t.targets { // Of several columns "Time", the one after the date is its own.
				clock := (day + step) % len(t.targets)
				isImplied := t.targets[clock] != target
				if isClock(clock) && !t.isClockColumn(clock) && belongs(day, clock) && !(isImplied && field.Day) {
					t.clocks[day], t.clockColumns = clock, append(t.clockColumns, clock)
					break
				}
			}
		}
	}
}

// holdsTimesOfDay reports whether a column has times without dates. Only its heading tells fractions of a day from other numbers.
func (t *Table) holdsTimesOfDay(column int) bool {
	values := t.sample.columns[column]
	return values.Most(dates.IsTimeOfDay) ||
		values.Most(dates.IsDayFraction) && momentWords.MatchString(vocabulary.Joined(t.Headings[column]))
}

// mapClockColumns pairs dates and times, and shows in a suggested mapping where the times go.
func (t *Table) mapClockColumns() {
	t.pairClockColumns()
	for day, clock := range t.clocks {
		t.targets[clock] = t.targets[day]
		if heading := t.Headings[clock]; t.isSuggested && countHeadings(t.Headings, heading) == 1 {
			t.Mapping.Fields[heading] = t.targets[day]
		}
	}
}

// isClockColumn reports whether a column holds the time of day for another one's dates.
func (t *Table) isClockColumn(column int) bool { return slices.Contains(t.clockColumns, column) }

// momentIn returns the cell of a date together with the row's time of day for it.
func (t *Table) momentIn(cells []string, column int) string {
	clock, isPaired := t.clocks[column]
	if !isPaired {
		return cells[column]
	}
	moment, _ := dates.WithTimeOfDay(cells[column], cells[clock])
	return moment
}

// creationCell returns the row's creation time as text, or "".
func (t *Table) creationCell(cells []string) string {
	for _, i := range t.timeColumns {
		if t.targets[i] == vocabulary.CreatedAt && !isBlank(cells[i]) {
			return t.momentIn(cells, i)
		}
	}
	return ""
}

// warnOfLostClocks reports the row's times of day that cannot be joined to their dates.
func (t *Table) warnOfLostClocks(cells []string) {
	for day := 0; day < len(cells) && len(t.clocks) > 0; day++ {
		if clock, isPaired := t.clocks[day]; isPaired && !isBlank(cells[clock]) && !vocabulary.IsNoValue(strings.TrimSpace(cells[clock])) {
			if _, isJoined := dates.WithTimeOfDay(cells[day], cells[clock]); !isJoined {
				t.warnOfPart(partNoClock, clock, cells[clock])
			}
		}
	}
}

// countHeadings returns how many headings equal wanted after normalisation.
func countHeadings(headings []string, wanted string) int {
	n := 0
	for _, heading := range headings {
		if vocabulary.Normalise(heading) == vocabulary.Normalise(wanted) {
			n++
		}
	}
	return n
}
