package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/problem"
	problemservice "holdfast/backend/itsm/problem/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// ProblemCandidates lists the groups, largest first.
type ProblemCandidates struct {
	Candidates []problemservice.ProblemCandidate `json:"candidates"`
}

// KnownError is a problem with a workaround.
type KnownError struct {
	Problem    site.RecordSummary `json:"problem"`
	Workaround string             `json:"workaround" doc:"HTML, sanitised"`
	Text       string             `json:"text" doc:"the workaround as it was written"`
	Service    *site.Ref          `json:"service"`
	Likeness   float64            `json:"likeness" doc:"the similarity of its title and symptoms to the text, from 0 to 1"`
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
	HTML string                  `json:"html" doc:"the rendered workaround, sanitised; empty if there is none"`
	To   []site.AffectedIncident `json:"to" doc:"incidents whose requesters have not received it yet"`
	Told int                     `json:"told" doc:"the number of requesters who have already received this text"`
}

type knownErrorsInput struct {
	Text    string `query:"text" doc:"the text to match; without it, all known errors of the service are returned"`
	Service string `query:"service" doc:"the id of a service: only its known errors, and those of no service"`
	Limit   int    `query:"limit" default:"5" minimum:"1" maximum:"100"`
}

type workaroundInput struct {
	web.ByID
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
func (s routes) registerProblems(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/problems/candidates", "problem-candidates",
		"List groups of similar incidents that may indicate a problem",
		s.listCandidates,
	)
	web.Handle(
		router, http.MethodGet, "/problems/known-errors", "known-errors",
		"List problems that have a workaround, by service and text", s.listKnownErrors,
	)
	web.Handle(
		router, http.MethodPost, "/problems/behind", "make-problem", "Create a problem from incidents and link them to it", s.createProblem,
	)
	web.Handle(
		router, http.MethodGet, "/problems/{id}/workaround", "see-workaround", "Preview a problem's workaround and its recipients",
		s.previewWorkaround,
	)
	web.Handle(
		router,
		http.MethodPost,
		"/problems/{id}/workaround",
		"send-workaround",
		"Send the workaround to the requesters of a problem's open incidents, once each",
		s.sendWorkaround,
	)
}

// listCandidates groups recent incidents without a known cause by similarity, and returns each group as a possible problem.
func (s routes) listCandidates(ctx context.Context, _ *web.None) (*web.Body[ProblemCandidates], error) {
	v, err := s.Services(ctx, "api.candidates")
	if err != nil {
		return nil, err
	}
	reports, err := problemservice.RecentUnexplainedIncidents(v, v.Now().AddDate(0, 0, -problemservice.CandidateDays))
	if err != nil {
		return nil, err
	}
	list := ProblemCandidates{Candidates: []problemservice.ProblemCandidate{}}
	for _, group := range problem.Clusters(reports) {
		list.Candidates = append(list.Candidates, problemservice.CandidateView(v, group))
	}
	return web.Respond(list, nil)
}

// listKnownErrors returns up to in.Limit known errors whose title or symptoms resemble a text, best match first. If the text has no
// keywords, every known error matches. With a service, it leaves out those of other services.
func (s routes) listKnownErrors(ctx context.Context, in *knownErrorsInput) (*web.Body[KnownErrorList], error) {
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
	return web.Respond(list, nil)
}

// createProblem creates a problem from incidents and links them to it.
func (s routes) createProblem(ctx context.Context, in *createProblemInput) (*web.Body[site.RecordView], error) {
	const op = "api.makeProblem"
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, err
	}
	incidents, err := site.ParseIDs(in.Body.Incidents)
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
	return web.Respond(v.RecordView(state), nil)
}

// previewWorkaround returns a problem's rendered workaround and the incidents whose requesters would receive it. Nothing is sent.
func (s routes) previewWorkaround(ctx context.Context, in *web.ByID) (*web.Body[WorkaroundView], error) {
	v, state, err := s.LoadRecord(ctx, "api.seeWorkaround", in.ID)
	if err != nil {
		return nil, err
	}
	recipients, err := problemservice.RecipientsOfWorkaround(v.Desk, v.Actor.Person, state.ID, "")
	if err != nil {
		return nil, err
	}
	view := WorkaroundView{HTML: v.RenderMarkdown(recipients.Text), To: []site.AffectedIncident{}, Told: len(recipients.AlreadySent)}
	for _, incident := range recipients.To {
		view.To = append(view.To, problemservice.AffectedIncident(v, incident))
	}
	return web.Respond(view, nil)
}

// sendWorkaround sends a workaround to the requesters of a problem's open incidents, or of the named ones, skipping those who already
// have it.
func (s routes) sendWorkaround(ctx context.Context, in *workaroundInput) (*web.Body[WorkaroundSent], error) {
	v, state, err := s.LoadRecord(ctx, "api.sendWorkaround", in.ID)
	if err != nil {
		return nil, err
	}
	only, err := site.ParseIDs(in.Body.Incidents)
	if err != nil {
		return nil, err
	}
	notified, err := problemservice.SendWorkaround(ctx, v.Desk, v.Actor, state.ID, in.Body.Text, only...)
	return web.Respond(WorkaroundSent{notified}, err)
}
