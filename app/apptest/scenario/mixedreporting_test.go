package scenario

import (
	"net/http"
	"strings"
	"testing"
	"time"

	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
)

// newKindRequest creates a record of a kind that came with 0.3. refusal is the error code while a node runs an earlier release.
type newKindRequest struct {
	method, path, refusal string
	body                  map[string]any
}

func newKindRequests() []newKindRequest {
	rate := map[string]any{"title": "Standard", "hourly_rate": 8000, "valid_from": "2026-01-01T00:00:00Z"}
	entra := map[string]any{"title": "Entra", "tenant": "x.example", "client_id": "7d9e4c21-3b8a-4f06-b5d2-91c0a6e8f344", "paused": true}
	google := map[string]any{"title": "Google", "admin_email": "admin@x.example", "paused": true}
	return []newKindRequest{
		{http.MethodPost, "/records/entra_directory", "newer_format", map[string]any{"fields": entra}},
		{http.MethodPost, "/records/google_directory", "newer_format", map[string]any{"fields": google}},
		{http.MethodPost, "/records/labour_rate", "newer_format", map[string]any{"fields": rate}},
		{http.MethodPost, "/soa/changes", "newer_format", map[string]any{"changes": []any{}}},
		{http.MethodPost, "/soa/changes", "newer_format", map[string]any{"requirement": "A.5.1", "changes": []any{}}},
		{http.MethodPut, "/service-report/comment?period=last_month", "newer_format", map[string]any{"text": "A quiet month."}},
		{http.MethodPost, "/finance/months/" + time.Now().AddDate(0, -2, 0).Format("2006-01") + "/close", "conflict", map[string]any{}},
	}
}

// publishExtendedDashboard publishes a dashboard that needs 0.3, and waits until the old desktop follows that configuration.
func publishExtendedDashboard(t *testing.T, current, old *device) {
	t.Helper()
	before := get[configedit.ConfigStatus](t, current, "/config").Commit
	current.call(t, http.MethodPut, "/dashboards/board", metrics.Dashboard{
		Key: "board", Label: "Board", Roles: []string{}, Period: "quarter", Tiles: []metrics.Tile{{Figure: "mttr", Target: "4 h"}},
	}, nil)
	await(t, "the old desktop follows the configuration with the dashboard", syncTimeout, func() bool {
		commit := get[configedit.ConfigStatus](t, current, "/config").Commit
		return commit != before && get[configedit.ConfigStatus](t, old, "/config").Commit == commit
	})
}

// checkReportingUnderAnOldLeader checks that a desktop refuses the records that would hold back its later edits.
func checkReportingUnderAnOldLeader(t *testing.T, current, old *device) {
	t.Helper()
	for _, request := range newKindRequests() {
		said := current.expectRefusal(t, request.refusal, request.method, request.path, request.body)
		if !strings.Contains(said, "upgraded") {
			t.Errorf("%s is refused with %q", request.path, said)
		}
	}
	scanRange := map[string]any{"settings": map[string]any{"name": "Office", "addresses": "192.0.2.1", "rate": 1, "port": 161}}
	current.expectRefusal(t, "newer_format", http.MethodPut, "/discovery/ranges/0198c0de-0000-7000-8000-000000000001", scanRange)
	publishExtendedDashboard(t, current, old)
}

// checkSyncsBesideNewReporting saves kinds, metrics, periods and schedules that came with 0.3.
func checkSyncsBesideNewReporting(t *testing.T, current, old *device) {
	t.Helper()
	for _, request := range newKindRequests() {
		current.call(t, request.method, request.path, request.body, nil)
	}
	var report site.RecordView
	current.call(t, http.MethodPost, "/records/report", map[string]any{"fields": map[string]any{
		"title": "Assets", "figure": "count", "report_kind": "asset", "report_schedule": "quarterly",
	}}, &report)
	current.call(t, http.MethodPost, "/records/service_target", map[string]any{"fields": map[string]any{
		"title": "Quick repairs", "figure": "mttr", "figure_period": "quarter", "target": "4 h",
	}}, nil)
	publishExtendedDashboard(t, current, old)
	awaitConverged(t, current, old)
	if !old.runsRelease(secondRelease) { // The first release has no reports, and later ones know all of these.
		return
	}
	await(t, "the old desktop says that it cannot evaluate the target", syncTimeout, func() bool {
		targets := get[reportingservice.GaugeList](t, old, "/targets").Targets
		return len(targets) == 1 && targets[0].Mistake != "" && targets[0].Reached == nil
	})
	old.set(t, report.ID, "title", "All assets")
	awaitConverged(t, current, old)
	report = get[site.RecordView](t, current, "/records/"+report.ID)
	if kind := fieldOf(t, &report, "report_kind").Value; report.Title != "All assets" || kind != "asset" {
		t.Errorf("after the old desktop's edit, the report %q counts %v", report.Title, kind)
	}
}
