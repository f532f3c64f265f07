//holdfast:serial

package module_test

import (
	"cmp"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/gateway"
	"holdfast/backend/core/testinput"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/desk/restriction"
	"holdfast/backend/engine/record"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/monitoring/alert"
	monitoringservice "holdfast/backend/itsm/monitoring/service"
	"holdfast/backend/site"
)

func newSource(t testing.TB, p *apptest.App) monitoringservice.SourceToken {
	t.Helper()
	id := apptest.Post[site.RecordView](t, p, "/records/alert_source", apptest.Fields{"fields": apptest.Fields{"title": "Prometheus"}}).ID
	defer p.WaitCommitted(t)
	return apptest.Post[monitoringservice.SourceToken](t, p, "/alert-sources/"+id+"/token", nil)
}

func postAlert(p *apptest.App, source monitoringservice.SourceToken, body string) int {
	call, answer := httptest.NewRequest("POST", source.Path, strings.NewReader(body)), httptest.NewRecorder()
	call.Header.Set("Authorization", "Bearer "+source.Token)
	if strings.HasPrefix(body, "--b") {
		call.Header.Set("Content-Type", "multipart/form-data; boundary=b")
	}
	gateway.Alerts(p.AuthenticateAlertSource).ServeHTTP(answer, call)
	return answer.Code
}

func sampleAlert(t *testing.T, name string) string {
	t.Helper()
	body, err := os.ReadFile(testinput.Repository("backend/itsm/monitoring/alert/testdata/" + name + ".json"))
	if err != nil {
		t.Fatal(err)
	}
	return string(body)
}

// processAlerts posts webhook bodies, waits until the leader has handled every alert, and returns all incidents.
func processAlerts(t testing.TB, p *apptest.App, source monitoringservice.SourceToken, bodies ...string) []*record.State {
	t.Helper()
	for _, body := range bodies {
		if status := postAlert(p, source, body); status != http.StatusOK {
			t.Fatalf("%d for %.200s", status, body)
		}
	}
	waittest.For(t, "all alerts to be handled and committed", func() (any, bool) {
		p.AwaitLists(t.Context())
		table := p.Tables().For(alert.Kind)
		unhandled := table.Matching(map[string][]string{"handling": {alert.Unprocessed}})
		unhandled = append(unhandled, table.Matching(map[string][]string{"handling": {alert.Reported}, "status": {alert.Cleared}})...)
		pending := p.Store().PendingCount()
		return fmt.Sprintf("%d unhandled alerts, %d tentative edits", len(unhandled), pending), len(unhandled) == 0 && pending == 0
	})
	p.AwaitLists(t.Context())
	if status := p.Services().Sync.Status(); status.Decisions > 0 {
		t.Errorf("people have to decide on what the system did: %s", p.Request(t, "GET", "/conflicts", nil).Body)
	}
	return p.Desk().Records().Find("incident", nil)
}

func alertsOf(t *testing.T, p *apptest.App, incident *record.State) monitoringservice.IncidentAlerts {
	t.Helper()
	return apptest.Get[monitoringservice.IncidentAlerts](t, p, "/tickets/"+incident.ID.String()+"/alerts")
}

func TestAlertsOpenAndResolveOneIncident(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	service := p.Create(t, "service", apptest.Fields{"title": "Billing"})
	p.Create(t, "site", apptest.Fields{"title": "Berlin", "code": "BER"})
	database := p.Create(t, "asset", apptest.Fields{"name": "DB2", "class": "server"})
	source := newSource(t, p)
	// The dates in the samples are moved to yesterday.
	sample := func(name string) string {
		return strings.ReplaceAll(sampleAlert(t, name), "2026-12-08", p.Clock.Now().AddDate(0, 0, -1).UTC().Format(time.DateOnly))
	}
	if status := postAlert(
		p, monitoringservice.SourceToken{Path: source.Path, Token: "guess"}, "title=x",
	); status != http.StatusUnauthorized {
		t.Errorf("a wrong token gets %d", status)
	}
	p.AwaitLists(t.Context())
	all := processAlerts(t, p, source, slices.Repeat([]string{sample("alertmanager-firing")}, 50)...)
	if len(all) != 1 || alertsOf(t, p, all[0]).Alerts[0].Count != 50 ||
		all[0].Shown("priority").AsText() != "1" || all[0].Shown("service").AsRef().String() != service {
		t.Fatalf("%d incidents, the first %+v", len(all), cmp.Or(all...))
	}
	all = processAlerts(t, p, source, sample("alertmanager-resolved"), sample("alertmanager-firing"))
	past := apptest.Get[continuityservice.StatusBoard](t, p, "/continuity/status").Past
	if len(all) != 1 || all[0].Shown("status").AsText() != "resolved" || len(past) != 1 ||
		past[0].End.Sub(past[0].Start) != 27*time.Minute+30*time.Second {
		t.Fatalf("%d incidents, the first %s, outages %+v", len(all), all[0].Shown("status").AsText(), past)
	}
	if all = processAlerts(t, p, newSource(t, p), sample("alertmanager-resolved"), sample("alertmanager-firing")); len(all) != 1 {
		t.Fatal("an alert whose end came first made an incident")
	}

	disks := processAlerts(t, p, source, sample("alertmanager-grouped"))[1]
	if got := alertsOf(t, p, disks); got.Firing != 3 || got.Cleared != 1 || got.Unlisted != 2 ||
		disks.Space.Site() != "BER" || disks.Shown("priority").AsText() != "1" {
		t.Errorf("%+v in %s", got, disks.Space)
	}
	apptest.AssertContains(t, p.Body(t, "/records/"+database+"/links"), "Multiple alerts: DiskAlmostFull (site: BER)")
	apptest.AssertContainsVerbatim(t, disks.Text("description"),
		"- /var on db2 is over 97 % full\n", "- 2 more alerts\n", "[Open in the monitoring tool](http://prom1.", "- mountpoint: /var\n")
	p.Edit(t, disks.ID.String(), apptest.Fields{"op": "append", "field": "notes", "value": apptest.Fields{"text": "I am at it"}})
	disks = processAlerts(t, p, source, strings.ReplaceAll(sample("alertmanager-grouped"), "firing", "resolved"))[1]
	if disks.Shown("status").AsText() != "new" || !slices.Equal(disks.Refs("mentioned"), []record.ID{p.Actor().Person}) {
		t.Errorf("what somebody works on is %s, and %v are told", disks.Shown("status").AsText(), disks.Refs("mentioned"))
	}
}

