package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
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

// Candidate is a group of incidents that are so alike that one problem is likely behind them.
type Candidate struct {
	Incidents []api.LinkedView `json:"incidents" doc:"oldest first"`
	Service   *api.Ref         `json:"service"`
	Words     []string         `json:"words" doc:"what all their titles say"`
	From      time.Time        `json:"from"`
	To        time.Time        `json:"to"`
	Reason    string           `json:"reason" doc:"why they are shown, in one sentence"`
}

// CandidateList are the groups, the largest first.
type CandidateList struct {
	Candidates []Candidate `json:"candidates"`
}

// KnownError is a problem with a workaround.
type KnownError struct {
	Problem    api.LinkedView `json:"problem"`
	Workaround string         `json:"workaround" doc:"HTML, sanitised"`
	Text       string         `json:"text" doc:"the workaround as it was written"`
	Service    *api.Ref       `json:"service"`
	Likeness   float64        `json:"likeness" doc:"0 to 1: how much its title and symptoms have in common with the text"`
}

// KnownErrorList are known errors, the most alike first.
type KnownErrorList struct {
	Errors []KnownError `json:"errors"`
}

// Told says how many callers were told something.
type Told struct {
	Told int `json:"told"`
}

// WorkaroundView is what the callers of a problem's open incidents would be told.
type WorkaroundView struct {
	HTML string               `json:"html" doc:"the workaround as they read it, sanitised; empty while nobody has written it down"`
	To   []api.WorkaroundGoes `json:"to" doc:"those who have not been told yet"`
	Told int                  `json:"told" doc:"how many have been told the very same"`
}

type knownErrorsInput struct {
	Text    string `query:"text" doc:"what is being typed; without one all of the service are given"`
	Service string `query:"service" doc:"the id of a service: only its known errors, and those of no service"`
	Limit   int    `query:"limit" default:"5" minimum:"1" maximum:"100"`
}

type workaroundInput struct {
	api.ByID
	Body struct {
		Text      string   `json:"text,omitempty" doc:"what to say; the problem's workaround when left out"`
		Incidents []string `json:"incidents,omitempty" doc:"ids: only their callers are told; those of all open incidents when left out"`
	}
}

type behindInput struct {
	Body struct {
		Incidents []string       `json:"incidents" minItems:"1" doc:"ids"`
		Fields    map[string]any `json:"fields,omitempty" doc:"of the problem; title and service are those of the first incident when left out"`
	}
}

func (s routes) registerProblems(router huma.API) {
	api.Handle(router, http.MethodGet, "/problems/candidates", "problem-candidates", "Similar incidents behind which a problem is likely", s.candidates)
	api.Handle(router, http.MethodGet, "/problems/known-errors", "known-errors", "Problems with a workaround, by service and by what is being typed", s.knownErrors)
	api.Handle(router, http.MethodPost, "/problems/behind", "make-problem", "Make a problem of incidents and link them with it", s.makeProblem)
	api.Handle(router, http.MethodGet, "/problems/{id}/workaround", "see-workaround", "Whom a problem's workaround would reach, and how it reads", s.seeWorkaround)
	api.Handle(
		router,
		http.MethodPost,
		"/problems/{id}/workaround",
		"send-workaround",
		"Tell the callers of all open incidents of a problem what helps, each once",
		s.sendWorkaround,
	)
}

// How far back incidents are looked at, and how many at most, the newest first.
const (
	candidateDays    = 14
	candidateReports = 2000
)

func (s routes) candidates(_ context.Context, _ *api.None) (*api.Body[CandidateList], error) {
	v, err := s.Services("api.candidates")
	if err != nil {
		return nil, err
	}
	reports, err := recentReports(v, v.Now().AddDate(0, 0, -candidateDays))
	if err != nil {
		return nil, err
	}
	list := CandidateList{Candidates: []Candidate{}}
	for _, group := range problem.Groups(reports) {
		list.Candidates = append(list.Candidates, candidate(v, group))
	}
	return api.Respond(list, nil)
}

