package exchange

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/dates"
	"holdfast/backend/exchange/vocabulary"
)

// moments are the instants in a ticket's life that its row tells; zero: it does not.
type moments struct {
	created, changed, resolved, closed time.Time
	said                               time.Time // the last reply or note
}

// instant reads a date of any column of the table.
func (t *Table) instant(cell string) (time.Time, bool) {
	for _, order := range t.orders {
		if order != dates.Unknown {
			return dates.Read(cell, order, t.zone)
		}
	}
	return dates.Read(cell, dates.Unknown, t.zone)
}

// momentsOf reads the dates of a row, each as its column spells them.
func (t *Table) momentsOf(cells []string) (m moments, problem string) {
	places := map[string]*time.Time{
		vocabulary.CreatedAt: &m.created, vocabulary.ChangedAt: &m.changed, trait.FieldResolvedAt: &m.resolved, trait.FieldClosedAt: &m.closed,
	}
	for i, target := range t.targets {
		place := places[target]
		if place == nil || !place.IsZero() || isNothing(cells[i]) {
			continue
		}
		at, ok := dates.Read(cells[i], t.orders[i], t.zone)
		if !ok {
			return m, notADate(t.Headings[i], cells[i])
		}
		*place = at
	}
	if m.created.IsZero() {
		m.created = m.earliest()
	}
	m.said = t.lastSaid(cells)
	return m, ""
}

// lastSaid gives when somebody said something on the ticket last; zero: nobody did, or nobody knows when.
func (t *Table) lastSaid(cells []string) (last time.Time) {
	for i, target := range t.targets {
		if !slices.Contains(lists, target) {
			continue
		}
		if at, ok := t.instantIn(i, remarkOf(strings.TrimSpace(cells[i])).when); ok && at.After(last) {
			last = at
		}
	}
	return last
}

func notADate(heading, cell string) string {
	return fmt.Sprintf("The column %s says %q, which is no date. Write it as 2026-04-03 14:05.", heading, shortened(cell))
}

// earliest gives the first instant that is known: a ticket was there when something became of it.
func (m *moments) earliest() time.Time {
	known := slices.DeleteFunc([]time.Time{m.created, m.changed, m.resolved, m.closed}, time.Time.IsZero)
	if len(known) == 0 {
		return time.Time{}
	}
	return slices.MinFunc(known, time.Time.Compare)
}

// finished gives when a ticket was resolved and closed, as far as its state and its row say so.
func (m *moments) finished(phase string) (resolved, closed time.Time) {
	last := m.changed
	if last.IsZero() {
		if last = m.created; m.said.After(last) {
			last = m.said // people were still at it
		}
	}
	switch phase {
	case "resolved":
		resolved = firstMoment(m.resolved, m.closed, last)
	case "closed":
		closed = firstMoment(m.closed, m.resolved, last)
		resolved = m.resolved
	}
	if resolved.After(closed) && !closed.IsZero() {
		resolved = closed
	}
	return resolved, closed
}

func firstMoment(moments ...time.Time) time.Time {
	for _, moment := range moments {
		if !moment.IsZero() {
			return moment
		}
	}
	return time.Time{}
}

// on gives the stamp of an instant; none for none, which leaves it to the edit.
func on(at time.Time) clock.Stamp {
	if at.IsZero() {
		return 0
	}
	return stamp(at)
}
