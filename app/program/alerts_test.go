package program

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

	"holdfast/app/api"
	"holdfast/app/gateway"
	"holdfast/backend/core/testinput"
	"holdfast/backend/engine/record"
	continuityapi "holdfast/backend/itsm/continuity/httpapi"
	"holdfast/backend/itsm/monitoring/alert"
	monitoringapi "holdfast/backend/itsm/monitoring/httpapi"
)

func newSource(t testing.TB, p *Program) monitoringapi.SourceToken {
	t.Helper()
	id := asked[api.RecordView](t, p, "POST", "/records/alert_source", facts{"fields": facts{"title": "Prometheus"}}).ID
	defer agreed(t, p)
	return asked[monitoringapi.SourceToken](t, p, "POST", "/alert-sources/"+id+"/token", nil)
}

func postAlert(p *Program, source monitoringapi.SourceToken, body string) int {
	call, answer := httptest.NewRequest("POST", source.Path, strings.NewReader(body)), httptest.NewRecorder()
	call.Header.Set("Authorization", "Bearer "+source.Token)
	gateway.Alerts(p.AlertsOf).ServeHTTP(answer, call)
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

// alerted posts calls, waits until the leader has dealt with all alerts, and gives the incidents.
func alerted(t testing.TB, p *Program, source monitoringapi.SourceToken, bodies ...string) []*record.State {
	t.Helper()
	for _, body := range bodies {
		if status := postAlert(p, source, body); status != http.StatusOK {
			t.Fatalf("%d for %.200s", status, body)
		}
	}
	until(t, p, func() bool {
		p.site.feed.catchUp(t.Context())
		table := p.site.tables.For(alert.Kind)
		owed := table.Having(map[string][]string{"handling": {alert.Unseen}})
		owed = append(owed, table.Having(map[string][]string{"handling": {alert.Reported}, "status": {alert.Cleared}})...)
		return len(owed) == 0 && p.site.store.PendingCount() == 0
	})
	p.site.feed.catchUp(t.Context())
	if status := p.site.sharing.Status(); status.Decisions > 0 {
		t.Errorf("people have to decide on what the system did: %s", ask(t, p, "GET", "/conflicts", nil).Body)
	}
	return p.site.desk.Shelf().All("incident", nil)
}

func alertsBehind(t *testing.T, p *Program, incident *record.State) monitoringapi.IncidentAlerts {
	t.Helper()
	return shownBy[monitoringapi.IncidentAlerts](t, p, "/tickets/"+incident.ID.String()+"/alerts")
}

func sweepAlerts(t *testing.T, p *Program) {
	t.Helper()
	agreed(t, p)
	if _, err := p.site.sharing.correlate(t.Context(), true); err != nil {
		t.Fatal(err)
	}
}

func TestAlertsMakeOneIncidentAndEndIt(t *testing.T) {
	p, _ := dated(t)
	service := made(t, p, "service", facts{"title": "Billing"})
	made(t, p, "site", facts{"title": "Berlin", "code": "BER"})
	database := made(t, p, "asset", facts{"name": "DB2", "class": "server"})
	source := newSource(t, p)
	// The samples happen yesterday.
	sample := func(name string) string {
		return strings.ReplaceAll(sampleAlert(t, name), "2026-12-08", p.config.Wall().AddDate(0, 0, -1).UTC().Format(time.DateOnly))
	}
	if status := postAlert(p, monitoringapi.SourceToken{Path: source.Path, Token: "guess"}, "title=x"); status != http.StatusUnauthorized {
		t.Errorf("a wrong token gets %d", status)
	}
	p.site.feed.catchUp(t.Context())
	all := alerted(t, p, source, slices.Repeat([]string{sample("alertmanager-firing")}, 50)...)
	if len(all) != 1 || alertsBehind(t, p, all[0]).Alerts[0].Count != 50 ||
		all[0].Shown("priority").AsText() != "1" || all[0].Shown("service").AsRef().String() != service {
		t.Fatalf("%d incidents, the first %+v", len(all), cmp.Or(all...))
	}
	all = alerted(t, p, source, sample("alertmanager-resolved"), sample("alertmanager-firing"))
	past := shownBy[continuityapi.StatusBoard](t, p, "/continuity/status").Past
	if len(all) != 1 || all[0].Shown("status").AsText() != "resolved" || len(past) != 1 || past[0].End.Sub(past[0].Start) != 27*time.Minute+30*time.Second {
		t.Fatalf("%d incidents, the first %s, outages %+v", len(all), all[0].Shown("status").AsText(), past)
	}
	if all = alerted(t, p, newSource(t, p), sample("alertmanager-resolved"), sample("alertmanager-firing")); len(all) != 1 {
		t.Fatal("an alert whose end came first made an incident")
	}

	disks := alerted(t, p, source, sample("alertmanager-grouped"))[1]
	if got := alertsBehind(t, p, disks); got.Firing != 3 || got.Cleared != 1 || got.Unlisted != 2 ||
		disks.Space.Site() != "BER" || disks.Shown("priority").AsText() != "1" {
		t.Errorf("%+v in %s", got, disks.Space)
	}
	saysAll(t, ask(t, p, "GET", "/records/"+database+"/links", nil).Body.String(), "/var on db2")
	changeOn(t, p, disks.ID.String(), facts{"op": "append", "field": "notes", "value": facts{"text": "I am at it"}})
	disks = alerted(t, p, source, strings.ReplaceAll(sample("alertmanager-grouped"), "firing", "resolved"))[1]
	if disks.Shown("status").AsText() != "new" || !slices.Equal(disks.Refs("mentioned"), []record.ID{p.site.actor().Person}) {
		t.Errorf("what somebody works on is %s, and %v are told", disks.Shown("status").AsText(), disks.Refs("mentioned"))
	}
}

func TestMergedIncidentsWaitForAllTheirAlerts(t *testing.T) {
	p, _ := dated(t)
	source := newSource(t, p)
	alerted(t, p, source, "title=Fan")
	all := alerted(t, p, source, "title=Heat")
	changeOn(t, p, all[1].ID.String(), facts{"op": "set", "field": "merged_into", "value": all[0].ID})
	for told, title := range []string{"Fan", "Heat"} {
		if into := alerted(t, p, source, "state=clear&title="+title)[0]; into.Shown("status").AsText() != "new" || len(into.Refs("mentioned")) != told {
			t.Errorf("after %s it is %s, and %v are told", title, into.Shown("status").AsText(), into.Refs("mentioned"))
		}
	}
}

func TestAChangeSilencesAlertsForItsTime(t *testing.T) {
	p, now := dated(t)
	service := made(t, p, "service", facts{"title": "Telephony"})
	made(t, p, "alert_rule", facts{"title": "Phones", "rule_when": []string{"Host = PBX*", "trunk"}, "service": service})
	takeSteps(t, p, changeFor(t, p, "standard", service, facts{"procedure": "server-updates"}), "scheduled")
	source := newSource(t, p)
	now.now.Add((30*time.Hour + time.Minute).Milliseconds())
	const trunk = "title=SIP+trunk+down&asset=pbx1"
	if all := alerted(t, p, source, trunk); len(all) > 0 {
		t.Fatal("an incident in the window")
	}
	now.now.Add(time.Hour.Milliseconds())
	sweepAlerts(t, p)
	all := alerted(t, p, source)
	if len(all) != 1 {
		t.Fatalf("%d incidents after the window", len(all))
	}
	changeOn(t, p, all[0].ID.String(), facts{"op": "transition", "to": "cancelled", "with": facts{"cancel_reason": "Seems fine"}})
	for want, calls := range [][]string{nil, {trunk}} {
		now.now.Add(time.Minute.Milliseconds())
		alerted(t, p, source, calls...)
		sweepAlerts(t, p)
		if all = alerted(t, p, source); len(all) != want+1 {
			t.Errorf("after %q there are %d incidents", calls, len(all))
		}
	}
}

func TestTwoNodesThatHearOneAlertMakeOneIncident(t *testing.T) {
	first, second, _ := twoNodes(t, func(*Program) []string { return nil })
	source := newSource(t, first)
	caughtUp(t, second, first)
	for _, name := range []string{"alertmanager-firing", "alertmanager-resolved"} {
		signals, _ := alert.Read([]byte(sampleAlert(t, name)))
		origin, heard := uuid.MustParse(path.Base(source.Path)), map[*Program][]record.Draft{}
		for _, node := range []*Program{first, second} { // neither knows of the other's
			heard[node], _ = node.site.desk.Heard(origin, node.site.actor().Site, signals, node.config.Wall())
		}
		for node, drafts := range heard {
			if _, err := node.site.store.Append(t.Context(), drafts...); err != nil {
				t.Fatal(err)
			}
		}
		agreed(t, second)
		if all := alerted(t, first, source); len(all) != 1 || alertsBehind(t, first, all[0]).Alerts[0].Count != 2 {
			t.Fatalf("%d incidents after %s", len(all), name)
		}
		caughtUp(t, second, first)
	}
}

// storm gives calls with so many alerts each, of which no two belong together.
func storm(calls, each int, status string) (bodies []string) {
	for call := range calls {
		alerts := make([]string, each)
		for i := range alerts {
			alerts[i] = fmt.Sprintf(`{"status": %q, "startsAt": "2026-01-01T00:00:00Z", "labels": {"alertname": "Down", "instance": "host-%d-%d"}}`, status, call, i)
		}
		bodies = append(bodies, `{"alerts": [`+strings.Join(alerts, ",")+`]}`)
	}
	return bodies
}

func TestAStormStaysOnePage(t *testing.T) {
	p, _ := dated(t)
	source := newSource(t, p)
	alerted(t, p, source, storm(1, 30, "firing")...)
	if all := alerted(t, p, source, storm(2, 30, "firing")...); len(all) != 11 || alertsBehind(t, p, all[10]).Firing != 50 {
		t.Fatalf("%d incidents", len(all))
	}
	for _, incident := range alerted(t, p, source, storm(2, 30, "resolved")...) {
		if status := incident.Shown("status").AsText(); status != "resolved" {
			t.Errorf("one is %s after the storm", status)
		}
	}
}

// From the first call until every alert has its incident.
func BenchmarkAlertStorm(b *testing.B) {
	for _, size := range []struct{ calls, each int }{{10_000, 1}, {100, 100}, {1000, 100}} {
		b.Run(fmt.Sprintf("%dx%d", size.calls, size.each), func(b *testing.B) {
			for b.Loop() {
				p := founded(b, b.TempDir())
				b.ReportMetric(float64(len(alerted(b, p, newSource(b, p), storm(size.calls, size.each, "firing")...))), "incidents")
				shutAt(b, p)
			}
		})
	}
}

func TestAFailingCheckIsAnOutage(t *testing.T) {
	p, now := dated(t)
	var status atomic.Int32
	status.Store(http.StatusBadGateway)
	portal := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(int(status.Load())) }))
	defer portal.Close()
	service := made(t, p, "service", facts{"title": "Portal"})
	made(t, p, "check", facts{"title": "Portal", "check_method": "http", "check_target": portal.URL, "severity": "critical", "service": service})
	lookAfter := func(passed time.Duration) []*record.State {
		alerted(t, p, monitoringapi.SourceToken{})
		now.now.Add(passed.Milliseconds())
		if err := p.site.sharing.runChecks(t.Context()); err != nil {
			t.Fatal(err)
		}
		return alerted(t, p, monitoringapi.SourceToken{})
	}
	if once, twice := lookAfter(0), lookAfter(time.Minute); len(once) != 0 || len(twice) != 1 {
		t.Fatalf("%d incidents after one failure, %d after two", len(once), len(twice))
	}
	saysAll(t, shownBy[monitoringapi.CheckBoard](t, p, "/checks").Checks[0].Sites[0].Why, "status 502")
	status.Store(http.StatusOK)
	if after := lookAfter(9 * time.Minute)[0].Shown("status").AsText(); after != "resolved" || shownBy[continuityapi.StatusBoard](t, p, "/continuity/status").Services[0].Down != 10 {
		t.Errorf("it is %s, with %+v", after, shownBy[continuityapi.StatusBoard](t, p, "/continuity/status"))
	}
}

func TestATechnicianSendsNoNodeAnywhere(t *testing.T) {
	ana, ben, _, _ := office(t)
	source := newSource(t, ana)
	caughtUp(t, ben, ana)
	refusedWith(t, ben, "/alert-sources/"+path.Base(source.Path)+"/token", nil, "forbidden")
	for _, action := range []string{"create", "import"} {
		fields := facts{"title": "Port", "check_method": "tcp", "check_target": ana.Address()}
		refusedWith(t, ben, "/records/check", facts{"action": action, "fields": fields}, "forbidden")
	}
	if status := postAlert(ben, source, "title=x"); status != http.StatusServiceUnavailable {
		t.Errorf("a desktop answers an alert with %d", status)
	}
}
