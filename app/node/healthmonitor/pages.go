package healthmonitor

import (
	"holdfast/app/node/health"
	"holdfast/backend/core/i18n"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/site"
)

// pageChecks returns the check of the latest pages as the user may see it, or nothing if there was none recently. A laptop does not hold
// every ticket, so it also takes the nodes' word for a failure.
func (m *Monitor) pageChecks(r *site.ReadContext, report *health.Report) []health.Check {
	summary, hasFailure := pagingservice.DeliverySummary(r.Cache, m.Services.Desk.Records(), r.AsOf)
	if !hasFailure && !m.Cluster.Replica().IsNode() && report.HasFailedPage() {
		summary, hasFailure = i18n.T("health.pagesOnNode", "A sync node reports a failed or undelivered page"), true
	}
	if summary.IsZero() {
		return nil
	}
	return []health.Check{health.PageCheck(summary, hasFailure)}
}
