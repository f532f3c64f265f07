package httpapi

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/format/markdown"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/build/docs"
)

// ownRunbooks begins the paths of the runbooks that come with the program.
const ownRunbooks = "holdfast/"

type fromRunbookInput struct {
	Body struct {
		Path  string `json:"path,omitempty" doc:"of a runbook, such as runbooks/site-cut-off.md or holdfast/lost-node.md"`
		Text  string `json:"text,omitempty" maxLength:"500000" doc:"any other one, in Markdown"`
		Title string `json:"title,omitempty" doc:"where the text has none"`
	}
}

func planRunbooks(ctx context.Context, r *api.Reading, _ *api.None) (api.Runbooks, error) {
	published, err := r.Config.Runbooks(ctx)
	if err != nil {
		return api.Runbooks{}, err
	}
	all, renderer := slices.Clone(published), markdown.New()
	for _, name := range docs.RunbookNames() {
		if name == docs.Overview {
			continue
		}
		text, err := docs.Runbook(name)
		if err != nil {
			return api.Runbooks{}, err
		}
		heading, _, _ := strings.Cut(text, "\n")
		all = append(all, api.Runbook{Path: ownRunbooks + name + ".md", Title: "Holdfast: " + strings.Trim(heading, "# \r"), Text: text, HTML: renderer.HTML(text)})
	}
	return api.Runbooks{Runbooks: all}, nil
}

func planFromRunbook(ctx context.Context, r *api.Reading, in *fromRunbookInput) (api.RecordView, error) {
	runbook := api.Runbook{Title: cmp.Or(in.Body.Title, "Runbook"), Text: in.Body.Text}
	if in.Body.Path != "" {
		all, err := planRunbooks(ctx, r, nil)
		if err != nil {
			return api.RecordView{}, err
		}
		at := slices.IndexFunc(all.Runbooks, func(one api.Runbook) bool { return one.Path == in.Body.Path })
		if at < 0 {
			return api.RecordView{}, fault.Newf(fault.NotFound, "api.planFromRunbook", "There is no published runbook at %s.", in.Body.Path)
		}
		runbook = all.Runbooks[at]
	}
	return r.RecordResponse(continuityservice.PlanFromRunbook(ctx, r.Desk, r.Actor, runbook.Title, runbook.Text))
}