func TestMergedIncidentsWaitForAllTheirAlerts(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	source := newSource(t, p)
	processAlerts(t, p, source, "title=Fan")
	all := processAlerts(t, p, source, "title=Heat")
	p.Edit(t, all[1].ID.String(), apptest.Fields{"op": "set", "field": "merged_into", "value": all[0].ID})
	for wantMentions, title := range []string{"Fan", "Heat"} {
		if into := processAlerts(t, p, source, "state=clear&title="+title)[0]; into.Shown("status").AsText() != "new" ||
			len(into.Refs("mentioned")) != wantMentions {
			t.Errorf("after %s it is %s, and %v are told", title, into.Shown("status").AsText(), into.Refs("mentioned"))
		}
	}
}

func TestChangeSilencesAlertsDuringItsWindow(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	service := p.Create(t, "service", apptest.Fields{"title": "Telephony"})
	p.Create(t, "alert_rule", apptest.Fields{"title": "Phones", "rule_when": []string{"Host = PBX*", "trunk"}, "service": service})
	start := p.Clock.Now().Add(30 * time.Hour)
	p.Create(t, "change", apptest.Fields{
		"title": "New firmware", "type": "standard", "procedure": "server-updates", "services": []string{service},
		"start": start, "end": start.Add(time.Hour), "implementer": p.Actor().Person, "risk": "high", "plan": "Load it",
		"test_plan": "Call", "backout_plan": "Load the old one", "outage": true, "clash_reason": "Known",
	}, "scheduled")
	source := newSource(t, p)
	p.Clock.Advance(30*time.Hour + time.Minute)
	const trunk = "title=SIP+trunk+down&asset=pbx1"
	if all := processAlerts(t, p, source, trunk); len(all) > 0 {
		t.Fatal("an incident in the window")
	}
	p.Clock.Advance(time.Hour)
	p.RunJobs(t)
	all := processAlerts(t, p, source)
	if len(all) != 1 {
		t.Fatalf("%d incidents after the window", len(all))
	}
	p.Edit(t, all[0].ID.String(), apptest.Fields{
		"op": "transition", "to": "cancelled", "with": apptest.Fields{"cancel_reason": "Seems fine"},
	})
	for want, calls := range [][]string{nil, {trunk}} {
		p.Clock.Advance(time.Minute)
		processAlerts(t, p, source, calls...)
		p.RunJobs(t)
		if all = processAlerts(t, p, source); len(all) != want+1 {
			t.Errorf("after %q there are %d incidents", calls, len(all))
		}
	}
}

func TestSameAlertOnTwoNodesOpensOneIncident(t *testing.T) {
	first, second := apptest.NewNodePair(t)
	source := newSource(t, first)
	second.CatchUpWith(t, first)
	for _, name := range []string{"alertmanager-firing", "alertmanager-resolved"} {
		signals, _ := alert.Parse([]byte(sampleAlert(t, name)))
		origin, draftsByNode := uuid.MustParse(path.Base(source.Path)), map[*apptest.App][]record.Draft{}
		for _, node := range []*apptest.App{first, second} { // each node prepares its edits before it sees the other's
			draftsByNode[node], _ = monitoringservice.AlertEdits(node.Desk(), origin, node.Actor().Site, signals, node.Clock.Now())
		}
		for node, drafts := range draftsByNode {
			if _, err := node.Store().Append(t.Context(), drafts...); err != nil {
				t.Fatal(err)
			}
		}
		second.WaitCommitted(t)
		if all := processAlerts(t, first, source); len(all) != 1 || alertsOf(t, first, all[0]).Alerts[0].Count != 2 {
			t.Fatalf("%d incidents after %s", len(all), name)
		}
		second.CatchUpWith(t, first)
	}
}

