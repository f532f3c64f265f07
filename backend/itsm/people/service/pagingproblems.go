package service

import (
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/itsm/people/rota"
)

// PagingProblem is a reason why pages have no recipient. About names the incident or team.
type PagingProblem struct {
	About    string
	Sentence i18n.Text
}

// PagingProblems returns what keeps pages from reaching somebody on call.
func PagingProblems(records *desk.RecordCache, now time.Time) []PagingProblem {
	return append(fallbackProblems(records, now), emptyTeamProblems(records)...)
}

// fallbackProblems returns a problem for each reason for which unanswered pages are going to a fallback. It names only the newest
// incident, so that an alert storm does not bury the other problems.
func fallbackProblems(records *desk.RecordCache, now time.Time) (problems []PagingProblem) {
	pages, _ := OpenPages(records, now)
	isReported := map[paging.Failure]bool{}
	for i, page := range slices.Backward(pages) {
		isLatest := i == len(pages)-1 || pages[i+1].Incident != page.Incident
		if !isLatest || page.Failure == (paging.Failure{}) || isReported[page.Failure] {
			continue
		}
		isReported[page.Failure] = true
		number := records.Desk().NumberOf(records.Get(page.Incident))
		problems = append(problems, PagingProblem{About: number, Sentence: i18n.T(
			"people.checkFallback",
			"The page for {{.number}} has gone to a fallback. {{.cause}} Assign the incident, and check the on-call schedules under Monitoring.",
			"number", number, "cause", page.Failure.Text(records.Desk().NameOf),
		)})
	}
	return problems
}

// emptyTeamProblems returns a problem for each team whose restricted incidents have no fallback. It reads only the teams, so it works
// on the devices of outsiders, and does not reveal whether there is such an incident.
func emptyTeamProblems(records *desk.RecordCache) (problems []PagingProblem) {
	if len(records.Desk().Having(rota.Kind, nil)) == 0 {
		return nil
	}
	for _, team := range records.Find(identity.Team, nil) {
		isActive := func(person record.ID) bool { return identity.IsMember(records.Reader(), person, team.ID) }
		if identity.IsConfidential(team) && !slices.ContainsFunc(records.MembersOf(team.ID), isActive) {
			name := team.Text(identity.FieldTitle)
			problems = append(problems, PagingProblem{About: name, Sentence: i18n.T(
				"people.checkEmptyTeam",
				"Nobody can be paged for incidents that are restricted to {{.team}}, because the team has no active member. Add a member.",
				"team", name,
			)})
		}
	}
	return problems
}
