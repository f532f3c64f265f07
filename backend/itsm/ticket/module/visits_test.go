package module_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/itsm/asset"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

func TestFieldVisitsEndInASignedReport(t *testing.T) {
	p := apptest.New(t)
	me := p.Actor().Person.String()
	lyon := apptest.Get[site.Page](t, p, "/sites").Rows[0].ID
	apptest.Post[site.RecordView](t, p, "/records/"+lyon+"/changes", map[string]any{"changes": []map[string]any{
		{"op": "text", "field": "address", "value": "12 quai des Étroits\n69005 Lyon"},
	}})
	caller := p.Create(t, "person", map[string]any{"title": "Zoë Łukasik", "phone": "+33 4 55 50 01 17", "site": "Lyon office"})
	printer := p.Create(t, "asset", map[string]any{"name": "Printer at the gate", "class": "printer"})
	link := func(id string) {
		apptest.Post[site.LinkList](t, p, "/records/"+id+"/links", map[string]any{"as": "relates_to", "to": printer})
	}
	before := p.Create(t, "incident", map[string]any{
		"title": "Paper jam", "caller": caller, "channel": "phone", "resolution_text": "Changed the **roller**",
	})
	link(before)
	job := p.Create(t, "incident", map[string]any{
		"title": "Empty pages", "description": "Since this morning.", "caller": caller, "channel": "phone", "assignee": me,
		"location": "Gate 2",
	})
	link(job)
	p.Create(t, "task", map[string]any{"title": "Next week", "assignee": me, "start": time.Now().AddDate(0, 0, 7).Format(time.RFC3339)})

	morning := time.Now().Add(-3 * time.Hour).Truncate(time.Minute)
	if now := time.Now(); morning.Day() != now.Day() { // shortly after midnight, three hours ago is yesterday
		morning = time.Date(now.Year(), now.Month(), now.Day(), 0, 0, 0, 0, now.Location())
	}
	clock := func(minutes int) string {
		return morning.Add(time.Duration(minutes) * time.Minute).Format(time.RFC3339)
	}
	mine := p.Create(t, "visit", map[string]any{
		"title": "Empty pages", "visit_for": job, "technician": me, "set_off_at": clock(0), "arrived_at": clock(25), "left_at": clock(90),
		"parts": []string{"2 × Toner 26X"}, "work_done": "Cleaned the drum.",
	})
	colleague := p.Create(t, "person", map[string]any{"title": "Ben"})
	p.Create(t, "visit", map[string]any{
		"title": "Empty pages", "visit_for": job, "technician": colleague, "arrived_at": clock(30), "left_at": clock(90),
		"parts": []string{"1 × toner 26X"},
	})

	waittest.For(t, "today's job with its visit, and one other job", func() (any, bool) {
		day := apptest.Get[ticketservice.DayOfJobs](t, p, "/jobs")
		return day, len(day.Today) == 1 && len(day.Others) == 1 && day.Today[0].Visit != nil
	})
	day := apptest.Get[ticketservice.DayOfJobs](t, p, "/jobs")
	here := day.Today[0]
	if here.ID != job || here.Place != "Gate 2" || here.Address != "12 quai des Étroits\n69005 Lyon" || here.Contact == nil ||
		here.Contact.Phone != "+33 4 55 50 01 17" {
		t.Errorf("the job is %+v with %+v", here, here.Contact)
	}
	visits := apptest.Get[ticketservice.JobVisits](t, p, "/records/"+job+"/visits")
	if visits.Travel != 25 || visits.Work != 125 || !slices.Equal(visits.Parts, []string{"3 × Toner 26X"}) || len(visits.Visits) != 2 ||
		!visits.Visits[0].Mine {
		t.Errorf("the visits come to %+v", visits)
	}
	if len(visits.Devices) != 1 || visits.Devices[0].Last == nil || visits.Devices[0].Last.ID != before ||
		visits.Devices[0].Resolution != "Changed the **roller**" {
		t.Errorf("the device is %+v", visits.Devices)
	}

	p.Attach(t, job, "drum.png", "image/png", apptest.PNG(t))
	attachSignature(t, p, job, "Zoë Łukasik", visits.Statement)
	report := "/records/" + job + "/visits/report?language=de&zone=Europe/Paris"
	text := p.PDFText(t, report, "visit-report")
	apptest.AssertContainsVerbatim(
		t, text, "Lyon office", "Einsatzbericht", "Zoë Łukasik", "1 Std. 5 Min.", "2 Std. 5 Min.", "Toner 26X", "Cleaned the drum.",
		"drum.png",
		"Unterschrift",
	)
	if strings.Contains(text, "Unterschrieben wurde") {
		t.Error("the signature does not hold although nothing was changed")
	}

	apptest.Post[site.RecordView](t, p, "/records/"+mine+"/changes", map[string]any{"changes": []map[string]any{
		{"op": "set", "field": "left_at", "value": clock(120)},
	}})
	visits = apptest.Get[ticketservice.JobVisits](t, p, "/records/"+job+"/visits")
	if visits.Work != 155 || len(visits.Signatures) != 1 || visits.Signatures[0].Valid {
		t.Errorf("after a later end the visits come to %d minutes of work, signed %+v", visits.Work, visits.Signatures)
	}
	apptest.AssertContainsVerbatim(t, p.PDFText(t, report, "visit-report-changed"), "Unterschrieben wurde", "2 × Toner 26X")
	apptest.AssertContainsVerbatim(
		t, p.PDFText(t, "/records/"+job+"/paper?language=de&words=Incident%3DSt%C3%B6rung", "ticket"), "Störung", "Empty pages",
		"Since this morning.", "Gate 2",
	)
	list := url.Values{
		"kind": {"incident"}, "format": {"pdf"}, "title": {"Alles"}, "columns": {"title", "status"}, "headings": {"Titel", "Status"},
		"language": {"de"}, "words": {"New=Neu"},
	}
	apptest.AssertContainsVerbatim(t, p.PDFText(t, "/records/export?"+list.Encode(), "list"), "Alles", "Titel", "Neu")
	list.Set("format", "csv")
	_, table := p.Fetch(t, "/records/export?"+list.Encode())
	apptest.AssertContainsVerbatim(t, string(table), "Titel,Status", "Empty pages,Neu")
}

