package httpapi

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/reporting"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type reportCommentInput struct {
	reportingservice.CommentParams
	Body struct {
		Text string `json:"text" maxLength:"4000" doc:"plain text; empty to remove the comment"`
	}
}

// registerReportComments adds the routes that read and save the owner's comment.
func (s routes) registerReportComments(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/service-report/comment", "report-comment", "Get the owner's comment on a service report",
		web.WithReadContext(s.Server, web.Localized(reportingservice.GetReportComments)),
	)
	web.Handle(
		router, http.MethodPut, "/service-report/comment", "save-report-comment", "Save the owner's comment on a service report",
		web.WithReadContext(s.Server, web.Localized(saveReportComment)),
	)
}

func saveReportComment(
	ctx context.Context, r *site.ReadContext, in *reportCommentInput, localizer site.Localizer,
) (reportingservice.ReportComment, error) {
	return SaveReportComment(ctx, r, &in.CommentParams, in.Body.Text, localizer)
}

// SaveReportComment creates or edits the comment's record. It writes nothing if the text is unchanged.
func SaveReportComment(
	ctx context.Context, r *site.ReadContext, in *reportingservice.CommentParams, typed string, localizer site.Localizer,
) (reportingservice.ReportComment, error) {
	scope, err := in.Scope(ctx, r, localizer)
	if err != nil {
		return reportingservice.ReportComment{}, err
	}
	subject, before, text := scope.CommentSubject(), scope.Comment(), strings.TrimSpace(typed)
	state := r.Cache.Get(subject.ID())
	switch {
	case text == before.Text:
	case state == nil:
		title := strings.Join(append([]string{localizer.Text(reportingservice.ServiceReportText), before.Period}, scope.Labels...), " · ")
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
	return scope.CommentView(subject, state), err
}
