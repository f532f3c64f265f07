package service

import (
	"cmp"
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// TileParams returns the options of a tile's report.
func TileParams(tile metrics.Tile, dashboardPeriod string) ReportParams {
	if tile.Period+tile.From+tile.To == "" {
		tile.Period = dashboardPeriod
		tile.Compare = tile.Compare && dashboardPeriod != "all" // all time has no previous period
	}
	return ReportParams{
		Period: tile.Period, From: tile.From, To: tile.To, By: tile.By, Where: tile.Where, Statistic: tile.Statistic,
		Kind: tile.Kind, Field: tile.Field, Date: tile.Date, Percentile: tile.Percentile, Search: tile.Search,
		Top: tile.Top, Compare: tile.Compare, Target: tile.Target, With: tile.With,
	}
}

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
		if _, err := CheckedReport(ctx, r, tile.Figure, TileParams(tile, dashboard.Period), DrillDown{}, localizer); err != nil {
			return fault.New(fault.CodeOf(err), "api.saveDashboard", i18n.T(
				"reporting.invalidTile", "Tile {{.position}} ({{.name}}) cannot be calculated. {{.reason}}",
				"position", i+1, "name", cmp.Or(tile.Title, tile.Figure), "reason", fault.MessageOf(err),
			))
		}
	}
	return nil
}
