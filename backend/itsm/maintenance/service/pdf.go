package service

import (
	"context"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

// addResultsToPDF prints each filled form of an inspection, and the time spent on it.
func addResultsToPDF(ctx context.Context, r *site.ReadContext, d site.Document, state *record.State, localizer site.Localizer) error {
	for _, report := range reportsOf(r, state) {
		d.Heading(localizer.Text(i18n.Term("Inspection results")))
		byline := localizer.Locale.DateTime(report.At.In(localizer.Location))
		if report.By != nil {
			byline = report.By.Title + ", " + byline
		}
		if report.Superseded {
			byline += " · " + localizer.Text(i18n.T("maintenance.supersededReport", "Replaced when the inspection was reopened"))
		}
		d.Note(byline)
		for _, result := range report.Results {
			d.Text(strings.TrimSpace(describe(localizer.Locale, &result.InspectionResult) + "\n" + result.Note))
		}
	}
	return ticketservice.PrintTimeSpent(ctx, r, d, state, localizer)
}
