package service

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
	"holdfast/build/docs"
)

// builtInRunbookPrefix starts the paths of the runbooks that ship with Holdfast.
const builtInRunbookPrefix = "holdfast/"

// ListPlanRunbooks returns the published runbooks, followed by the built-in ones in the request's language. The title of one that has no
// translation says that it is in English.
func ListPlanRunbooks(ctx context.Context, r *site.ReadContext) (site.Runbooks, error) {
	locale := site.RequestLocale(ctx)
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
func runbooksIn(ctx context.Context, r *site.ReadContext, locale i18n.Locale) (site.Runbooks, error) {
	published, err := r.Config.Runbooks(ctx)
	if err != nil {
		return site.Runbooks{}, err
	}
	all, renderer := slices.Clone(published), markdown.New()
	for _, name := range docs.RunbookNames() {
		if name == docs.Overview {
			continue
		}
		text, err := docs.Runbook(locale.Tag(), name)
		if err != nil {
			return site.Runbooks{}, err
		}
		heading, _, _ := strings.Cut(text, "\n")
		all = append(all, site.Runbook{
			Path: builtInRunbookPrefix + name + ".md", Title: "Holdfast: " + strings.Trim(heading, "# \r"), Text: text,
			HTML: renderer.HTML(text),
		})
	}
	return site.Runbooks{Runbooks: all}, nil
}

// CreatePlanFromRunbook creates a recovery plan from the published or built-in runbook at a path, or else from the Markdown in the
// request.
func CreatePlanFromRunbook(ctx context.Context, r *site.ReadContext, runbookPath, title, text string) (site.RecordView, error) {
	runbook := site.Runbook{Title: cmp.Or(title, "Runbook"), Text: text}
	if runbookPath != "" {
		all, err := ListPlanRunbooks(ctx, r)
		if err != nil {
			return site.RecordView{}, err
		}
		at := slices.IndexFunc(all.Runbooks, func(book site.Runbook) bool { return book.Path == runbookPath })
		if at < 0 {
			return site.RecordView{}, fault.New(
				fault.NotFound, "api.planFromRunbook",
				i18n.T("continuity.unknownRunbook", "There is no published runbook at {{.path}}.", "path", runbookPath),
			)
		}
		runbook = all.Runbooks[at]
	}
	var source record.Value
	if runbookPath != "" && !strings.HasPrefix(runbookPath, builtInRunbookPrefix) {
		file, err := r.Config.File(ctx, runbookPath, config.Main)
		if err != nil {
			return site.RecordView{}, err
		}
		source = record.Named(map[string]record.Value{plan.SourcePath: record.Text(file.Path), plan.SourceCommit: record.Text(file.Commit)})
	}
	return r.RecordResponse(planFromRunbook(ctx, r.Desk, r.Actor, runbook.Title, runbook.Text, source))
}
