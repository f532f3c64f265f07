package module_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"holdfast/app/apptest"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/site/emergencypack"
)

func TestFilesForOtherReadersLeaveOutRestrictedRecords(t *testing.T) {
	o := mailtest.NewMailSite(t)
	hr, start, drive := connectiontest.AddHR(t, o.App), o.Clock.Now().Add(time.Hour), t.TempDir()
	for title, team := range map[string]any{connectiontest.Marker: hr, "Ordinary": nil} {
		o.Create(t, "asset", apptest.Fields{"name": title, "class": "network_device", "restricted_to": team})
		o.Create(t, "change", apptest.Fields{
			"title": title, "type": "normal", "start": start, "end": start.Add(time.Hour), "restricted_to": team,
		})
		id := o.CreateIncident(t, apptest.Fields{"title": title, "category": title, "restricted_to": team})
		o.Comment(t, id, "notes", title)
		o.Attach(t, id, title+".txt", "text/plain", []byte(title))
	}
	o.Settle(t)
	apptest.AssertContains(t, o.ReportText(t, "created?by=category"), connectiontest.Marker)
	apptest.Call[any](t, o.App, "PUT", "/continuity/pack", apptest.Fields{"folder": drive})
	written, err := os.ReadFile(filepath.Join(drive, emergencypack.HTMLName))
	if err != nil {
		t.Fatal(err)
	}
	files := []string{string(written), o.Body(t, "/continuity/pack/page"), o.Body(t, changeservice.ChangeCalendarPath)}
	o.Create(t, "report", apptest.Fields{
		"title": "Monthly", "report_schedule": "last_month", "figure": "created", "figure_by": "category", "figure_period": "30d",
		"report_format": "csv", "watchers": []string{connectiontest.AddAgent(t, o.App, "otto")},
	})
	mails := o.Sent(t, 1)
	if len(mails) != 1 || len(mails[0].Files) != 1 {
		t.Fatalf("want one mail with the report, got %+v", mails)
	}
	apptest.AssertContains(t, mails[0].Text, "restricted to a team are not included")
	for _, file := range append(files, string(mails[0].Files[0].Content)) {
		apptest.AssertContains(t, file, "Ordinary")
		apptest.AssertOmits(t, file, connectiontest.Marker)
	}
	apptest.AssertOmits(t, o.Body(t, "/diagnostics"), connectiontest.Marker, hr)
}
