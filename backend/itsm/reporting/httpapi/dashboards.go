package httpapi

import (
	"cmp"
	"context"
	"net/http"

	"github.com/goccy/go-yaml"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type dashboardInput struct {
	Key  string `path:"key" pattern:"^[a-z0-9][a-z0-9_-]{0,60}$"`
	Body metrics.Dashboard
}

type dashboardKeyInput struct {
	Key string `path:"key" pattern:"^[a-z0-9][a-z0-9_-]{0,60}$"`
}

// registerDashboards adds the routes that list the dashboards, and save or delete one in the configuration.
func (s routes) registerDashboards(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/dashboards", "list-dashboards", "List the dashboards. /reports computes the metrics of their tiles",
		web.WithoutInput(s.Server, reportingservice.ListDashboards),
	)
	web.Handle(
		router, http.MethodPut, "/dashboards/{key}", "save-dashboard", "Save a dashboard in the configuration",
		web.WithReadContext(s.Server, saveDashboard),
	)
	web.Handle(
		router, http.MethodPost, "/dashboards/{key}/delete", "delete-dashboard", "Delete a dashboard, or reset a built-in one",
		web.WithReadContext(s.Server, deleteDashboard),
	)
}

func saveDashboard(ctx context.Context, r *site.ReadContext, in *dashboardInput) (reportingservice.DashboardSaved, error) {
	return StoreDashboard(ctx, r, in.Key, in.Body)
}

// StoreDashboard validates a dashboard and writes it to the configuration. One that needs the extended file leaves its basic file as it is,
// so that devices with an older release keep the last version that they can show.
func StoreDashboard(
	ctx context.Context, r *site.ReadContext, key string, dashboard metrics.Dashboard,
) (reportingservice.DashboardSaved, error) {
	text, err := yaml.Marshal(dashboard)
	if err := cmp.Or(checkDashboard(ctx, r, dashboard), err); err != nil {
		return reportingservice.DashboardSaved{}, err
	}
	basic, extended := config.DashboardPaths(key)
	edits := []config.FileEdit{{Path: extended, Content: string(text)}}
	if config.IsBasicDashboard(dashboard) {
		edits = []config.FileEdit{{Path: basic, Content: string(text)}, {Path: extended}}
	}
	return reportingservice.WriteDashboardFiles(ctx, r, "Dashboard "+dashboard.Label, edits)
}

func deleteDashboard(ctx context.Context, r *site.ReadContext, in *dashboardKeyInput) (reportingservice.DashboardSaved, error) {
	return DeleteDashboard(ctx, r, in.Key)
}

// DeleteDashboard removes a dashboard's files from the configuration. It fails with fault.NotFound if there are none.
func DeleteDashboard(ctx context.Context, r *site.ReadContext, key string) (reportingservice.DashboardSaved, error) {
	drafted, err := reportingservice.DraftDashboards(ctx, r)
	if err != nil {
		return reportingservice.DashboardSaved{}, err
	}
	at := reportingservice.IndexOfDashboard(drafted, key)
	if at < 0 {
		return reportingservice.DashboardSaved{}, fault.New(fault.NotFound, "api.deleteDashboard", i18n.T(
			"reporting.dashboardNotStored", "This dashboard is not stored in the configuration, so it cannot be deleted.",
		))
	}
	basic, extended := config.DashboardPaths(key)
	return reportingservice.WriteDashboardFiles(
		ctx, r, "Delete dashboard "+drafted[at].Label, []config.FileEdit{{Path: basic}, {Path: extended}},
	)
}
