package api

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/format/markdown"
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

func (r *Reading) planRunbooks(ctx context.Context, _ *None) (Runbooks, error) {
	published, err := r.Config.Runbooks(ctx)
	if err != nil {
		return Runbooks{}, err
	}
	all, renderer := slices.Clone(published), markdown.New()
	for _, name := range docs.RunbookNames() {
		if name == docs.Overview {
			continue
		}
		text, err := docs.Runbook(name)
		if err != nil {
			return Runbooks{}, err
		}
		heading, _, _ := strings.Cut(text, "\n")
		all = append(all, Runbook{Path: ownRunbooks + name + ".md", Title: "Holdfast: " + strings.Trim(heading, "# \r"), Text: text, HTML: renderer.HTML(text)})
	}
	return Runbooks{Runbooks: all}, nil
}

func (r *Reading) planFromRunbook(ctx context.Context, in *fromRunbookInput) (RecordView, error) {
	runbook := Runbook{Title: cmp.Or(in.Body.Title, "Runbook"), Text: in.Body.Text}
	if in.Body.Path != "" {
		all, err := r.planRunbooks(ctx, nil)
		if err != nil {
			return RecordView{}, err
		}
		at := slices.IndexFunc(all.Runbooks, func(one Runbook) bool { return one.Path == in.Body.Path })
		if at < 0 {
			return RecordView{}, fault.Newf(fault.NotFound, "api.planFromRunbook", "There is no published runbook at %s.", in.Body.Path)
		}
		runbook = all.Runbooks[at]
	}
	return r.RecordResponse(r.Desk.PlanFromRunbook(ctx, r.Actor, runbook.Title, runbook.Text))
}
