package recordtests_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/app/node/health"
	"holdfast/app/node/healthmonitor"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/site/operations"
)

// runHealthRounds runs as many rounds of a device's health monitor as fit into a length of time. It does not move the clock.
func runHealthRounds(t *testing.T, p *apptest.App, length time.Duration) {
	t.Helper()
	for range length / health.Interval {
		p.AwaitLists(t.Context())
		if err := p.Health().RunRound(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	p.AwaitLists(t.Context())
}

// healthRecords returns the alerts or incidents of a device, except those about this computer's real disk.
func healthRecords(p *apptest.App, kind string) []*record.State {
	isAboutDisk := regexp.MustCompile("disk space$").MatchString
	return slices.DeleteFunc(p.Desk().Records().Find(kind, nil), func(state *record.State) bool { return isAboutDisk(state.Text("title")) })
}

// getWithBearer returns the status code and the body of a handler's response.
func getWithBearer(handler http.Handler, path, token string) string {
	request, response := httptest.NewRequest(http.MethodGet, path, nil), httptest.NewRecorder()
	request.Header.Set("Authorization", "Bearer "+token)
	handler.ServeHTTP(response, request)
	return fmt.Sprintf("HTTP %d %s", response.Code, response.Body)
}

// createMetricsToken returns a new, committed token.
func createMetricsToken(t *testing.T, p *apptest.App) string {
	t.Helper()
	defer p.Settle(t)
	return apptest.Post[healthmonitor.MetricsToken](t, p, "/health/token", nil).Token
}

func TestHealthCheckThatKeepsFailingOpensOneIncident(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	p.Clock.AdvanceDays(90)
	runHealthRounds(t, p, time.Hour) // a desktop that was never backed up
	p.WatchGatewayCertificate(health.GatewayStatus{Expiry: p.Clock.Now().Add(time.Hour)})
	runHealthRounds(t, p, health.RaiseAfter-health.Interval)
	if alerts := healthRecords(p, "alert"); len(alerts) > 0 {
		t.Fatalf("an alert was raised too early: %s", alerts[0].Text("title"))
	}
	runHealthRounds(t, p, 3*health.RaiseAfter)
	p.RunJobs(t, "alert-correlation")
	incidents := waittest.Len(t, "incidents", 1, func() []*record.State { return healthRecords(p, "incident") })
	p.WaitForText(t, "/health", incidents[0].ID.String())
	p.Settle(t)

	p.WatchGatewayCertificate(health.GatewayStatus{Expiry: p.Clock.Now().AddDate(1, 0, 0)})
	runHealthRounds(t, p, health.ClearAfter)
	p.RunJobs(t, "alert-correlation")
	p.WaitForStatus(t, incidents[0].ID.String(), "resolved")
	if alerts := healthRecords(p, "alert"); len(alerts) != 1 || alerts[0].Fields["alert_count"].Sum != 1 {
		t.Errorf("want one alert that was written once, got %+v", alerts)
	}

	p.Create(t, "alert_rule", apptest.Fields{
		"title": "No incidents", "rule_when": []string{"source=Holdfast", "check=certificate"}, "severity": "info",
	})
	p.Settle(t)
	p.Clock.Advance(time.Hour)
	p.WatchGatewayCertificate(health.GatewayStatus{Expiry: p.Clock.Now()})
	runHealthRounds(t, p, health.RaiseAfter)
	p.RunJobs(t, "alert-correlation")
	if alerts, incidents := len(healthRecords(p, "alert")), len(healthRecords(p, "incident")); alerts != 2 || incidents != 1 {
		t.Errorf("with a rule that opens no incident, there are %d alerts and %d incidents", alerts, incidents)
	}
}

func TestHealthAdvisesOnAFailedCertificateRequest(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	p.WatchGatewayCertificate(health.GatewayStatus{Problem: health.ACMEValidation})
	p.WaitForText(t, "/health", "No certificate yet")
	p.WaitForText(t, "/health", "port 443 must reach the gateway")
}

func TestHealthReportsAFailingBackupSchedule(t *testing.T) {
	p, folder := apptest.New(t, apptest.Frozen()), t.TempDir()
	apptest.Post[any](t, p, "/sync/recovery-key", apptest.Fields{})
	token, metrics := createMetricsToken(t, p), healthmonitor.MetricsHandler(p.Health)
	apptest.Call[any](t, p, http.MethodPut, "/backups/schedule", operations.BackupScheduleRequest{
		Schedule: operations.BackupSchedule{Target: operations.BackupTarget{Location: folder}, At: "02:00", EveryHours: 24},
	})
	if err := os.RemoveAll(folder); err != nil {
		t.Fatal(err)
	}
	t.Log("the job returned:", p.RunJob(t.Context(), "scheduled-backup"))
	p.WaitForText(t, "/health", "Scheduled backups are failing")
	apptest.AssertContains(t, getWithBearer(metrics, "/metrics", token), `{check="backup_schedule"} 0`)
	runHealthRounds(t, p, time.Hour)
	p.RunJobs(t, "alert-correlation")
	incidents := waittest.Len(t, "incidents", 1, func() []*record.State { return healthRecords(p, "incident") })
	apptest.AssertContains(t, incidents[0].Text("title"), "Scheduled backups are failing")

	apptest.Post[any](t, p, "/backups/disable", nil)
	apptest.AssertContains(t, getWithBearer(metrics, "/metrics", token), `{check="backup_schedule"} 1`)
}

func TestHealthMetricsNeedTheirOwnToken(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	scrape := func(token string) string {
		return getWithBearer(healthmonitor.MetricsHandler(p.Health), "/metrics", token)
	}
	apptest.Post[any](t, p, "/sync/recovery-key", apptest.Fields{})
	apptest.AssertContains(t, scrape(""), "HTTP 401")
	replaced, token := createMetricsToken(t, p), createMetricsToken(t, p)
	apptest.AssertContains(t, scrape(replaced), "HTTP 401")
	apptest.AssertContains(t, scrape(token), regexp.MustCompile(`holdfast_\w+`).FindAllString(health.AlertRules, -1)...)
	apptest.AssertContains(t, scrape(token), "HTTP 200", "go_goroutines", "holdfast_quorum 1", `{check="backup"} 0`)
	apptest.Post[any](t, p, "/sync/backup", apptest.Fields{"file": filepath.Join(t.TempDir(), "backup.age")})
	apptest.AssertContains(t, scrape(token), `{check="backup"} 1`)
	if _, err := p.AuthenticateScript(token); !fault.Is(err, fault.Forbidden) {
		t.Errorf("the API answers the metrics token with %v", err)
	}
	apptest.Post[any](t, p, "/health/token/revoke", nil)
	p.Settle(t)
	apptest.AssertContains(t, scrape(token), "HTTP 401")
	apptest.AssertContains(t, scrape(""), "HTTP 401")
}

func TestHealthReportsMailThatCannotBeSent(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	// No server can listen on port 0.
	mailbox := p.Create(t, "mailbox", apptest.Fields{"title": "Help", "email": "help@example.org", "smtp_server": "127.0.0.1:0"})
	requester := p.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@example.org", "active": true})
	p.Settle(t)
	p.CreateIncident(t, apptest.Fields{"title": "Printer jams", "caller": requester})
	mail := func() string {
		check := apptest.Get[healthmonitor.HealthReport](t, p, "/health").Checks[1]
		return fmt.Sprintf("%s: %s", check.State, check.Value)
	}
	waittest.Contains(t, "the mail queue", "ok: 1 waiting", mail)
	p.Clock.Advance(2 * time.Hour)
	waittest.Contains(t, "the mail queue", "failing:", mail)
	p.Set(t, mailbox, "paused", true)
	waittest.Equal(t, "the mail queue", "ok: Nothing waiting", mail)
}

func TestHealthReachesALaptopAndSurvivesItsRestart(t *testing.T) {
	testtier.Slow(t)
	node := apptest.New(t, apptest.Joinable(), apptest.Frozen())
	laptop := node.AddDesktop(t, "Ben")
	laptop.CatchUpWith(t, node)
	laptop.AssertRefused(t, "/health/token", nil, "forbidden")
	if status, _ := laptop.Fetch(t, "/health"); status != http.StatusForbidden {
		t.Errorf("a technician gets status %d", status)
	}
	node.Promote(t, laptop)
	report := func() healthmonitor.HealthReport {
		return apptest.Get[healthmonitor.HealthReport](t, laptop, "/health")
	}
	waittest.True(t, "a sample to arrive", func() bool {
		runHealthRounds(t, node, health.Interval)
		return !report().Stale
	})
	laptop.GoOffline(t)
	laptop.Stop(t)
	node.Clock.Advance(time.Hour)
	laptop = node.OpenFolder(t, laptop.Folder)
	laptop.AwaitLists(t.Context())
	if got := report(); !got.Stale || got.AgeSeconds != 3600 || len(got.Nodes) != 1 || got.Nodes[0].Checks[0].State != health.Unknown {
		t.Errorf("an hour later, the laptop shows %+v", got)
	}
	apptest.AssertContains(t, laptop.Body(t, "/health"), "Last known: Intact")
}

func TestHealthAnswersWithoutAQuorum(t *testing.T) {
	testtier.Slow(t)
	first, second := apptest.NewNodePair(t)
	apptest.Post[any](t, first, "/sync/recovery-key", apptest.Fields{})
	token, probe := createMetricsToken(t, first), healthmonitor.ProbeHandler(first.Health)
	waittest.Contains(t, "/healthz", `HTTP 200 {"status":"ok"`, func() string { return getWithBearer(probe, "/healthz?quorum", "") })
	second.Stop(t)
	waittest.Equal(t, "the quorum", false, first.Cluster().HasQuorum)
	apptest.AssertContains(t, getWithBearer(probe, "/healthz", ""), `HTTP 200 {"status":"degraded","quorum":false}`)
	apptest.AssertContains(t, getWithBearer(probe, "/healthz?quorum", ""), "HTTP 503")
	apptest.AssertContains(t, getWithBearer(healthmonitor.ProbeHandler(second.Health), "/healthz", ""), "HTTP 503", "unavailable")

	runHealthRounds(t, first, 3*health.RaiseAfter)
	alerts := waittest.Len(t, "alerts", 1, func() []*record.State { return healthRecords(first, "alert") })
	apptest.AssertContains(t, alerts[0].Text("title"), "has lost the quorum")
	first.Clock.Advance(time.Hour)
	apptest.AssertContains(
		t, getWithBearer(healthmonitor.MetricsHandler(first.Health), "/metrics", token), "holdfast_quorum 0", `{check="unsynced"} 0`,
	)
}
