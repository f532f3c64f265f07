package httpapi

import (
	"context"

	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
)

type fromRunbookInput struct {
	Body struct {
		Path  string `json:"path,omitempty" doc:"a runbook's path, such as runbooks/site-cut-off.md or holdfast/lost-node.md"`
		Text  string `json:"text,omitempty" maxLength:"500000" doc:"a runbook in Markdown, instead of path"`
		Title string `json:"title,omitempty" doc:"used if the text has no title"`
	}
}

func createPlanFromRunbook(ctx context.Context, r *site.ReadContext, in *fromRunbookInput) (site.RecordView, error) {
	return continuityservice.CreatePlanFromRunbook(ctx, r, in.Body.Path, in.Body.Title, in.Body.Text)
}