// alertStorm returns webhook bodies with the given number of unrelated alerts each.
func alertStorm(calls, each int, status string) (bodies []string) {
	for call := range calls {
		alerts := make([]string, each)
		for i := range alerts {
			alerts[i] = fmt.Sprintf(
				`{"status": %q, "startsAt": "2026-01-01T00:00:00Z", "labels": {"alertname": "Down", "instance": "host-%d-%d"}}`, status,
				call, i,
			)
		}
		bodies = append(bodies, `{"alerts": [`+strings.Join(alerts, ",")+`]}`)
	}
	return bodies
}

func TestAlertStormIsGroupedIntoFewIncidents(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	source := newSource(t, p)
	processAlerts(t, p, source, alertStorm(1, 30, "firing")...)
	if all := processAlerts(t, p, source, alertStorm(2, 30, "firing")...); len(all) != 11 || alertsOf(t, p, all[10]).Firing != 50 {
		t.Fatalf("%d incidents", len(all))
	}
	for _, incident := range processAlerts(t, p, source, alertStorm(2, 30, "resolved")...) {
		if status := incident.Shown("status").AsText(); status != "resolved" {
			t.Errorf("one is %s after the storm", status)
		}
	}
}

// BenchmarkAlertStorm measures the time from the first webhook call until every alert has its incident.
func BenchmarkAlertStorm(b *testing.B) {
	for _, size := range []struct{ calls, each int }{{10_000, 1}, {100, 100}, {1000, 100}} {
		b.Run(fmt.Sprintf("%dx%d", size.calls, size.each), func(b *testing.B) {
			for b.Loop() {
				p := apptest.New(b)
				b.ReportMetric(
					float64(len(processAlerts(b, p, newSource(b, p), alertStorm(size.calls, size.each, "firing")...))), "incidents",
				)
				p.Stop(b)
			}
		})
	}
}

func TestAFailingCheckIsAnOutage(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	var status atomic.Int32
	status.Store(http.StatusBadGateway)
	portal := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(int(status.Load())) }))
	defer portal.Close()
	service := p.Create(t, "service", apptest.Fields{"title": "Portal"})
	p.Create(t, "check", apptest.Fields{
		"title": "Portal", "check_method": "http", "check_target": portal.URL, "severity": "critical", "service": service,
	})
	checkAfter := func(passed time.Duration) []*record.State {
		processAlerts(t, p, monitoringservice.SourceToken{})
		p.Clock.Advance(passed)
		if err := p.RunJob(t.Context(), "checks"); err != nil {
			t.Fatal(err)
		}
		return processAlerts(t, p, monitoringservice.SourceToken{})
	}
	if once, twice := checkAfter(0), checkAfter(time.Minute); len(once) != 0 || len(twice) != 1 {
		t.Fatalf("%d incidents after one failure, %d after two", len(once), len(twice))
	}
	apptest.AssertContains(t, apptest.Get[monitoringservice.CheckBoard](t, p, "/checks").Checks[0].Sites[0].Why.String(), "status 502")
	status.Store(http.StatusOK)
	if after := checkAfter(9 * time.Minute)[0].Shown("status").AsText(); after != "resolved" ||
		apptest.Get[continuityservice.StatusBoard](t, p, "/continuity/status").Services[0].Down != 10 {
		t.Errorf("it is %s, with %+v", after, apptest.Get[continuityservice.StatusBoard](t, p, "/continuity/status"))
	}
}

func TestTechnicianCannotCreateChecksOrAlertTokens(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	source := newSource(t, ana)
	ben.CatchUpWith(t, ana)
	ben.AssertRefused(t, "/alert-sources/"+path.Base(source.Path)+"/token", nil, "forbidden")
	for _, action := range []string{"create", "import"} {
		fields := apptest.Fields{"title": "Port", "check_method": "tcp", "check_target": ana.Address()}
		ben.AssertRefused(t, "/records/check", apptest.Fields{"action": action, "fields": fields}, "forbidden")
	}
	if status := postAlert(ben, source, "title=x"); status != http.StatusServiceUnavailable {
		t.Errorf("a desktop answers an alert with %d", status)
	}
}

func TestAnIncidentIsResolvedAfterANumberRepair(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	source := newSource(t, p)
	incident := processAlerts(t, p, source, sampleAlert(t, "alertmanager-firing"))[0]
	user := p.Desk().Records().Find(alert.KindSource, nil)[0].Created
	former := incident.Text(record.FieldNumber) + "0"
	_, err := restriction.ClaimNumber(t.Context(), p.Desk(), desk.Actor{Person: user.Author}, user.Edit.Device, incident.ID, former)
	if err != nil {
		t.Fatal(err)
	}
	if repaired := processAlerts(t, p, source)[0]; repaired.Changed.Author == (record.ID{}) {
		t.Fatal("the repair was not saved in a person's name")
	}
	if status := processAlerts(t, p, source, sampleAlert(t, "alertmanager-resolved"))[0].Text("status"); status != "resolved" {
		t.Errorf("the incident is %s", status)
	}
}
