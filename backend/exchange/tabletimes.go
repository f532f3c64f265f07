package exchange

import (
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/dates"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/change"
)

// rowTimes are the times of a ticket's history that its row states. Unknown times are zero.
type rowTimes struct {
	created, changed, resolved, closed time.Time
	lastComment                        time.Time // the last reply or note
}

// parseAnyDate parses a date in the first date order that any column shows, and in the table's zone. Ids derive from the result, so it
// must not depend on a column's format.
func (t *Table) parseAnyDate(cell string) (time.Time, bool) {
	for _, order := range t.dateOrders {
		if order != dates.Unknown && order != dates.Swapped {
			return dates.Read(cell, order, t.zone)
		}
	}
	return dates.Read(cell, dates.Unknown, t.zone)
}

// parseRowTimes returns when a row's record was created, changed, resolved, closed and last commented on, reading each column in its date
// order. A missing creation time becomes the earliest of the change, resolution and closing times. problem names the first invalid date.
func (t *Table) parseRowTimes(cells []string) (m rowTimes, problem i18n.Text) {
	places := map[string]*time.Time{
		vocabulary.CreatedAt: &m.created, vocabulary.ChangedAt: &m.changed, trait.FieldResolvedAt: &m.resolved,
		trait.FieldClosedAt: &m.closed,
	}
	var used []int // the columns that supply the times
	for _, i := range t.timeColumns {
		place := places[t.targets[i]]
		if place == nil || isBlank(cells[i]) {
			continue
		}
		switch at, ok := dates.Read(t.momentIn(cells, i), t.dateOrders[i], t.zones[i]); {
		case !ok && vocabulary.IsEmptyName(strings.TrimSpace(cells[i])):
		case !place.IsZero():
			if !at.Equal(*place) {
				t.warnOfPart(partOutranked, i, cells[i])
			}
		case !ok && t.keepsUnreadable(), ok && isTooEarly(at):
			t.warn(WarnUnreadable, i, cells[i])
		case !ok:
			return m, invalidDateMessage(t.Headings[i], cells[i])
		default:
			*place, used = at, append(used, i)
		}
	}
	m.changed, m.resolved = notBefore(m.changed, m.created), notBefore(m.resolved, m.created)
	m.closed = notBefore(notBefore(m.closed, m.created), m.resolved)
	for _, i := range used {
		const zoneTolerance = 24 * time.Hour
		at := *places[t.targets[i]]
		if !t.options.Now.IsZero() && at.Sub(t.options.Now) > zoneTolerance || at.Before(m.created) {
			t.warn(WarnUnlikelyDate, i, cells[i])
		} else if t.targets[i] == trait.FieldResolvedAt && !m.closed.IsZero() && at.After(m.closed) {
			t.warnOfPart(partAfterClose, i, cells[i])
		}
	}
	if m.created.IsZero() {
		m.created = m.earliest()
	}
	m.lastComment = t.lastCommentTime(cells)
	return m, i18n.Text{}
}

// isTooEarly reports whether a time cannot be stored. Databases write such dates, as 1900-01-01 and 1970-01-01, for none.
func isTooEarly(at time.Time) bool { return at.Year() < 1970 || at.Year() == 1970 && at.YearDay() == 1 }

// notBefore returns start if end precedes it only because it lacks a time of day or seconds, and otherwise end.
func notBefore(end, start time.Time) time.Time {
	isSameDay := end.Equal(startOfDay(start.In(end.Location())))
	if !end.IsZero() && end.Before(start) && (isSameDay || end.Equal(start.Truncate(time.Minute))) {
		return start
	}
	return end
}

// extendPlannedEnd makes an end without a time of day last until the evening if the work starts on that day.
func (b *rowBuilder) extendPlannedEnd() {
	from, to := b.indexOf(trait.FieldStart), b.indexOf(trait.FieldEnd)
	if b.table.kind.Name != change.Change || from < 0 || to < 0 {
		return
	}
	timeOf := func(at int) time.Time {
		return clock.Stamp(b.item.Mutations[at].Value.AsInstant()).Time().In(b.table.zone)
	}
	if start, end := timeOf(from), timeOf(to); end.Before(start) && end.Equal(startOfDay(start)) {
		b.item.Mutations[to].Value = record.Instant(stamp(notBefore(end.AddDate(0, 0, 1).Add(-time.Minute), start)))
	}
}

// findTimeColumns lists the columns with the times of a record's history by precedence. The time at which a ticket was opened outranks
// that at which its database row was written, and any heading outranks a plain "Date".
func (t *Table) findTimeColumns() {
	t.timeColumns = nil
	for i, target := range t.targets {
		if isLifecycleTime(target) && !t.isClockColumn(i) {
			t.timeColumns = append(t.timeColumns, i)
		}
	}
	slices.SortStableFunc(t.timeColumns, func(a, b int) int {
		return vocabulary.RankOfTime(t.Headings[b]) - vocabulary.RankOfTime(t.Headings[a])
	})
}

func invalidDateMessage(heading, cell string) i18n.Text {
	return i18n.T(
		"exchange.invalidDate", "The value “{{.value}}” in the column {{.column}} is not a date. Use a format such as 2026-04-03 14:05.",
		"column", heading, "value", truncateSample(cell),
	)
}

// earliest returns the earliest known time, by which the ticket must have existed.
func (t *rowTimes) earliest() time.Time {
	known := slices.DeleteFunc([]time.Time{t.created, t.changed, t.resolved, t.closed}, time.Time.IsZero)
	if len(known) == 0 {
		return time.Time{}
	}
	return slices.MinFunc(known, time.Time.Compare)
}

// completionTimes returns when a ticket in the given phase was resolved and closed; both are zero for an active ticket. The time of the
// phase itself is estimated from the other times if the row lacks it, but the resolution time of a closed ticket is not.
func (t *rowTimes) completionTimes(phase string) (resolved, closed time.Time) {
	last := t.changed
	if last.IsZero() {
		if last = t.created; t.lastComment.After(last) {
			last = t.lastComment // people were still working on it
		}
	}
	switch phase {
	case "resolved":
		resolved, closed = firstNonZeroTime(t.resolved, t.closed, last), t.closed
	case "closed":
		closed = firstNonZeroTime(t.closed, t.resolved, last)
		resolved = t.resolved
	}
	if hour, minute, _ := closed.Clock(); hour+minute == 0 && resolved.After(closed) && resolved.Sub(closed) < 24*time.Hour {
		closed = resolved // A closing date without a time of day must not erase that of the resolution.
	}
	if resolved.After(closed) && !closed.IsZero() {
		resolved = closed
	}
	return resolved, closed
}

func firstNonZeroTime(moments ...time.Time) time.Time {
	for _, moment := range moments {
		if !moment.IsZero() {
			return moment
		}
	}
	return time.Time{}
}

// stampOrZero returns the stamp of a time. The zero time returns 0, so that the edit's own time applies.
func stampOrZero(at time.Time) clock.Stamp {
	if at.IsZero() {
		return 0
	}
	return stamp(at)
}
