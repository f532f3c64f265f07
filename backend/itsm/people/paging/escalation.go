package paging

import (
	"strconv"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/people/rota"
)

// Schedule is an on-call rota with the id of its record.
type Schedule struct {
	ID record.ID
	*rota.Rota
}

// Escalation is the sequence of pages for an open, unassigned incident, beginning with the person on call.
type Escalation struct {
	Incident *record.State
	// Start is the edit that began the escalation; see StartOf. Earlier pages and acknowledgements do not count.
	Start record.Origin
	// NotBefore is the earliest time for a further page, such as when the incident's priority was raised.
	NotBefore time.Time
	// Grace delays the first page.
	Grace time.Duration
	// Schedules are those that apply to the incident, in order of precedence.
	Schedules []Schedule
	// Directory is optional. Without it, everybody in the schedules can be paged, and nobody else.
	Directory Directory
}

// StartOf returns the edit that began an open incident's current escalation: the latest of those that created, unassigned, resumed or
// reopened it. If byTeam is true, its team has a schedule of its own, and so the edit that set the team counts too.
func StartOf(incident *record.State, byTeam bool) record.Origin {
	var candidates []record.Origin
	if phases := incident.Fields[trait.FieldPhases].Items; len(phases) > 0 {
		last := phases[len(phases)-1]
		if last.Value.AsNamed()[trait.ItemText].AsText() != string(workflow.Open) { // the leader has not logged the transition yet
			last.Origin = incident.Origin(trait.FieldStatus)
		}
		candidates = append(candidates, last.Origin)
	}
	if len(incident.Shown(trait.FieldAssignee)) == 0 {
		candidates = append(candidates, incident.Origin(trait.FieldAssignee))
	}
	if byTeam {
		candidates = append(candidates, incident.Origin(trait.FieldTeam))
	}
	start := incident.Created
	for _, origin := range candidates {
		if origin.At > start.At {
			start = origin
		}
	}
	return start
}

// pageID returns the id, equal on every device, of the escalation's page with this number, counted from 0. For an incident's first
// escalation it is the one that earlier releases record. Later escalations include the edit that began them, because a repeated id would
// alert nobody.
func (e *Escalation) pageID(number int) record.ID {
	name := "call " + strconv.Itoa(number)
	if e.Start.Edit != e.Incident.Created.Edit {
		name += " " + e.Start.Edit.String()
	}
	return uuid.NewSHA1(e.Incident.ID, []byte(name))
}

// unrecordedMax bounds the pages that are computed beyond the recorded ones. It is enough for more than a month without a leader.
const unrecordedMax = 1000

// Pages returns an escalation's on-call pages, oldest first: those that the leader has recorded, followed by those that have fallen due
// since, up to now and at most unrecordedMax. next is when another one may fall due.
func (e *Escalation) Pages(now time.Time) (pages []Page, next time.Time) {
	pages = RecordedSince(e.Incident, e.Start.At.Time())
	at := clock.Later(e.Start.At.Time(), e.NotBefore)
	if len(pages) > 0 {
		at = clock.Later(at, pages[len(pages)-1].Due)
	} else if at = at.Add(e.Grace); e.Grace == 0 {
		now = clock.Later(now, at) // the first page does not wait for a clock that is behind the author's
	}
	for limit := len(pages) + unrecordedMax; !at.After(now) && len(pages) < limit; {
		c := e.chainAt(at)
		switch person, due := c.next(pages); {
		case person == record.ID{}:
			at = e.nextShiftStart(at, now.Add(shiftLookahead))
		case !due.After(at):
			pages = append(pages, Page{
				ID: e.pageID(len(pages)), Incident: e.Incident.ID, Person: person, Rota: c.rota, Number: len(pages), Due: at,
				Failure: c.failure,
			})
		case c.failure != Failure{}: // somebody who comes on call does not wait for the fallback
			at = e.nextShiftStart(at, due)
		default:
			at = due
		}
	}
	for i := 1; i < len(pages); i++ {
		if before := pages[i-1].Person; before != pages[i].Person && pages[i].Due.After(pages[i-1].Due) {
			pages[i].EscalatedFrom = before
		}
	}
	if !at.After(now) { // the limit is reached
		at = now.Add(shiftLookahead)
	}
	return pages, at
}

// shiftLookahead is how far beyond the present the end of a gap between shifts is looked for.
const shiftLookahead = 24 * time.Hour

// nextShiftStart returns the earliest start of a shift in any schedule that is later than after, or limit if there is none before it.
func (e *Escalation) nextShiftStart(after, limit time.Time) time.Time {
	start := limit
	for _, schedule := range e.Schedules {
		for _, shift := range schedule.Shifts(after, start) {
			if shift.From.After(after) {
				start = Earlier(start, shift.From)
			}
		}
	}
	return start
}

// Earlier returns the earlier of two times, of which a zero one means never.
func Earlier(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}
