package module_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
)

func TestIncidentTakesItsGroupsNameWhenASecondFaultJoins(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	source := newSource(t, p)
	for _, step := range [][2]string{{"Fan", "Fan"}, {"Fan", "Fan"}, {"Heat", "Multiple alerts: Rack 4"}} {
		if got := processAlerts(t, p, source, "group=Rack+4&title="+step[0])[0].Text("title"); got != step[1] {
			t.Errorf("after %s the title is %q, want %q", step[0], got, step[1])
		}
	}
	p.Edit(t, processAlerts(t, p, source)[0].ID.String(), apptest.Fields{"op": "set", "field": "title", "value": "Cooling failed"})
	if got := processAlerts(t, p, source, "group=Rack+4&title=Smoke")[0].Text("title"); got != "Cooling failed" {
		t.Errorf("a person's title became %q", got)
	}
}

func TestKumaAlertClearsWhenItsRepeatsStop(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	source := newSource(t, p)
	down := func(id, resend int) string {
		return fmt.Sprintf(`{"heartbeat": {"status": 0, "time": %q, "msg": "timeout"}, "monitor": {"id": %d, "name": "Wiki",
			"url": "https://ana:secret@wiki.example", "interval": 60, "resendInterval": %d}}`, p.Clock.Now().UTC().Format(time.DateTime), id, resend)
	}
	expectAfter := func(steps int, step time.Duration, want string) {
		t.Helper()
		for range steps {
			p.Clock.Advance(step)
			p.RunJobs(t)
		}
		if all := processAlerts(t, p, source); all[0].Text("status") != want || all[1].Text("status") != "new" {
			t.Fatalf("the incident with repeats is %s, want %s; the other is %s", all[0].Text("status"), want, all[1].Text("status"))
		}
	}
	processAlerts(t, p, source, down(1, 1))
	all := processAlerts(t, p, source, down(2, 0))
	if got := all[0].Text("description"); got != "timeout\n\n[Open wiki.example](https://wiki.example)" {
		t.Errorf("the description is %q", got)
	}
	apptest.AssertContains(t, all[1].Text("description"), "Resend Notification")
	expectAfter(1, time.Hour, "new") // no node could have received the repeats
	expectAfter(2, 2*time.Minute, "new")
	processAlerts(t, p, source, down(1, 2)) // the timeout grows from 5 to 7 minutes
	expectAfter(3, 2*time.Minute, "new")
	expectAfter(1, 2*time.Minute, "resolved")
	apptest.AssertContains(t, p.Body(t, "/tickets/"+all[0].ID.String()), "without reporting a recovery")
	if all = processAlerts(t, p, source, down(1, 2)); len(all) != 3 {
		t.Errorf("there are %d incidents after the monitor went down again", len(all))
	}
}

func TestZabbixProblemKeepsItsTagsAndText(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	service := p.Create(t, "service", apptest.Fields{"title": "Billing"})
	source := newSource(t, p)
	p.AwaitLists(t.Context())
	apptest.AssertContains(t, p.Body(t, "/alert-sources"+source.Path[strings.LastIndex(source.Path, "/"):]+"/zabbix"), source.Path)
	incident := processAlerts(t, p, source, `{"event_id": "7", "event_value": "1", "alert_subject": "db1: Disk full", "alert_message": "*.log*",
		"event_url": "https://zabbix.example/7", "event_tags": "[{\"tag\": \"Service\", \"value\": \"Billing\"}]"}`)[0]
	const want = "\\*.log\\*\n\n[Open in the monitoring tool](https://zabbix.example/7)\n\n- service: Billing"
	if incident.Text("description") != want || incident.Ref("service").String() != service {
		t.Errorf("service %s, description %q", incident.Ref("service"), incident.Text("description"))
	}
}

func TestGatewayAcceptsOnlyKumasFormData(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	source := newSource(t, p)
	const form = "--b\r\nContent-Disposition: form-data; name=%q\r\n\r\n%s\r\n--b--\r\n"
	if status := postAlert(p, source, fmt.Sprintf(form, "title", "Disk full")); status != 400 {
		t.Errorf("another form gets %d", status)
	}
	down := fmt.Sprintf(form, "data", `{"heartbeat": {"status": 0, "msg": "timeout"}, "monitor": {"id": 1, "name": "Wiki"}}`)
	if got := processAlerts(t, p, source, down)[0].Text("title"); got != "Wiki: timeout" {
		t.Errorf("the title is %q", got)
	}
}
