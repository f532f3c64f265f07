package service

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/itsm/routing"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

// incidentDirectory is the paging.Directory of one incident.
type incidentDirectory struct {
	records  *desk.RecordCache
	incident *record.State
}

// Obstacle implements paging.Directory.
func (d incidentDirectory) Obstacle(id record.ID, at time.Time) paging.Cause {
	switch person := d.records.Get(id); {
	case person == nil || !identity.IsActive(person):
		return paging.Inactive
	case !identity.MayRead(d.records.Reader(), id, d.incident):
		return paging.NoAccess
	case d.records.AbsentUntil(person, d.incident.Space.Site(), at) != "":
		return paging.Absent
	}
	return ""
}

// Fallbacks returns the agents of the incident's team, everybody in the team that it is restricted to, and the administrators.
func (d incidentDirectory) Fallbacks() []record.ID {
	type key struct{ team, restrictedTo record.ID }
	s, teams := d.records, key{d.incident.Ref(trait.FieldTeam), d.incident.RestrictedTo()}
	return desk.Memoise(s, teams, func() (people []record.ID) {
		if team := s.Get(teams.team); team != nil && !team.Archived {
			people = slices.DeleteFunc(leadAndMembers(s, team), func(id record.ID) bool { return !s.Desk().IsAgent(id) })
		}
		if team := s.Get(teams.restrictedTo); team != nil {
			people = append(people, leadAndMembers(s, team)...)
		}
		return append(people, administrators(s)...)
	})
}

// leadAndMembers returns a team's lead, who may be zero, followed by its members.
func leadAndMembers(s *desk.RecordCache, team *record.State) []record.ID {
	return append([]record.ID{team.Ref(identity.FieldLead)}, s.MembersOf(team.ID)...)
}

// administrators returns the people who may grant roles. The desk ensures that one of them is active.
func administrators(s *desk.RecordCache) (people []record.ID) {
	for _, role := range site.RolesWith(s.Desk(), policy.RoleGrant) {
		for _, person := range s.Find(identity.Person, map[string][]string{identity.FieldRoles: {role}}) {
			people = append(people, person.ID)
		}
	}
	return people
}

// usesPagingAt reports whether any of the present rotas existed at a time. An organisation without a rota does not use paging.
func usesPagingAt(s *desk.RecordCache, at clock.Stamp) bool {
	return slices.ContainsFunc(rotasByPrecedence(s), func(state *record.State) bool { return !at.Time().Before(state.Created.At.Time()) })
}

// highestPriority returns the key of the priority that every rota pages for, as a list.
func highestPriority(d *desk.Desk) []string { return pagedPriorities(d, &record.State{}) }

// unscheduledCandidates returns the incidents for which unscheduledEscalation may page, according to the lists. One that is older than
// every rota counts only for a day after its last change, which every page renews, so that an old backlog is not read.
func unscheduledCandidates(s *desk.RecordCache) []record.ID {
	d := s.Desk()
	if d.Tables() == nil {
		return nil
	}
	return slices.DeleteFunc(d.Having(ticket.Incident, unassignedFilter(highestPriority(d))), func(id record.ID) bool {
		row, _ := d.Tables().Row(id)
		return !usesPagingAt(s, row.Created) && d.Now().Sub(row.Changed.Time()) > 24*time.Hour
	})
}

// assignmentGrace is the time that automatic assignment has to find an assignee before a fallback is paged.
const assignmentGrace = time.Minute

// unscheduledEscalation returns the escalation to the fallbacks for an incident of the highest priority that no rota pages for. It returns
// nil unless the organisation used paging when the incident was created, or the incident has lost its rota during an escalation.
func unscheduledEscalation(s *desk.RecordCache, incident *record.State) *paging.Escalation {
	if !slices.Contains(highestPriority(s.Desk()), incident.Text(trait.FieldPriority)) || migration.IsUntouched(incident) {
		return nil
	}
	e := &paging.Escalation{
		Incident: incident, Directory: incidentDirectory{s, incident}, Start: paging.StartOf(incident, true),
		NotBefore: lastSet(incident, trait.FieldPriority, record.FieldArchived).Time(),
	}
	if !usesPagingAt(s, incident.Created.When()) && len(paging.RecordedSince(incident, e.Start.At.Time())) == 0 {
		return nil
	}
	if team := s.Get(incident.Ref(trait.FieldTeam)); team != nil && routing.AwaitsAssignee(s.Reader(), incident, team) {
		e.Grace = assignmentGrace
	}
	return e
}

// FailedPages returns the first page of each period in which a record's pages went to a fallback, oldest first. It includes earlier
// escalations, and pages that the leader has not recorded yet.
func FailedPages(s *desk.RecordCache, state *record.State, now time.Time) []paging.Page {
	current, _ := unansweredPagesOf(s, state, now)
	if len(current) == 0 && state.Kind == ticket.Incident {
		current = loggedPages(s, state, now)
	}
	pages := append(paging.RecordedSince(state, time.Time{}), unrecorded(current)...)
	pages = slices.CompactFunc(pages, func(a, b paging.Page) bool { return a.Failure == b.Failure })
	return slices.DeleteFunc(pages, func(p paging.Page) bool { return p.Failure == paging.Failure{} })
}
