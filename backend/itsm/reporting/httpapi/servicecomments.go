package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"holdfast/app/api"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/service/metrics"
)

// ReportComment is the owner's comment on the service report for one period and scope.
type ReportComment struct {
	ID     string `json:"id" doc:"of the comment's record, which exists once a comment has been saved"`
	From   string `json:"from" doc:"the first day of the period; empty for all time"`
	To     string `json:"to" doc:"the day after the period"`
	Period string `json:"period" doc:"as display text"`
	Text   string `json:"text" doc:"empty if there is no comment"`
	Byline string `json:"byline" doc:"who last edited it, and when"`
}

// ReportComments holds the comments on the service reports of one scope.
type ReportComments struct {
	Comment ReportComment   `json:"comment" doc:"for the requested period"`
	Others  []ReportComment `json:"others" doc:"for other periods, latest first"`
}

// CommentParams selects the service report that a comment is for.
type CommentParams struct {
	api.LocaleParams
	Period string   `query:"period" doc:"such as last_month; week, month, quarter, year and fiscal_year stand for the whole of the current one"`
	From   string   `query:"from" doc:"the start of the period, inclusive"`
	To     string   `query:"to" doc:"the end of the period, exclusive"`
	Where  []string `query:"where,explode" doc:"the report's filters, as FIELD=VALUE"`
}

type reportCommentInput struct {
	CommentParams
	Body struct {
		Text string `json:"text" maxLength:"4000" doc:"plain text; empty to remove the comment"`
	}
}

// registerReportComments adds the routes that read and save the owner's comment.
func (s routes) registerReportComments(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/service-report/comment", "report-comment", "Get the owner's comment on a service report",
		api.WithReadContext(s.Server, api.Localized(getReportComments)),
	)
	api.Handle(
		router, http.MethodPut, "/service-report/comment", "save-report-comment", "Save the owner's comment on a service report",
		api.WithReadContext(s.Server, api.Localized(saveReportComment)),
	)
}

func (p *CommentParams) scope(ctx context.Context, r *api.ReadContext, localizer api.Localizer) (*reportScope, error) {
	params := ReportParams{Period: p.Period, From: p.From, To: p.To, Where: p.Where}
	if err := checkReportOptions(knownMetrics(r), serviceReport, params, DrillDown{}); err != nil {
		return nil, err
	}
	return resolveScope(ctx, r, params, localizer)
}

func getReportComments(ctx context.Context, r *api.ReadContext, in *CommentParams, localizer api.Localizer) (ReportComments, error) {
	scope, err := in.scope(ctx, r, localizer)
	if err != nil {
		return ReportComments{}, err
	}
	all := ReportComments{Comment: scope.comment(), Others: []ReportComment{}}
	for _, state := range r.Cache.Find(reporting.KindComment, nil) {
		subject := reporting.CommentSubject{From: state.Text(reporting.FieldFrom), To: state.Text(reporting.FieldTo), Scope: scope.key()}
		if subject.ID() == state.ID && state.ID.String() != all.Comment.ID && state.Text(reporting.FieldComment) != "" {
			all.Others = append(all.Others, scope.commentView(subject, state))
		}
	}
	slices.SortFunc(all.Others, func(a, b ReportComment) int { return cmp.Compare(b.To+b.From, a.To+a.From) })
	return all, nil
}

// saveReportComment creates or edits the comment's record. It writes nothing if the text is unchanged.
func saveReportComment(ctx context.Context, r *api.ReadContext, in *reportCommentInput, localizer api.Localizer) (ReportComment, error) {
	scope, err := in.scope(ctx, r, localizer)
	if err != nil {
		return ReportComment{}, err
	}
	subject, before, text := scope.commentSubject(), scope.comment(), strings.TrimSpace(in.Body.Text)
	state := r.Cache.Get(subject.ID())
	switch {
	case text == before.Text:
	case state == nil:
		title := strings.Join(append([]string{localizer.Text(serviceReportText), before.Period}, scope.labels...), " · ")
		fields := map[string]record.Value{
			trait.FieldTitle: record.Text(title), reporting.FieldComment: record.Text(text), reporting.FieldFrom: record.Text(subject.From),
			reporting.FieldTo: record.Text(subject.To), reporting.FieldCommentScope: record.Text(subject.Scope),
		}
		state, err = r.Desk.Create(ctx, r.Actor, desk.Creation{ID: subject.ID(), Kind: reporting.KindComment, Fields: fields})
	default:
		mutations := []record.Mutation{state.SetMutation(reporting.FieldComment, record.Text(text))}
		if state.Archived {
			mutations = slices.Insert(mutations, 0, record.Mutation{Op: record.OpRestore, Seen: state.SeenAll()})
		}
		state, err = r.Desk.Edit(ctx, r.Actor, desk.Intent{Record: state.ID, Mutations: mutations})
	}
	return scope.commentView(subject, state), err
}

// runningPeriods holds the full length of each named period that ends with today.
var runningPeriods = map[string]struct{ months, days int }{
	"week": {days: 7}, "month": {months: 1}, "quarter": {months: 3}, "year": {months: 12}, "fiscal_year": {months: 12},
}

// commentSubject returns what a comment on this report is for. A comment on "this month" is for the whole month, so that it is still
// there tomorrow, and is in the report that is mailed as soon as the month has ended.
func (s *reportScope) commentSubject() reporting.CommentSubject {
	subject := reporting.CommentSubject{To: s.period.To.Format(time.DateOnly), Scope: s.key()}
	if !s.period.From.IsZero() {
		subject.From = s.period.From.Format(time.DateOnly)
	}
	if length, isRunning := runningPeriods[s.params.Period]; isRunning {
		subject.To = s.period.From.AddDate(0, length.months, length.days).Format(time.DateOnly)
	}
	return subject
}

// comment returns the stored comment for exactly this period and scope.
func (s *reportScope) comment() ReportComment {
	subject := s.commentSubject()
	return s.commentView(subject, s.Cache.Get(subject.ID()))
}

// commentView describes the comment on a subject. state is nil if none has been written.
func (s *reportScope) commentView(subject reporting.CommentSubject, state *record.State) ReportComment {
	day := func(text string) time.Time {
		at, _ := time.ParseInLocation(time.DateOnly, text, s.localizer.Location) // an open start becomes the zero time
		return at
	}
	view := ReportComment{
		ID: subject.ID().String(), From: subject.From, To: subject.To,
		Period: s.localizer.Period(metrics.Period{From: day(subject.From), To: day(subject.To)}),
	}
	if state != nil && !state.Archived && state.Text(reporting.FieldComment) != "" {
		origin := state.Origin(reporting.FieldComment)
		view.Text = state.Text(reporting.FieldComment)
		view.Byline = api.JoinNonEmpty(", ", s.Ref(origin.Author).TitleOrEmpty(), s.localizer.Date(origin.When().Time()))
	}
	return view
}
