package service

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/itsm/people/rota"
	"holdfast/backend/itsm/ticket"
)

// RotaOf reads an on-call rota together with its temporary overrides (covers).
func RotaOf(s *desk.RecordCache, state *record.State, now time.Time) rota.Rota {
	return rota.FromRecord(state, s.Referring(rota.KindCover, rota.FieldRota, state.ID), s.Get, now)
}

// OpenPages returns each active person's newest page for every open incident that is neither assigned nor acknowledged, whether or not
// the leader has recorded it. No Due is after now. next is when another page may fall due, or zero. It reads only the unassigned incidents
// of the priorities that page; read errors are kept for s.Err.
func OpenPages(s *desk.RecordCache, now time.Time) (pages []paging.Page, next time.Time) {
	for _, incident := range pageableIncidents(s) {
		open, due := openPagesOf(s, incident, now)
		pages, next = append(pages, open...), paging.Earlier(next, due)
	}
	return pages, next
}

// UnansweredPages returns all on-call pages of active people for open incidents that are not assigned, acknowledged or taken over by a
// major incident's lead, including pages that a newer one has replaced. Each group holds one person's pages for one incident, oldest
// first, and is not empty.
func UnansweredPages(s *desk.RecordCache, now time.Time) (groups [][]paging.Page) {
	for _, incident := range pageableIncidents(s) {
		pages, _ := unansweredPagesOf(s, incident, now)
		for _, newest := range paging.NewestPerPerson(pages) {
			groups = append(groups, slices.DeleteFunc(slices.Clone(pages), func(p paging.Page) bool { return p.Person != newest.Person }))
		}
	}
	return groups
}

// openPagesOf returns each active person's newest on-call page for an incident, and when another may fall due. It returns none unless the
// incident is open, unassigned and unacknowledged.
func openPagesOf(s *desk.RecordCache, incident *record.State, now time.Time) (open []paging.Page, next time.Time) {
	pages, next := unansweredPagesOf(s, incident, now)
	return paging.NewestPerPerson(pages), next
}

// unansweredPagesOf returns all pages of active people in a record's unanswered escalation, oldest first, and when another may fall due.
// People who may not read the incident are not paged.
func unansweredPagesOf(s *desk.RecordCache, incident *record.State, now time.Time) (unanswered []paging.Page, next time.Time) {
	escalation := unansweredEscalation(s, incident, now)
	if escalation == nil {
		return nil, time.Time{}
	}
	pages, next := escalation.Pages(now)
	for _, page := range pages {
		if person := s.Get(page.Person); person != nil && identity.IsActive(person) && identity.MayRead(s.Reader(), person.ID, incident) {
			page.Due = paging.Earlier(page.Due, now)
			unanswered = append(unanswered, page)
		}
	}
	return unanswered, next
}

// PageNotice returns the notification for a page. Its AlertID is the same before and after the leader has recorded the page.
func PageNotice(s *desk.RecordCache, p paging.Page) notification.Notice {
	incident := cmp.Or(s.Get(p.Incident), &record.State{ID: p.Incident})
	return notification.ForPage(incident, &p)
}

// pageableIncidents returns the incidents that the lists show as open and unassigned with a priority and team that a rota pages for,
// and those that may page a fallback for lack of a rota, oldest first. A rota does not page for incidents that are older than it.
func pageableIncidents(s *desk.RecordCache) []*record.State {
	d := s.Desk()
	ids := unscheduledCandidates(s)
	for _, state := range rotasByPrecedence(s) {
		wanted := unassignedFilter(pagedPriorities(d, state))
		if team := state.Ref(trait.FieldTeam); team != (record.ID{}) {
			wanted[trait.FieldTeam] = []string{team.String()}
		}
		for _, id := range d.Having(ticket.Incident, wanted) {
			if !isListedAsOlder(d.Tables(), id, state.Created.At) {
				ids = append(ids, id)
			}
		}
	}
	return slices.Compact(s.OfKind(ticket.Incident, ids))
}

// unassignedFilter returns the list filter for open, unassigned tickets with one of the given priorities.
func unassignedFilter(priorities []string) map[string][]string {
	return map[string][]string{
		query.FacetPhase: {string(workflow.Open)}, trait.FieldAssignee: {query.None}, trait.FieldPriority: priorities,
	}
}

// isListedAsOlder reports whether the lists, which may be nil, show that a record was created before a time.
func isListedAsOlder(tables *query.Tables, id record.ID, than clock.Stamp) bool {
	if tables == nil {
		return false
	}
	row, listed := tables.Row(id)
	return listed && row.Created.Time().Before(than.Time())
}

// rotasByPrecedence returns all rotas, those of a team before the general ones.
func rotasByPrecedence(s *desk.RecordCache) []*record.State {
	type key struct{}
	return desk.Memoise(s, key{}, func() []*record.State {
		rotas := s.Find(rota.Kind, nil)
		slices.SortStableFunc(rotas, func(a, b *record.State) int {
			return len(b.Shown(trait.FieldTeam)) - len(a.Shown(trait.FieldTeam))
		})
		return rotas
	})
}

