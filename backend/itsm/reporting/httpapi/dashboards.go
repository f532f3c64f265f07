package httpapi

import (
	"context"

	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/service/metrics"
	"holdfast/backend/web"
)

type dashboardInput struct {
	Key  string `path:"key" pattern:"^[a-z0-9][a-z0-9_-]{0,60}$"`
	Body metrics.Dashboard
}

type dashboardKeyInput struct {
	Key string `path:"key" pattern:"^[a-z0-9][a-z0-9_-]{0,60}$"`
}

func saveDashboard(ctx context.Context, r *web.Request, in *dashboardInput) (reportingservice.DashboardSaved, error) {
	return reportingservice.SaveDashboard(ctx, r.ReadContext, r.Parts.Config, in.Key, in.Body)
}

func deleteDashboard(ctx context.Context, r *web.Request, in *dashboardKeyInput) (reportingservice.DashboardSaved, error) {
	return reportingservice.DeleteDashboard(ctx, r.Parts.Config, in.Key)
}

func listDashboards(ctx context.Context, r *web.Request) (reportingservice.DashboardList, error) {
	return reportingservice.ListDashboards(ctx, r.ReadContext, r.Parts.Config)
}
