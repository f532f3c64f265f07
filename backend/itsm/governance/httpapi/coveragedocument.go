package httpapi

import (
	"context"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/tabular"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
)

type coverageFileInput struct {
	Name string `path:"name" doc:"itil, cobit, iso27001, or the key of your own"`
	governanceservice.DocumentParams
}

// coverageDocument returns the coverage of a framework for export.
func coverageDocument(
	ctx context.Context, r *site.ReadContext, in *coverageFileInput, localizer site.Localizer,
) (*governanceservice.Document, error) {
	view, err := getCoverage(ctx, r, &coverageInput{Name: in.Name}, localizer)
	if err != nil {
		return nil, err
	}
	d := &governanceservice.Document{
		FileName: "coverage-" + strings.ToLower(in.Name), Summary: governanceservice.CoverageSummary(&view, localizer),
		Title: localizer.Text(i18n.T("governance.coverageTitle", "Coverage of {{.framework}}", "framework", view.Label)),
		Notes: []string{localizer.Text(i18n.T(
			"governance.coverageNote",
			"A requirement has the worst rating of its controls and its automated check. An automated check is an indicator, not proof of the whole requirement.",
		)), view.Credit},
		Entries: tabular.Sheet{Name: localizer.Text(i18n.T("governance.coverageRequirements", "Requirements"))},
		Printed: localizer.NewTable(
			i18n.Term("Number"), i18n.T("governance.coverageRequirement", "Requirement"), governanceservice.TierHeading,
			i18n.T("governance.packRating", "Current rating"), i18n.Term("Controls"), governanceservice.EvidenceHeading,
		),
	}
	d.Entries.Headings = d.Printed.Headings
	for _, entry := range view.Entries {
		tier, rating := localizer.Text(tierLabels[entry.Tier]), localizer.Text(governanceservice.AuditorRating(entry.Light))
		controls, evidence := governanceservice.ControlLines(entry.Controls, localizer), governanceservice.EvidenceLines(
			governanceservice.TestEvidence(&entry, localizer),
		)
		d.Entries.Rows = append(d.Entries.Rows, tabular.TextCells(entry.Number, entry.Title, tier, rating, controls, evidence))
		title := entry.Title
		if entry.Summary != "" {
			title += "\n(" + entry.Summary + ")"
		}
		d.Printed.Rows = append(
			d.Printed.Rows,
			[]string{entry.Number, title, tier, rating, governanceservice.OrDash(controls), governanceservice.OrDash(evidence)},
		)
	}
	return d, nil
}
