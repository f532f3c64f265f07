package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type coverageInput struct {
	Name string `path:"name" doc:"itil, cobit, iso27001, or the key of your own"`
	site.LocaleParams
}

// registerCoverage adds the routes that return and export what covers each entry of a framework such as ISO 27001.
func (s routes) registerCoverage(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/coverage/{name}", "coverage", "Get the coverage of each requirement of a framework",
		web.WithReadContext(s.Server, web.Localized(getCoverage)),
	)
	web.HandleDownload(
		router, "/coverage/{name}/file", "coverage-file", "Export the coverage of a framework as PDF, XLSX or CSV", "application/pdf",
		exportHandler(s.Server, coverageDocument),
	)
}

// getCoverage returns each requirement of a framework with the controls that cover it, and the number of requirements in each tier.
func getCoverage(
	ctx context.Context, r *site.ReadContext, in *coverageInput, localizer site.Localizer,
) (governanceservice.FrameworkCoverage, error) {
	framework, all, err := governanceservice.FindFramework(r, in.Name)
	if err != nil {
		return governanceservice.FrameworkCoverage{}, err
	}
	view := governanceservice.FrameworkCoverage{
		Label: framework.Label, Credit: localizer.Text(framework.Credit()), Frameworks: all,
		Entries: []governanceservice.RequirementCoverage{},
		Tiers:   []site.FacetCount{},
	}
	covering, counts := governanceservice.CoveringControls(r, framework), map[string]int{}
	for _, entry := range framework.Entries {
		covered := governanceservice.BuildRequirementCoverage(ctx, r, entry, covering[entry.Number], localizer)
		view.Entries = append(view.Entries, covered)
		counts[covered.Tier]++
	}
	for _, tier := range governance.Tiers() {
		if counts[tier] > 0 {
			view.Tiers = append(view.Tiers, site.FacetCount{Key: tier, Label: localizer.Text(tierLabels[tier]), Count: counts[tier]})
		}
	}
	return view, nil
}

var tierLabels = map[string]i18n.Text{
	"core": i18n.T("governance.tierCore", "fully supported"), "supporting": i18n.T("governance.tierSupporting", "partly supported"),
	"linked":    i18n.T("governance.tierLinked", "mostly outside Holdfast"),
	"data":      i18n.T("governance.tierData", "checked automatically"),
	"register":  i18n.T("governance.tierRegister", "needs manual evidence"),
	"reference": i18n.T("governance.tierReference", "managed outside Holdfast"),
}
