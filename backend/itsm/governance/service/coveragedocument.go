package service

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/site"
)

var TierHeading = i18n.T("governance.coverageTier", "Coverage")

// CoverageSummary counts the requirements by tier and rating.
func CoverageSummary(view *FrameworkCoverage, localizer site.Localizer) tabular.Sheet {
	total := i18n.T("governance.documentTotal", "Total")
	lights := []governance.Light{governance.Green, governance.Amber, governance.Red, governance.Unrated}
	summary := tabular.Sheet{Totals: true, Headings: localizer.NewTable(TierHeading, total).Headings}
	for _, light := range lights {
		summary.Headings = append(summary.Headings, localizer.Text(AuditorRating(light)))
	}
	for _, tier := range append(view.Tiers, site.FacetCount{Label: localizer.Text(total), Count: len(view.Entries)}) {
		byLight := map[governance.Light]int{}
		for _, entry := range view.Entries {
			if tier.Key == "" || entry.Tier == tier.Key {
				byLight[entry.Light]++
			}
		}
		counts := []int{tier.Count}
		for _, light := range lights {
			counts = append(counts, byLight[light])
		}
		summary.Rows = append(summary.Rows, countRow(tier.Label, counts...))
	}
	return summary
}