// recentReports gives the incidents since an instant that no problem is known to have caused.
func recentReports(v *api.Services, since time.Time) ([]problem.Report, error) {
	table := v.Tables.For(ticket.Incident)
	var reports []problem.Report
	for offset := 0; len(reports) < candidateReports; offset += limit.PageRowsMax {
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
			if caused, err := caused(v, table, row); err != nil || caused {
				if err != nil {
					return nil, err
				}
				continue
			}
			if row.Title == record.Removed {
				continue // all that were removed would say the same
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

// caused reports whether a problem is known to be behind an incident.
func caused(v *api.Services, table *query.Table, row *query.Row) (bool, error) {
	if len(table.Values(row, record.FieldLinks)) == 0 && len(v.Tables.Pointing(row.ID)) == 0 {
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

func candidate(v *api.Services, group []problem.Report) Candidate {
	first, last := group[0], group[len(group)-1]
	view := Candidate{Incidents: []api.LinkedView{}, Service: v.Ref(first.Service), From: first.At, To: last.At, Words: problem.Words(first.Title)}
	for _, report := range group {
		view.Incidents = append(view.Incidents, v.LinkedView(report.ID))
		view.Words = problem.Common(view.Words, problem.Words(report.Title))
	}
	view.Words = append([]string{}, view.Words...)
	view.Reason = strconv.Itoa(len(group)) + " incidents within a day"
	if view.Service != nil {
		view.Reason += " with " + view.Service.Title
	}
	if len(view.Words) > 0 {
		view.Reason += " that all say “" + strings.Join(view.Words, " ") + "”"
	}
	view.Reason += "."
	return view
}

func (s routes) knownErrors(_ context.Context, in *knownErrorsInput) (*api.Body[KnownErrorList], error) {
	v, err := s.Services("api.knownErrors")
	if err != nil {
		return nil, err
	}
	wanted := problem.Words(in.Text)
	list := KnownErrorList{Errors: []KnownError{}}
	table := v.Tables.For(problem.Problem)
	for _, id := range table.Having(map[string][]string{problem.FieldKnownError: {query.Yes}}) {
		state, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if state == nil || state.Archived {
			continue
		}
		service := state.Shown(problem.FieldService).AsRef()
		ofService := in.Service != "" && service.String() == in.Service
		title := problem.Words(state.Shown("title").AsText())
		likeness := problem.Likeness(wanted, title)
		if len(problem.Common(title, wanted)) > 1 { // a sentence of a reply says much else besides
			likeness = max(likeness, problem.Covered(title, wanted))
		}
		likeness = max(likeness, problem.Covered(wanted, problem.Words(state.Shown("title").AsText()+" "+state.Shown(problem.FieldSymptoms).AsText())))
		if in.Service != "" && !ofService && service != (record.ID{}) || len(wanted) > 0 && likeness < problem.WorthShowing {
			continue
		}
		text := state.Shown(problem.FieldWorkaround).AsText()
		list.Errors = append(
			list.Errors,
			KnownError{Problem: v.LinkedView(id), Workaround: v.RenderMarkdown(text), Text: text, Service: v.Ref(service), Likeness: likeness},
		)
	}
	slices.SortStableFunc(list.Errors, func(a, b KnownError) int {
		return cmp.Or(cmp.Compare(b.Likeness, a.Likeness), cmp.Compare(a.Problem.Title, b.Problem.Title))
	})
	list.Errors = list.Errors[:min(in.Limit, len(list.Errors))]
	return api.Respond(list, nil)
}

func (s routes) makeProblem(ctx context.Context, in *behindInput) (*api.Body[api.RecordView], error) {
	const op = "api.makeProblem"
	v, err := s.Services(op)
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

func (s routes) seeWorkaround(ctx context.Context, in *api.ByID) (*api.Body[WorkaroundView], error) {
	v, state, err := s.LoadRecord(ctx, "api.seeWorkaround", in.ID)
	if err != nil {
		return nil, err
	}
	sending, err := problemservice.RecipientsOfWorkaround(v.Desk, state.ID, "")
	if err != nil {
		return nil, err
	}
	view := WorkaroundView{HTML: v.RenderMarkdown(sending.Text), To: []api.WorkaroundGoes{}, Told: len(sending.Told)}
	for _, incident := range sending.To {
		view.To = append(view.To, goesTo(v, incident))
	}
	return api.Respond(view, nil)
}

func goesTo(v *api.Services, incident *record.State) api.WorkaroundGoes {
	caller := incident.Shown(trait.FieldCallerName).AsText()
	if person := v.Ref(incident.Shown(trait.FieldCaller).AsRef()); person != nil {
		caller = person.Title
	}
	return api.WorkaroundGoes{Incident: v.LinkedView(incident.ID), Caller: caller}
}

// describeStep says what a step that fixes a problem does to its open incidents.
func describeStep(v *api.Services, step *desk.Step, view *api.Step) {
	view.Frees = freedView(v, step.Frees)
}

func freedView(v *api.Services, freed *desk.Freed) *api.Freed {
	if freed == nil {
		return nil
	}
	view := &api.Freed{
		When: []api.ShownWhen{{Field: problem.FieldResolutionCode, Values: []string{problem.FixApplied}}}, Solved: []api.WorkaroundGoes{}, Open: []api.LinkedView{},
	}
	for _, incident := range freed.Solved {
		view.Solved = append(view.Solved, goesTo(v, incident))
	}
	for _, incident := range freed.Open {
		view.Open = append(view.Open, v.LinkedView(incident.ID))
	}
	return view
}

func (s routes) sendWorkaround(ctx context.Context, in *workaroundInput) (*api.Body[Told], error) {
	v, state, err := s.LoadRecord(ctx, "api.sendWorkaround", in.ID)
	if err != nil {
		return nil, err
	}
	only, err := api.ParseIDs(in.Body.Incidents)
	if err != nil {
		return nil, err
	}
	told, err := problemservice.SendWorkaround(ctx, v.Desk, v.Actor, state.ID, in.Body.Text, only...)
	return api.Respond(Told{told}, err)
}
