package service

import (
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/problem"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

// ProblemCandidate is a group of similar incidents that probably have the same cause.
type ProblemCandidate struct {
	Incidents []site.RecordSummary `json:"incidents" doc:"oldest first"`
	Service   *site.Ref            `json:"service"`
	Words     []string             `json:"words" doc:"the words that all their titles have in common"`
	From      time.Time            `json:"from"`
	To        time.Time            `json:"to"`
	Reason    i18n.Text            `json:"reason" doc:"why they are shown, in one sentence"`
}

// Candidates are found among the newest incidents, up to this age in days and this count.
const (
	CandidateDays         = 14
	maxCandidateIncidents = 2000
)

// recentUnexplainedIncidents returns the incidents created since a time that have no linked cause, newest first. It leaves out those whose
// title was erased or that were moved or converted, and stops after the page on which it reaches maxCandidateIncidents.
func recentUnexplainedIncidents(r *site.ReadContext, since time.Time) ([]problem.Report, error) {
	table := r.Tables.For(ticket.Incident)
	var reports []problem.Report
	for offset := 0; len(reports) < maxCandidateIncidents; offset += limit.PageRowsMax {
		page, err := table.List(query.Request{
			Filters: map[string][]string{
				query.FacetKind: {ticket.Incident},
			}, Order: query.OrderCreated, Descending: true, Offset: offset, Limit: limit.PageRowsMax,
		})
		if err != nil {
			return nil, err
		}
		for i := range page.Rows {
			row := &page.Rows[i]
			if row.Created.Time().Before(since) {
				return reports, nil
			}
			if hasKnownCause(r, table, row) {
				continue
			}
			if row.Title == record.Removed {
				continue // erased titles would all match each other
			}
			phase := table.Values(row, query.FacetPhase)
			if slices.Contains(phase, desk.PhaseMoved) ||
				slices.Contains(phase, desk.PhaseMerged) && conversion.IsFormer(r.Cache.Get(row.ID)) {
				continue // it continues under a new number
			}
			report := problem.Report{ID: row.ID, Title: row.Title, At: row.Created.Time()}
			if keys := table.Values(row, trait.FieldService); len(keys) > 0 {
				report.Service, _ = site.ParseID(keys[0])
			}
			reports = append(reports, report)
		}
		if offset+len(page.Rows) >= page.Total {
			break
		}
	}
	return reports, nil
}

// hasKnownCause reports whether an incident has a "caused by" link.
func hasKnownCause(r *site.ReadContext, table *query.Table, row *query.Row) bool {
	hasLinks := len(table.Values(row, record.FieldLinks)) > 0 || len(r.Tables.LinkingTo(row.ID)) > 0
	return hasLinks && len(r.Cache.LinkedAs(link.CausedBy, row.ID)) > 0
}

// candidateView describes a non-empty group of similar incidents by their period, service and common title words.
func candidateView(v *site.Services, group []problem.Report) ProblemCandidate {
	first, last := group[0], group[len(group)-1]
	view := ProblemCandidate{
		Incidents: []site.RecordSummary{}, Service: v.Ref(first.Service), From: first.At, To: last.At, Words: problem.Keywords(first.Title),
	}
	for _, report := range group {
		view.Incidents = append(view.Incidents, v.RecordSummary(report.ID))
		view.Words = problem.CommonWords(view.Words, problem.Keywords(report.Title))
	}
	view.Words = append([]string{}, view.Words...)
	view.Reason = candidateReason(len(group), view.Service.TitleOrEmpty(), strings.Join(view.Words, " "))
	return view
}

// candidateReason returns a sentence such as "3 incidents for Email within one day mention “login”." service is the name of their service
// and words are the words that their titles share; either may be empty.
func candidateReason(incidents int, service, words string) i18n.Text {
	switch {
	case service != "" && words != "":
		return i18n.N(
			"problem.candidateServiceWords", incidents, "{{.count}} incident for {{.service}} within one day mentions “{{.words}}”.",
			"{{.count}} incidents for {{.service}} within one day mention “{{.words}}”.", "service", service, "words", words,
		)
	case service != "":
		return i18n.N(
			"problem.candidateService", incidents, "{{.count}} incident for {{.service}} within one day.",
			"{{.count}} incidents for {{.service}} within one day.", "service", service,
		)
	case words != "":
		return i18n.N(
			"problem.candidateWords", incidents, "{{.count}} incident within one day mentions “{{.words}}”.",
			"{{.count}} incidents within one day mention “{{.words}}”.", "words", words,
		)
	}
	return i18n.N("problem.candidate", incidents, "{{.count}} incident within one day.", "{{.count}} incidents within one day.")
}

// affectedIncident returns an incident's summary with its requester's name.
func affectedIncident(v *site.Services, incident *record.State) site.AffectedIncident {
	return site.AffectedIncident{Incident: v.RecordSummary(incident.ID), Caller: site.RequesterName(v, incident)}
}

// describeTransition sets view.FixEffect to what a transition that fixes a problem would do to its open incidents.
func describeTransition(v *site.Services, step *desk.OfferedTransition, view *site.Transition) {
	view.FixEffect = fixEffectView(v, step.Incidents)
}

// fixEffectView lists the incidents that applying a problem's fix would resolve, and those that would stay open. It returns nil for nil
// outcomes.
func fixEffectView(v *site.Services, outcomes *desk.IncidentOutcomes) *site.ProblemFixEffect {
	if outcomes == nil {
		return nil
	}
	view := &site.ProblemFixEffect{
		When:   []site.ShownWhen{{Field: problem.FieldResolutionCode, Values: []string{problem.FixApplied}}},
		Solved: []site.AffectedIncident{},
		Open:   []site.RecordSummary{}, Optional: []site.AffectedIncident{},
	}
	for _, incident := range outcomes.Resolved {
		view.Solved = append(view.Solved, affectedIncident(v, incident))
	}
	for _, incident := range outcomes.Optional {
		view.Optional = append(view.Optional, affectedIncident(v, incident))
	}
	for _, incident := range slices.Concat(outcomes.Optional, outcomes.Open) {
		view.Open = append(view.Open, v.RecordSummary(incident.ID))
	}
	return view
}

// ProblemCandidates lists the groups, largest first.
type ProblemCandidates struct {
	Candidates []ProblemCandidate `json:"candidates"`
}

// ListCandidates groups recent incidents without a known cause by similarity, and returns each group as a possible problem.
func ListCandidates(_ context.Context, r *site.ReadContext) (none ProblemCandidates, err error) {
	reports, err := recentUnexplainedIncidents(r, r.Now().AddDate(0, 0, -CandidateDays))
	if err != nil {
		return none, err
	}
	list := ProblemCandidates{Candidates: []ProblemCandidate{}}
	for _, group := range problem.Clusters(reports) {
		list.Candidates = append(list.Candidates, candidateView(r.Services, group))
	}
	return list, nil
}
