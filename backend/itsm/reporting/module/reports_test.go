package module_test

import (
	"bytes"
	"regexp"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/mail/mailtest"
	reportingservice "holdfast/backend/itsm/reporting/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// A mail arrives on a Friday at 14:00, is answered at 14:30 and is resolved on Monday at 09:00, after summer time has ended.
func TestSLAMetricsTargetsAndImprovements(t *testing.T) {
	p := apptest.New(t, apptest.WithSite(apptest.Office), apptest.FrozenAt(apptest.OfficeStart))
	service := p.Create(t, "service", apptest.Fields{"title": "Billing"})
	ticket := apptest.Fields{"title": "Slow", "caller_name": "Eva", "channel": "email", "impact": "2", "urgency": "2"}
	id := p.Create(t, "incident", ticket)
	p.Create(t, "incident", ticket)
	p.Clock.Advance(30 * time.Minute)
	p.Comment(t, id, "replies", "We are at it")
	apptest.AssertContains(t, p.ReportText(t, "due_today?by=clock"), "|1|First response 1|")
	p.Clock.AdvanceTo(time.Date(2026, 10, 26, 8, 0, 0, 0, time.UTC))
	p.Resolve(t, id, service)
	p.Create(t, "outage", apptest.Fields{
		"title": "Down", "services": []string{service}, "extent": "down", "start": "2026-04-10T10:00:00Z", "end": "2026-04-10T11:00:00Z",
	})
	for question, want := range map[string]string{
		"first_response": "|30 min|", "resolution": "|68.0 h|", "resolution_open": "|5.0 h|",
		"sla?by=clock":                        "|66.7 %|First response 50.0 %|Resolution 100.0 %|",
		"sla?by=policy&where=service=billing": "|100.0 %|Standard 100.0 %|", "availability?from=2026-04-01&to=2026-05-01": "|99.861 %|",
		"backlog?from=2026-10-25&by=day": "|1|2026-10-25 2|2026-10-26 1|",
	} {
		apptest.AssertContains(t, p.ReportText(t, question), want)
	}
	apptest.AssertContains(t, p.Body(t, "/reports/created?where=team=Netwrok"), "The field team has no value")
	file, _ := p.Services().Config.File(t.Context(), "sla/standard.yaml", "")
	effects, err := ticketservice.PreviewSLAs(
		t.Context(), p.Services(), p.Parts().Config, file.Path,
		regexp.MustCompile(`resolution: .*`).ReplaceAllString(file.Text, "resolution: 4 hours"),
		false,
	)
	if err != nil || *effects.Past.Kept != 100 || *effects.Past.Would != 50 {
		t.Errorf("%+v: %v", effects.Past, err)
	}

	p.Create(t, "service_target", apptest.Fields{"title": "In time", "figure": "sla", "target": "95 %"})
	proposed := apptest.Get[reportingservice.Proposals](t, p, "/improvements/proposals").Proposals[0]
	proposed.Fields["owner"] = p.Actor().Person
	apptest.Post[any](t, p, "/records/improvement", apptest.Fields{"id": proposed.ID, "fields": proposed.Fields})
	p.Transition(t, proposed.ID, "under_way")
	p.AssertRefused(
		t, "/records/"+proposed.ID+"/changes", apptest.EditBody(apptest.Fields{"op": "transition", "to": "done"}), "Measured result",
	)
	p.Set(t, proposed.ID, "measured_result", "much better")
	p.AssertRefused(
		t, "/records/"+proposed.ID+"/changes", apptest.EditBody(apptest.Fields{"op": "transition", "to": "done"}), "a value of the metric",
	)
	apptest.AssertContains(
		t, p.Request(t, "POST", "/improvements/"+proposed.ID+"/measure", apptest.Fields{"as": "measured_result"}).Body.String(),
		`"value":"66.7 % (`,
	)
	p.Transition(t, proposed.ID, "done")
	if again := apptest.Get[reportingservice.Proposals](t, p, "/improvements/proposals"); len(again.Proposals) > 0 {
		t.Error(again)
	}
	workbook := p.Request(t, "GET", "/reports/service/file?format=xlsx&from=2026-04-01&to=2026-11-01", nil).Body.Bytes()
	apptest.AssertContains(
		t, apptest.SheetXML(t, workbook), ">Targets<", ">In time · SLA compliance<", ">✗ missed<", ">Outages<", ">Down<",
		">None in this period.<",
	)
}

func TestASurveyAndAReportByMail(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p := o.App
	lead := p.Create(t, "person", apptest.Fields{"title": "Lea", "email": "lea@northlake.example"})
	id := o.Receive(t, mailtest.Message("eva@k.example", "Subject: Scanner", "It jams"))[0].ID.String()
	p.Set(t, id, "team", p.Create(t, "team", apptest.Fields{"title": "Desk", "team_lead": lead}))
	p.Resolve(t, id, p.Create(t, "service", apptest.Fields{"title": "Scanning"}))
	p.Transition(t, id, "closed")
	var answer string
	for _, sent := range o.Sent(t, 3) { // The survey may share an email with the earlier notifications, or follow them.
		if strings.Contains(sent.Text, "How satisfied") {
			answer = "In-Reply-To: <" + sent.ID + ">"
		}
	}
	all := o.Receive(
		t, mailtest.Message("eva@k.example", answer, "1"), mailtest.Message("eva@k.example", answer, "2 - too slow"),
		mailtest.Message("eva@k.example", answer, "3 more jam"),
	)
	if tasks, _ := p.Desk().Tasks(p.Record(t, id).ID); len(all) != 2 || len(tasks) != 1 || tasks[0].Ref("assignee").String() != lead {
		t.Fatalf("%d tickets, %d tasks", len(all), len(tasks))
	}
	apptest.AssertContains(t, p.ReportText(t, "satisfaction?by=mark"), "|–|1 0|2 1|3 0|")
	o.Sent(t, 5)
	p.Create(t, "report", apptest.Fields{"title": "Monthly", "report_schedule": "last_month", "watchers": []string{lead}})
	if out := o.Sent(t, 6); len(out) != 1 || len(out[0].Files) != 1 || !bytes.HasPrefix(out[0].Files[0].Content, []byte("%PDF")) {
		t.Errorf("%d mails", len(out))
	} else {
		apptest.AssertOmits(t, out[0].Text, "restricted") // the site has no restricted records
	}
}

func TestOverlappingMeasurementImportsAreCountedOnce(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	for _, rows := range []string{"Login,2025-01-01,10\nLogin,2025-01-02,20", "Login,2025-01-02,20\nLogin,2025-01-03,90"} {
		p.ImportDetected(t, "title,measured_at,milliseconds\n"+rows)
	}
	apptest.AssertContains(t, p.ReportText(t, "performance?statistic=mean"), "|40 ms|")
}
