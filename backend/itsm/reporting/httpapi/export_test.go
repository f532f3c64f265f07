package httpapi

import (
	"context"

	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// SaveDashboard lets external tests call the route's handler with services of their own.
func SaveDashboard(ctx context.Context, v *site.Services, dashboard metrics.Dashboard) (reportingservice.DashboardSaved, error) {
	return saveDashboard(ctx, v.NewReadContext(), &dashboardInput{Key: dashboard.Key, Body: dashboard})
}
