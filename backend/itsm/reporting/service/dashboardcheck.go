package service

import "holdfast/backend/service/metrics"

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
