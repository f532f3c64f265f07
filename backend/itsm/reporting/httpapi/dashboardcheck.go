package httpapi

import (
	"cmp"
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// checkDashboard computes every tile as GET /reports/{name} would, and returns an error that names the first one that fails.
func checkDashboard(ctx context.Context, r *site.ReadContext, dashboard metrics.Dashboard) error {
	localizer, err := new(site.LocaleParams).Localizer(r.Services)
	if err := cmp.Or(dashboard.Validate(), err); err != nil {
		return err
	}
	// The period must be valid even if no tile uses it yet.
	if _, err := metrics.NamedPeriod(dashboard.Period, r.AsOf); err != nil {
		return err
	}
	for i, tile := range dashboard.Tiles {
		report, err := CheckedReport(
			ctx, r, tile.Figure, reportingservice.TileParams(tile, dashboard.Period), reportingservice.DrillDown{}, localizer,
		)
		if err == nil && len(report.Warnings) > 0 { // a tile has no place to show that an option is ignored
			err = reportingservice.InvalidReport(i18n.Verbatim(report.Warnings[0]))
		}
		if err != nil {
			return fault.New(fault.CodeOf(err), "api.saveDashboard", i18n.T(
				"reporting.invalidTile", "Tile {{.position}} ({{.name}}) cannot be calculated. {{.reason}}",
				"position", i+1, "name", cmp.Or(tile.Title, tile.Figure), "reason", fault.MessageOf(err),
			))
		}
	}
	return nil
}
