package httpapi

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/markdown"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/build/docs"
)

// builtInRunbookPrefix starts the paths of the runbooks that ship with Holdfast.
const builtInRunbookPrefix = "holdfast/"

type fromRunbookInput struct {
	Body struct {
		Path  string `json:"path,omitempty" doc:"a runbook's path, such as runbooks/site-cut-off.md or holdfast/lost-node.md"`
		Text  string `json:"text,omitempty" maxLength:"500000" doc:"a runbook in Markdown, instead of path"`
		Title string `json:"title,omitempty" doc:"used if the text has no title"`
	}
}

// listPlanRunbooks returns the published runbooks, followed by the built-in ones in the request's language. The title of one that has no
// translation says that it is in English.
func listPlanRunbooks(ctx context.Context, r *api.ReadContext, _ *api.None) (api.Runbooks, error) {
	locale := api.RequestLocale(ctx)
	all, err := runbooksIn(ctx, r, locale)
	if err != nil || locale.IsZero() || strings.HasPrefix(locale.Tag(), "en") {
		return all, err
	}
	for i, book := range all.Runbooks {
		file, isBuiltIn := strings.CutPrefix(book.Path, builtInRunbookPrefix)
		if isBuiltIn && !docs.IsRunbookTranslated(locale.Tag(), strings.TrimSuffix(file, ".md")) {
			all.Runbooks[i].Title = locale.Text(i18n.T("continuity.runbookInEnglish", "{{.title}} (in English)", "title", book.Title))
		}
	}
	return all, nil
}

// runbooksIn returns the published runbooks, followed by the built-in ones, which are in the locale's language if they are translated.
func runbooksIn(ctx context.Context, r *api.ReadContext, locale i18n.Locale) (api.Runbooks, error) {
	published, err := r.Config.Runbooks(ctx)
	if err != nil {
		return api.Runbooks{}, err
	}
	all, renderer := slices.Clone(published), markdown.New()
	for _, name := range docs.RunbookNames() {
		if name == docs.Overview {
			continue
		}
		text, err := docs.Runbook(locale.Tag(), name)
		if err != nil {
			return api.Runbooks{}, err
		}
		heading, _, _ := strings.Cut(text, "\n")
		all = append(all, api.Runbook{
			Path: builtInRunbookPrefix + name + ".md", Title: "Holdfast: " + strings.Trim(heading, "# \r"), Text: text,
			HTML: renderer.HTML(text),
		})
	}
	return api.Runbooks{Runbooks: all}, nil
}

// createPlanFromRunbook creates a recovery plan from the published or built-in runbook at a path, or else from the Markdown in the
// request.
func createPlanFromRunbook(ctx context.Context, r *api.ReadContext, in *fromRunbookInput) (api.RecordView, error) {
	runbook := api.Runbook{Title: cmp.Or(in.Body.Title, "Runbook"), Text: in.Body.Text}
	if in.Body.Path != "" {
		all, err := listPlanRunbooks(ctx, r, nil)
		if err != nil {
			return api.RecordView{}, err
		}
		at := slices.IndexFunc(all.Runbooks, func(book api.Runbook) bool { return book.Path == in.Body.Path })
		if at < 0 {
			return api.RecordView{}, fault.New(
				fault.NotFound, "api.planFromRunbook",
				i18n.T("continuity.unknownRunbook", "There is no published runbook at {{.path}}.", "path", in.Body.Path),
			)
		}
		runbook = all.Runbooks[at]
	}
	return r.RecordResponse(continuityservice.PlanFromRunbook(ctx, r.Desk, r.Actor, runbook.Title, runbook.Text))
}
