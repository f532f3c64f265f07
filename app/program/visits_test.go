package program

import (
	"bytes"
	"image"
	encoder "image/png"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/format/pdf/pdftest"
	"holdfast/backend/itsm/asset"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
)

// made makes a record over the API and gives its id.
func made(t *testing.T, p *Program, kind string, fields map[string]any) string {
	t.Helper()
	return asked[api.RecordView](t, p, http.MethodPost, "/records/"+kind, map[string]any{"fields": fields}).ID
}

func smallPicture(t *testing.T) []byte {
	t.Helper()
	var file bytes.Buffer
	if err := encoder.Encode(&file, image.NewGray(image.Rect(0, 0, 60, 20))); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

// handedOver gives the text of a document that the API answers with. Where HOLDFAST_PAPER names a folder, it is kept there to be looked at.
func handedOver(t *testing.T, p *Program, path, name string) string {
	t.Helper()
	code, file := answered(t, p, path)
	if code != http.StatusOK {
		t.Fatalf("%s: %d %s", path, code, file)
	}
	if folder := os.Getenv("HOLDFAST_PAPER"); folder != "" {
		if err := os.WriteFile(filepath.Join(folder, name+".pdf"), file, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return pdftest.Text(file)
}

func holds(t *testing.T, text string, wanted ...string) {
	t.Helper()
	for _, want := range wanted {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing in\n%s", want, text)
		}
	}
}

func TestADayInTheFieldEndsInASignedReport(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	me := p.site.actor().Person.String()
	site := asked[api.Page](t, p, http.MethodGet, "/sites", nil).Rows[0].ID
	asked[api.RecordView](t, p, http.MethodPost, "/records/"+site+"/changes", map[string]any{"changes": []map[string]any{
		{"op": "text", "field": "address", "value": "12 quai des Étroits\n69005 Lyon"},
	}})
	caller := made(t, p, "person", map[string]any{"title": "Zoë Łukasik", "phone": "+33 4 55 50 01 17", "site": "LYO"})
	printer := made(t, p, "asset", map[string]any{"name": "Printer at the gate", "class": "printer"})
	link := func(id string) {
		asked[api.LinkList](t, p, http.MethodPost, "/records/"+id+"/links", map[string]any{"as": "relates_to", "to": printer})
	}
	before := made(t, p, "incident", map[string]any{"title": "Paper jam", "caller": caller, "channel": "phone", "resolution_text": "Changed the **roller**"})
	link(before)
	job := made(t, p, "incident", map[string]any{
		"title": "Empty pages", "description": "Since this morning.", "caller": caller, "channel": "phone", "assignee": me, "location": "Gate 2",
	})
	link(job)
	made(t, p, "task", map[string]any{"title": "Next week", "assignee": me, "start": time.Now().AddDate(0, 0, 7).Format(time.RFC3339)})

	morning := time.Now().Add(-3 * time.Hour).Truncate(time.Minute)
	if now := time.Now(); morning.Day() != now.Day() { // soon after midnight, the day in the field has hardly begun
		morning = time.Date(now.Year(), now.Month(), now.Day(), 0, 0, 0, 0, now.Location())
	}
	clock := func(minutes int) string {
		return morning.Add(time.Duration(minutes) * time.Minute).Format(time.RFC3339)
	}
	mine := made(t, p, "visit", map[string]any{
		"title": "Empty pages", "visit_for": job, "technician": me, "set_off_at": clock(0), "arrived_at": clock(25), "left_at": clock(90),
		"parts": []string{"2 × Toner 26X"}, "work_done": "Cleaned the drum.",
	})
	colleague := made(t, p, "person", map[string]any{"title": "Ben"})
	made(t, p, "visit", map[string]any{
		"title": "Empty pages", "visit_for": job, "technician": colleague, "arrived_at": clock(30), "left_at": clock(90), "parts": []string{"1 × toner 26X"},
	})

	until(t, p, func() bool {
		day := asked[ticketapi.DayOfJobs](t, p, http.MethodGet, "/jobs", nil)
		return len(day.Today) == 1 && len(day.Others) == 1 && day.Today[0].Visit != nil
	})
	day := asked[ticketapi.DayOfJobs](t, p, http.MethodGet, "/jobs", nil)
	here := day.Today[0]
	if here.ID != job || here.Place != "Gate 2" || here.Address != "12 quai des Étroits\n69005 Lyon" || here.Contact == nil || here.Contact.Phone != "+33 4 55 50 01 17" {
		t.Errorf("the job is %+v with %+v", here, here.Contact)
	}
	visits := asked[ticketapi.JobVisits](t, p, http.MethodGet, "/records/"+job+"/visits", nil)
	if visits.Travel != 25 || visits.Work != 125 || !slices.Equal(visits.Parts, []string{"3 × Toner 26X"}) || len(visits.Visits) != 2 || !visits.Visits[0].Mine {
		t.Errorf("the visits come to %+v", visits)
	}
	if len(visits.Devices) != 1 || visits.Devices[0].Last == nil || visits.Devices[0].Last.ID != before || visits.Devices[0].Resolution != "Changed the **roller**" {
		t.Errorf("the device is %+v", visits.Devices)
	}

	attach(t, p, job, "drum.png", "image/png", smallPicture(t))
	sign(t, p, job, "Zoë Łukasik", visits.Statement)
	report := "/records/" + job + "/visits/report?language=de&zone=Europe/Paris"
	text := handedOver(t, p, report, "visit-report")
	holds(t, text, "Lyon office", "Einsatzbericht", "Zoë Łukasik", "1 h 5 min", "2 h 5 min", "Toner 26X", "Cleaned the drum.", "drum.png", "Unterschrift")
	if strings.Contains(text, "Unterschrieben wurde") {
		t.Error("the signature does not hold although nothing was changed")
	}

	asked[api.RecordView](t, p, http.MethodPost, "/records/"+mine+"/changes", map[string]any{"changes": []map[string]any{
		{"op": "set", "field": "left_at", "value": clock(120)},
	}})
	visits = asked[ticketapi.JobVisits](t, p, http.MethodGet, "/records/"+job+"/visits", nil)
	if visits.Work != 155 || len(visits.Signatures) != 1 || visits.Signatures[0].Holds {
		t.Errorf("after a later end the visits come to %d minutes of work, signed %+v", visits.Work, visits.Signatures)
	}
	holds(t, handedOver(t, p, report, "visit-report-changed"), "Unterschrieben wurde", "2 × Toner 26X")
	holds(t, handedOver(t, p, "/records/"+job+"/paper?language=de&words=Incident%3DSt%C3%B6rung", "ticket"), "Störung", "Empty pages", "Since this morning.", "Gate 2")
	list := url.Values{
		"kind": {"incident"}, "format": {"pdf"}, "title": {"Alles"}, "columns": {"title", "status"}, "headings": {"Titel", "Status"}, "language": {"de"}, "words": {"New=Neu"},
	}
	holds(t, handedOver(t, p, "/records/export?"+list.Encode(), "list"), "Alles", "Titel", "Neu")
	list.Set("format", "csv")
	_, table := answered(t, p, "/records/export?"+list.Encode())
	holds(t, string(table), "Titel,Status", "Empty pages,Neu")
}

func sign(t *testing.T, p *Program, id, signer, signed string) {
	t.Helper()
	content := smallPicture(t)
	path := "/records/" + id + "/attachments/" + uuid.NewString()
	wish := map[string]any{"name": "signature.png", "size": len(content), "media": "image/png"}
	asked[api.Upload](t, p, http.MethodPut, path+"/upload", wish)
	asked[api.Upload](t, p, http.MethodPut, path+"/bytes", map[string]any{"offset": 0, "data": content})
	wish["signer"] = signer
	if answer := ask(t, p, http.MethodPost, path+"/attach", wish); answer.Code == http.StatusOK {
		t.Error("a signature under nothing is taken")
	}
	wish["signed"] = signed
	asked[api.Attachments](t, p, http.MethodPost, path+"/attach", wish)
}

func TestAVisitReportNamesOnlyLinkedDevices(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	caller := made(t, p, "person", map[string]any{"title": "Zoë"})
	laptop := made(t, p, "asset", map[string]any{"name": "Laptop 17", "class": "laptop", asset.FieldUser: caller})
	job := "/records/" + made(t, p, "incident", map[string]any{"title": "No light", "caller": caller, "channel": "phone"})
	come(t, func() bool {
		return len(asked[ticketapi.JobVisits](t, p, http.MethodGet, job+"/visits", nil).Devices) == 1
	})
	if strings.Contains(handedOver(t, p, job+"/visits/report", "unlinked"), "Laptop 17") {
		t.Error("the report names a device that the ticket is not about")
	}
	asked[api.LinkList](t, p, http.MethodPost, job+"/links", map[string]any{"as": "relates_to", "to": laptop})
	holds(t, handedOver(t, p, job+"/visits/report", "linked"), "Laptop 17")
}