func attachSignature(t *testing.T, p *apptest.App, id, signer, signed string) {
	t.Helper()
	content := apptest.PNG(t)
	path := "/records/" + id + "/attachments/" + uuid.NewString()
	request := map[string]any{"name": "signature.png", "size": len(content), "media": "image/png"}
	apptest.Call[site.Upload](t, p, http.MethodPut, path+"/upload", request)
	apptest.Call[site.Upload](t, p, http.MethodPut, path+"/bytes", map[string]any{"offset": 0, "data": content})
	request["signer"] = signer
	if answer := p.Request(t, http.MethodPost, path+"/attach", request); answer.Code == http.StatusOK {
		t.Error("a signature under nothing is taken")
	}
	request["signed"] = signed
	apptest.Post[site.Attachments](t, p, path+"/attach", request)
}

func TestAVisitReportNamesOnlyLinkedDevices(t *testing.T) {
	p := apptest.New(t)
	caller := p.Create(t, "person", map[string]any{"title": "Zoë"})
	laptop := p.Create(t, "asset", map[string]any{"name": "Laptop 17", "class": "laptop", asset.FieldUser: caller})
	job := "/records/" + p.Create(t, "incident", map[string]any{"title": "No light", "caller": caller, "channel": "phone"})
	waittest.Equal(t, "the number of suggested devices", 1, func() int {
		return len(apptest.Get[ticketservice.JobVisits](t, p, job+"/visits").Devices)
	})
	if strings.Contains(p.PDFText(t, job+"/visits/report", "unlinked"), "Laptop 17") {
		t.Error("the report names a device that the ticket is not about")
	}
	apptest.Post[site.LinkList](t, p, job+"/links", map[string]any{"as": "relates_to", "to": laptop})
	apptest.AssertContainsVerbatim(t, p.PDFText(t, job+"/visits/report", "linked"), "Laptop 17")
}
