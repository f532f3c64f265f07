package httpapi

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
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

// createPlanFromRunbook creates a recovery plan from the published or built-in runbook at a path, or else from the Markdown in the
// request.
func createPlanFromRunbook(ctx context.Context, r *site.ReadContext, in *fromRunbookInput) (site.RecordView, error) {
	runbook := site.Runbook{Title: cmp.Or(in.Body.Title, "Runbook"), Text: in.Body.Text}
	if in.Body.Path != "" {
		all, err := continuityservice.ListPlanRunbooks(ctx, r)
		if err != nil {
			return site.RecordView{}, err
		}
		at := slices.IndexFunc(all.Runbooks, func(book site.Runbook) bool { return book.Path == in.Body.Path })
		if at < 0 {
			return site.RecordView{}, fault.New(
				fault.NotFound, "api.planFromRunbook",
				i18n.T("continuity.unknownRunbook", "There is no published runbook at {{.path}}.", "path", in.Body.Path),
			)
		}
		runbook = all.Runbooks[at]
	}
	return r.RecordResponse(continuityservice.PlanFromRunbook(ctx, r.Desk, r.Actor, runbook.Title, runbook.Text))
}
