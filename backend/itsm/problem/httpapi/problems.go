package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/problem"
	problemservice "holdfast/backend/itsm/problem/service"
	"holdfast/backend/itsm/ticket"
)

// ProblemCandidate is a group of similar incidents that probably have the same cause.
type ProblemCandidate struct {
	Incidents []api.RecordSummary `json:"incidents" doc:"oldest first"`
	Service   *api.Ref            `json:"service"`
	Words     []string            `json:"words" doc:"the words that all their titles have in common"`
	From      time.Time           `json:"from"`
	To        time.Time           `json:"to"`
	Reason    i18n.Text           `json:"reason" doc:"why they are shown, in one sentence"`
}

// ProblemCandidates lists the groups, largest first.
type ProblemCandidates struct {
	Candidates []ProblemCandidate `json:"candidates"`
}

// KnownError is a problem with a workaround.
type KnownError struct {
	Problem    api.RecordSummary `json:"problem"`
	Workaround string            `json:"workaround" doc:"HTML, sanitised"`
	Text       string            `json:"text" doc:"the workaround as it was written"`
	Service    *api.Ref          `json:"service"`
	Likeness   float64           `json:"likeness" doc:"the similarity of its title and symptoms to the text, from 0 to 1"`
}

// KnownErrorList lists known errors, best match first.
type KnownErrorList struct {
	Errors []KnownError `json:"errors"`
}

// WorkaroundSent says how many requesters received a workaround.
type WorkaroundSent struct {
	Told int `json:"told"`
}

// WorkaroundView previews the workaround for the requesters of a problem's open incidents.
type WorkaroundView struct {
	HTML string                 `json:"html" doc:"the rendered workaround, sanitised; empty if there is none"`
	To   []api.AffectedIncident `json:"to" doc:"incidents whose requesters have not received it yet"`
	Told int                    `json:"told" doc:"the number of requesters who have already received this text"`
}

type knownErrorsInput struct {
	Text    string `query:"text" doc:"the text to match; without it, all known errors of the service are returned"`
	Service string `query:"service" doc:"the id of a service: only its known errors, and those of no service"`
	Limit   int    `query:"limit" default:"5" minimum:"1" maximum:"100"`
}

type workaroundInput struct {
	api.ByID
	Body struct {
		Text      string   `json:"text,omitempty" doc:"the message; defaults to the problem's workaround"`
		Incidents []string `json:"incidents,omitempty" doc:"the ids of the incidents to notify; defaults to all open ones"`
	}
}

type createProblemInput struct {
	Body struct {
		Incidents []string       `json:"incidents" minItems:"1" doc:"the ids of the incidents"`
		Fields    map[string]any `json:"fields,omitempty" doc:"the problem's fields; title and service default to those of the first incident"`
	}
}

// registerProblems adds the routes that list problem candidates and known errors, create a problem from incidents, and preview or send its
// workaround.
func (s routes) registerProblems(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/problems/candidates", "problem-candidates",
		"List groups of similar incidents that may indicate a problem",
		s.listCandidates,
	)
	api.Handle(
		router, http.MethodGet, "/problems/known-errors", "known-errors",
		"List problems that have a workaround, by service and text", s.listKnownErrors,
	)
	api.Handle(
		router, http.MethodPost, "/problems/behind", "make-problem", "Create a problem from incidents and link them to it", s.createProblem,
	)
	api.Handle(
		router, http.MethodGet, "/problems/{id}/workaround", "see-workaround", "Preview a problem's workaround and its recipients",
		s.previewWorkaround,
	)
	api.Handle(
		router,
		http.MethodPost,
		"/problems/{id}/workaround",
		"send-workaround",
		"Send the workaround to the requesters of a problem's open incidents, once each",
		s.sendWorkaround,
	)
}

// Candidates are found among the newest incidents, up to this age in days and this count.
const (
	candidateDays         = 14
	maxCandidateIncidents = 2000
)