// pagedPriorities returns the keys of the priorities that a rota pages for.
func pagedPriorities(d *desk.Desk, rotaRecord *record.State) (keys []string) {
	for i, level := range d.Rulebook().Priorities.Priorities() {
		if int64(i) < max(rotaRecord.Integer(rota.FieldPriority), 1) {
			keys = append(keys, level.Key)
		}
	}
	return keys
}

// pagesFor reports whether a rota is responsible for an incident, by its team, priority and age. An import by API pages nobody.
func pagesFor(d *desk.Desk, rotaRecord, incident *record.State) bool {
	team := rotaRecord.Ref(trait.FieldTeam)
	return (team == record.ID{} || team == incident.Ref(trait.FieldTeam)) &&
		slices.Contains(pagedPriorities(d, rotaRecord), incident.Text(trait.FieldPriority)) &&
		!incident.Created.When().Time().Before(rotaRecord.Created.At.Time()) && !migration.IsUntouched(incident)
}

// IsPagedFor reports whether an on-call schedule is responsible for a record, so that giving it an assignee would stop its pages.
func IsPagedFor(s *desk.RecordCache, state *record.State) bool {
	return state.Kind == ticket.Incident &&
		slices.ContainsFunc(rotasByPrecedence(s), func(schedule *record.State) bool { return pagesFor(s.Desk(), schedule, state) })
}

// scheduleOf returns the on-call schedule in a rota record as it stands at now, with the record's id. The result is cached in s.
func scheduleOf(s *desk.RecordCache, state *record.State, now time.Time) paging.Schedule {
	type key struct {
		rota record.ID
		now  int64
	}
	return desk.Memoise(s, key{state.ID, now.UnixNano()}, func() paging.Schedule {
		return paging.Schedule{ID: state.ID, Rota: new(RotaOf(s, state, now))}
	})
}

// escalationOf returns an incident's current paging escalation, which holds the rotas that page for it and when it began, whatever its
// status and assignee. It returns nil if the incident does not page.
func escalationOf(s *desk.RecordCache, incident *record.State, now time.Time) *paging.Escalation {
	e, byTeam := &paging.Escalation{Incident: incident, Directory: incidentDirectory{s, incident}}, false
	var responsibleSince []clock.Stamp // so that widening a rota's scope pages from then on, and not for the past
	for _, state := range rotasByPrecedence(s) {
		if pagesFor(s.Desk(), state, incident) {
			e.Schedules, byTeam = append(e.Schedules, scheduleOf(s, state, now)), byTeam || state.Ref(trait.FieldTeam) != record.ID{}
			responsibleSince = append(responsibleSince, lastSet(state, rota.FieldPriority, trait.FieldTeam, record.FieldArchived))
		}
	}
	if len(e.Schedules) == 0 {
		return unscheduledEscalation(s, incident)
	}
	e.Start = paging.StartOf(incident, byTeam)
	e.NotBefore = max(slices.Min(responsibleSince), lastSet(incident, trait.FieldPriority, record.FieldArchived)).Time()
	return e
}

// lastSet returns when the last of some fields was set, or else when the record was created.
func lastSet(state *record.State, fields ...string) clock.Stamp {
	last := state.Created.At
	for _, field := range fields {
		last = max(last, state.Origin(field).At)
	}
	return last
}

// awaitsAssignee reports whether a record is an open incident without an assignee.
func awaitsAssignee(d *desk.Desk, state *record.State) bool {
	return state.Kind == ticket.Incident && !state.Archived && state.Ref(trait.FieldAssignee) == record.ID{} &&
		d.PhaseOf(state) == string(workflow.Open)
}

// unansweredEscalation returns the paging escalation of an open, unassigned incident. It returns nil if it does not page, if somebody
// has acknowledged a page, or if somebody leads its major incident.
func unansweredEscalation(s *desk.RecordCache, incident *record.State, now time.Time) *paging.Escalation {
	e, _ := escalationOrAnswer(s, incident, now)
	return e
}

// escalationOrAnswer returns either the running escalation of an open, unassigned incident, or what has stopped it. Both are nil for any
// other record, and if the incident does not page.
func escalationOrAnswer(s *desk.RecordCache, incident *record.State, now time.Time) (*paging.Escalation, *Answer) {
	if !awaitsAssignee(s.Desk(), incident) {
		return nil, nil
	}
	e := escalationOf(s, incident, now)
	if e == nil {
		return nil, nil
	}
	if entry, acknowledged := paging.FirstAcknowledgement(incident, e.Start.At); acknowledged {
		return nil, &Answer{Incident: incident.ID, Person: entry.Person, At: entry.At}
	}
	for _, state := range s.Referring(major.Kind, major.FieldIncident, incident.ID) {
		switch ended := lastSet(state, trait.FieldStatus, major.FieldLead); {
		case state.Ref(major.FieldLead) == record.ID{}:
		case major.IsOngoing(state), state.Text(trait.FieldStatus) != major.Rejected && ended > e.Start.At:
			return nil, &Answer{
				Incident: incident.ID, Person: state.Ref(major.FieldLead), Major: state.ID, At: lastSet(state, major.FieldLead).Time(),
			}
		case ended.Time().After(e.NotBefore): // nobody was paged while it had a lead
			e.NotBefore = ended.Time()
		}
	}
	return e, nil
}
