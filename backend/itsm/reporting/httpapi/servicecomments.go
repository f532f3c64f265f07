package httpapi

import (
	"context"
	"net/http"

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
	return reportingservice.SaveReportComment(ctx, r, &in.CommentParams, in.Body.Text, localizer)
}