// listCandidates groups recent incidents without a known cause by similarity, and returns each group as a possible problem.
func (s routes) listCandidates(ctx context.Context, _ *api.None) (*api.Body[ProblemCandidates], error) {
	v, err := s.Services(ctx, "api.candidates")
	if err != nil {
		return nil, err
	}
	reports, err := recentUnexplainedIncidents(v, v.Now().AddDate(0, 0, -candidateDays))
	if err != nil {
		return nil, err
	}
	list := ProblemCandidates{Candidates: []ProblemCandidate{}}
	for _, group := range problem.Clusters(reports) {
		list.Candidates = append(list.Candidates, candidateView(v, group))
	}
	return api.Respond(list, nil)
}

// recentUnexplainedIncidents returns the incidents created since a time that have no linked cause, newest first. It leaves out those whose
// title was erased or that moved to another site, and stops after the page on which it reaches maxCandidateIncidents.
func recentUnexplainedIncidents(v *api.Services, since time.Time) ([]problem.Report, error) {
	table := v.Tables.For(ticket.Incident)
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
			if caused, err := hasKnownCause(v, table, row); err != nil || caused {
				if err != nil {
					return nil, err
				}
				continue
			}
			if row.Title == record.Removed {
				continue // erased titles would all match each other
			}
			if slices.Contains(table.Values(row, query.FacetPhase), desk.PhaseMoved) {
				continue // it would match itself under its new number
			}
			report := problem.Report{ID: row.ID, Title: row.Title, At: row.Created.Time()}
			if keys := table.Values(row, trait.FieldService); len(keys) > 0 {
				report.Service, _ = api.ParseID(keys[0])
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
func hasKnownCause(v *api.Services, table *query.Table, row *query.Row) (bool, error) {
	if len(table.Values(row, record.FieldLinks)) == 0 && len(v.Tables.LinkingTo(row.ID)) == 0 {
		return false, nil
	}
	state, err := v.Store.View(row.ID)
	if err != nil || state == nil {
		return false, err
	}
	links, err := v.Desk.Links(state)
	for _, l := range links {
		if l.As == link.CausedBy {
			return true, err
		}
	}
	return false, err
}

// candidateView describes a non-empty group of similar incidents by their period, service and common title words.
func candidateView(v *api.Services, group []problem.Report) ProblemCandidate {
	first, last := group[0], group[len(group)-1]
	view := ProblemCandidate{
		Incidents: []api.RecordSummary{}, Service: v.Ref(first.Service), From: first.At, To: last.At, Words: problem.Keywords(first.Title),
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

// listKnownErrors returns up to in.Limit known errors whose title or symptoms resemble a text, best match first. If the text has no
// keywords, every known error matches. With a service, it leaves out those of other services.
func (s routes) listKnownErrors(ctx context.Context, in *knownErrorsInput) (*api.Body[KnownErrorList], error) {
	v, err := s.Services(ctx, "api.knownErrors")
	if err != nil {
		return nil, err
	}
	wanted := problem.Keywords(in.Text)
	list := KnownErrorList{Errors: []KnownError{}}
	table := v.Tables.For(problem.Problem)
	for _, id := range table.Matching(map[string][]string{problem.FieldKnownError: {query.Yes}}) {
		state, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if state == nil || state.Archived {
			continue
		}
		service := state.Shown(problem.FieldService).AsRef()
		ofService := in.Service != "" && service.String() == in.Service
		title := problem.Keywords(state.Shown("title").AsText())
		similarity := problem.Similarity(wanted, title)
		if len(problem.CommonWords(title, wanted)) > 1 { // a typed sentence contains many unrelated words
			similarity = max(similarity, problem.Coverage(title, wanted))
		}
		similarity = max(
			similarity,
			problem.Coverage(wanted, problem.Keywords(state.Shown("title").AsText()+" "+state.Shown(problem.FieldSymptoms).AsText())),
		)
		if in.Service != "" && !ofService && service != (record.ID{}) || len(wanted) > 0 && similarity < problem.MinSuggestionScore {
			continue
		}
		text := state.Shown(problem.FieldWorkaround).AsText()
		list.Errors = append(
			list.Errors,
			KnownError{
				Problem: v.RecordSummary(id), Workaround: v.RenderMarkdown(text), Text: text, Service: v.Ref(service), Likeness: similarity,
			},
		)
	}
	slices.SortStableFunc(list.Errors, func(a, b KnownError) int {
		return cmp.Or(cmp.Compare(b.Likeness, a.Likeness), cmp.Compare(a.Problem.Title, b.Problem.Title))
	})
	list.Errors = list.Errors[:min(in.Limit, len(list.Errors))]
	return api.Respond(list, nil)
}

// createProblem creates a problem from incidents and links them to it.
func (s routes) createProblem(ctx context.Context, in *createProblemInput) (*api.Body[api.RecordView], error) {
	const op = "api.makeProblem"
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, err
	}
	incidents, err := api.ParseIDs(in.Body.Incidents)
	if err != nil {
		return nil, err
	}
	kind, _ := v.Kinds.Kind(problem.Problem)
	pairs, err := v.ParseFieldValues(kind, in.Body.Fields)
	if err != nil {
		return nil, err
	}
	fields := map[string]record.Value{}
	for _, pair := range pairs {
		fields[pair.Field] = pair.Value
	}
	state, err := problemservice.CreateFromIncidents(ctx, v.Desk, v.Actor, incidents, fields)
	if err != nil {
		return nil, err
	}
	return api.Respond(v.RecordView(state), nil)
}

// previewWorkaround returns a problem's rendered workaround and the incidents whose requesters would receive it. Nothing is sent.
func (s routes) previewWorkaround(ctx context.Context, in *api.ByID) (*api.Body[WorkaroundView], error) {
	v, state, err := s.LoadRecord(ctx, "api.seeWorkaround", in.ID)
	if err != nil {
		return nil, err
	}
	recipients, err := problemservice.RecipientsOfWorkaround(v.Desk, v.Actor.Person, state.ID, "")
	if err != nil {
		return nil, err
	}
	view := WorkaroundView{HTML: v.RenderMarkdown(recipients.Text), To: []api.AffectedIncident{}, Told: len(recipients.AlreadySent)}
	for _, incident := range recipients.To {
		view.To = append(view.To, affectedIncident(v, incident))
	}
	return api.Respond(view, nil)
}

// affectedIncident returns an incident's summary with its requester's name.
func affectedIncident(v *api.Services, incident *record.State) api.AffectedIncident {
	requester := incident.Shown(trait.FieldCallerName).AsText()
	if person := v.Ref(incident.Shown(trait.FieldCaller).AsRef()); person != nil {
		requester = person.Title
	}
	return api.AffectedIncident{Incident: v.RecordSummary(incident.ID), Caller: requester}
}

// describeTransition sets view.FixEffect to what a transition that fixes a problem would do to its open incidents.
func describeTransition(v *api.Services, step *desk.OfferedTransition, view *api.Transition) {
	view.FixEffect = fixEffectView(v, step.Incidents)
}

// fixEffectView lists the incidents that applying a problem's fix would resolve, and those that would stay open. It returns nil for nil
// outcomes.
func fixEffectView(v *api.Services, outcomes *desk.IncidentOutcomes) *api.ProblemFixEffect {
	if outcomes == nil {
		return nil
	}
	view := &api.ProblemFixEffect{
		When: []api.ShownWhen{{Field: problem.FieldResolutionCode, Values: []string{problem.FixApplied}}}, Solved: []api.AffectedIncident{},
		Open: []api.RecordSummary{},
	}
	for _, incident := range outcomes.Resolved {
		view.Solved = append(view.Solved, affectedIncident(v, incident))
	}
	for _, incident := range outcomes.Open {
		view.Open = append(view.Open, v.RecordSummary(incident.ID))
	}
	return view
}

// sendWorkaround sends a workaround to the requesters of a problem's open incidents, or of the named ones, skipping those who already
// have it.
func (s routes) sendWorkaround(ctx context.Context, in *workaroundInput) (*api.Body[WorkaroundSent], error) {
	v, state, err := s.LoadRecord(ctx, "api.sendWorkaround", in.ID)
	if err != nil {
		return nil, err
	}
	only, err := api.ParseIDs(in.Body.Incidents)
	if err != nil {
		return nil, err
	}
	notified, err := problemservice.SendWorkaround(ctx, v.Desk, v.Actor, state.ID, in.Body.Text, only...)
	return api.Respond(WorkaroundSent{notified}, err)
}
