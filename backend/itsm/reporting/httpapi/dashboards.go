package httpapi

import (
	"context"
	"net/http"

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
	return reportingservice.SaveDashboard(ctx, r, in.Key, in.Body)
}

func deleteDashboard(ctx context.Context, r *site.ReadContext, in *dashboardKeyInput) (reportingservice.DashboardSaved, error) {
	return reportingservice.DeleteDashboard(ctx, r, in.Key)
}
