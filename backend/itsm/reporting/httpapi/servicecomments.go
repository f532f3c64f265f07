package httpapi

import (
	"context"

	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/site"
)

type reportCommentInput struct {
	reportingservice.CommentParams
	Body struct {
		Text string `json:"text" maxLength:"4000" doc:"plain text; empty to remove the comment"`
	}
}

func saveReportComment(
	ctx context.Context, r *site.ReadContext, in *reportCommentInput, localizer site.Localizer,
) (reportingservice.ReportComment, error) {
	return reportingservice.SaveReportComment(ctx, r, &in.CommentParams, in.Body.Text, localizer)
}
