package program

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"

	"codeberg.org/go-pdf/fpdf"
	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/core/diskfile/diskfiletest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/audit"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/governance"
	governanceapi "holdfast/backend/itsm/governance/httpapi"
)

func TestAPersonIsFoundGivenOutAndRemoved(t *testing.T) {
	t.Parallel()
	p, _ := dated(t)
	eva := made(t, p, "person", facts{"title": "Eva Lünd", "email": "eva@n.example", "login": "elund77"})
	hers := made(t, p, "incident", facts{"title": "Printer", "caller": eva, "channel": "phone", "description": "My salary slip", "tags": []string{"elund77", "hr"}})
	other := made(t, p, "incident", facts{"title": "Ask Eva Lündgren", "caller_name": "Finn", "channel": "phone"})
	sayOn(t, p, other, "notes", "Called EVA\nLÜND.")
	attach(t, p, other, "staff.csv", "text/csv", []byte("L\xfcnd, Eva;7"))
	attach(t, p, hers, "scan.png", "image/png", smallPicture(t))
	attach(t, p, other, "rack.png", "image/png", smallPicture(t))
	form := []byte("An empty form\x00")
	attach(t, p, hers, "form.bin", "application/octet-stream", form)
	unrelated := made(t, p, "problem", facts{"title": "Forms"})
	attach(t, p, unrelated, "form.bin", "application/octet-stream", form)
	made(t, p, "processing", facts{"title": "Desk", "processing_purpose": "Helping staff", "data_kept_for": "Three years"})
	corrected := made(t, p, "problem", facts{"title": "Eva Lünd's mailbox"})
	attach(t, p, corrected, "letter.pdf", "application/pdf", letterTo(t, "Eva Lünd"))
	agreed(t, p)
	rename(t, p, uuid.MustParse(corrected), "A mailbox")
	agreed(t, p)
	said, places := placesOf(t, p, "person="+eva)
	saysAll(t, said, "login own", "tags named", "email own", "caller linked", "description wrote", "notes named",
		"attachments named", "attachments filed", "attachments unread", "attachments named|title former")
	saysAll(t, ask(t, p, "GET", "/personal-data/file?person="+eva, nil).Body.String(), "My salary slip", `download="staff.csv"`, `download="letter.pdf"`, `scan.png"`,
		"Helping staff", "Three years", "Title, formerly")
	saysAll(t, fmt.Sprint(shownBy[governanceapi.PersonalData](t, p, "/personal-data?also=eva+lünd").Places), "My salary slip")
	saysAll(t, fmt.Sprint(shownBy[governanceapi.PersonalData](t, p, "/personal-data?also=Finn").Places), "caller_name")
	asked[any](t, p, "POST", "/removals", facts{"places": places, "why": "Asked for"})
	agreed(t, p)
	left := shownBy[governanceapi.PersonalData](t, p, "/personal-data?also=Eva+Lünd&also=eva@n.example&also=elund77")
	if len(left.Places) > 0 || len(shownBy[api.Attachments](t, p, "/records/"+hers+"/attachments").Attachments) > 0 {
		t.Errorf("%+v", left)
	}
	untilSays(t, p, "/records/"+other, "Ask Eva Lündgren")
	untilSays(t, p, "/records/"+corrected, "A mailbox")
	until(t, p, func() bool { return len(diskfiletest.Holding(t, p.config.Data, "elund77")) == 0 })
	if !p.site.store.Blobs().Has(sha256.Sum256(form)) {
		t.Error("a file is gone that another record has too")
	}
	if history := ask(t, p, "GET", "/records/"+corrected+"/history", nil); history.Code != http.StatusOK || strings.Contains(history.Body.String(), "Lünd") {
		t.Errorf("the history: %d %s", history.Code, history.Body)
	}
}

// placesOf finds somebody, and gives the places in words and those that can be removed.
func placesOf(t *testing.T, p *Program, query string) (said string, places []governanceapi.RemovedPlace) {
	t.Helper()
	for _, place := range shownBy[governanceapi.PersonalData](t, p, "/personal-data?"+query).Places {
		if said += place.Field + " " + place.How + "|"; place.Removable {
			places = append(places, governanceapi.RemovedPlace{Record: place.Record.ID, Field: place.Field, Item: place.Item, Former: place.How == "former"})
		}
	}
	return said, places
}

func TestAFileGoesWithTheLastRecordThatHasIt(t *testing.T) {
	t.Parallel()
	p, ben, _, _ := office(t)
	changeOn(t, p, ben.Services().Actor.Person.String(), facts{"op": "add", "field": "roles", "value": "administrator"})
	staff := []byte("Eva Lund;7")
	for _, title := range []string{"One", "Two"} {
		attach(t, ben, made(t, ben, "problem", facts{"title": title}), "staff.csv", "text/csv", staff)
	}
	agreed(t, ben)
	untilSays(t, ben, "/personal-data?also=Eva+Lund", `"mayRemove":true`)
	_, places := placesOf(t, ben, "also=Eva+Lund")
	asked[any](t, ben, "POST", "/sync/pause", nil)
	for _, place := range places {
		asked[any](t, ben, "POST", "/removals", facts{"places": []governanceapi.RemovedPlace{place}, "why": "Asked for"})
	}
	asked[any](t, ben, "POST", "/sync/resume", nil)
	until(t, ben, func() bool { return len(places) == 2 && !ben.site.store.Blobs().Has(sha256.Sum256(staff)) })
}

func letterTo(t *testing.T, name string) []byte {
	t.Helper()
	letter := fpdf.New("P", "mm", "A4", "")
	letter.SetFont("Helvetica", "", 11)
	letter.AddPage()
	letter.Text(20, 20, letter.UnicodeTranslatorFromDescriptor("")("Dear "+name+","))
	var file bytes.Buffer
	if err := letter.Output(&file); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

func TestRetentionTakesWhatItsDryRunShowed(t *testing.T) {
	t.Parallel()
	p, now := dated(t)
	broughtIn(t, p, "Number,Title,Status,Opened,Closed\n1,Old,Closed,2020-01-01,2020-01-02\n2,Open,New,2020-01-01,\n3,Young,Closed,2020-01-01,"+dayFrom(now, -9))
	p.site.feed.catchUp(t.Context())
	logo, letter := []byte("A logo"), []byte("A letter")
	old := p.site.tables.For("incident").Called("Old")[0].String()
	attach(t, p, old, "logo.txt", "text/plain", logo)
	attach(t, p, old, "letter.txt", "text/plain", letter)
	attach(t, p, p.site.tables.For("incident").Called("Young")[0].String(), "logo.txt", "text/plain", logo)
	agreed(t, p)
	refusedWith(t, p, "/records/retention_rule", facts{"fields": facts{"title": "All", "retained_list": "Tickets", "retained_months": 1}}, "such as incident")
	path := "/retention-rules/" + made(t, p, "retention_rule", facts{"title": "Year", "retained_list": "incident", "retained_months": 12}) + "/run"
	asked[any](t, p, "POST", path, facts{"records": []string{}})
	run := shownBy[governanceapi.DryRun](t, p, path)
	if run.Total != 1 || run.Records[0].Title != "Old" {
		t.Fatalf("%+v", run)
	}
	asked[any](t, p, "POST", path, facts{"records": []string{run.Records[0].ID}})
	untilSays(t, p, path, `"total":0`)
	untilSays(t, p, "/records/"+strings.Split(path, "/")[2], "removed for good: 3, of "+run.Records[0].Number)
	saysAll(t, figured(t, p, "resolved"), "|2|")
	until(t, p, func() bool { return !p.site.store.Blobs().Has(sha256.Sum256(letter)) })
	if !p.site.store.Blobs().Has(sha256.Sum256(logo)) {
		t.Error("a file is gone that a young ticket has too")
	}
	if left := shownBy[api.Attachments](t, p, "/records/"+old+"/attachments").Attachments; len(left) > 0 {
		t.Errorf("the old ticket keeps %+v", left)
	}
}

func TestABreachIsDueAfter72Hours(t *testing.T) {
	t.Parallel()
	p, _ := dated(t)
	path := "/records/" + made(t, p, "data_breach", facts{"title": "Lost stick", "aware_at": "2025-10-24T16:00:00+02:00"}) + "/changes"
	untilSays(t, p, "/due", "2025-10-27T14:00:00Z")
	refusedWith(t, p, path, stepping("reported", facts{"authority_told_at": "2025-10-01T16:00:00Z"}), "before the breach was known")
	asked[any](t, p, "POST", path, stepping("reported", facts{"authority_told_at": "2025-10-25T16:00:00Z"}))
}

func TestTheHistoryHoldsAfterRemovalsAllAlongALongLog(t *testing.T) {
	t.Parallel()
	p, _ := dated(t)
	broughtIn(t, p, "Title\n"+strings.ReplaceAll(fmt.Sprint(rand.Perm(300)), " ", " jams\n"))
	p.site.feed.catchUp(t.Context())
	var places []governanceapi.RemovedPlace
	for some := range slices.Chunk(p.site.tables.For("incident").Having(nil), 30) {
		places = append(places, governanceapi.RemovedPlace{Record: some[0].String(), Field: "title"})
	}
	asked[any](t, p, "POST", "/removals", facts{"places": places, "why": "Old"})
	agreed(t, p)
	report, err := audit.Verify(ask(t, p, "POST", "/audits", nil).Body)
	saysAll(t, fmt.Sprintf("%+v %v", report, err), "Redacted:10 ", "<nil>")
}

// Areas guard their records in many ways: shut, signed, decided. None of that may stand in the way of an erasure.
func TestWhatIsOfferedForRemovalCanBeRemovedInEveryArea(t *testing.T) {
	t.Parallel()
	p := openAt(t, t.TempDir())
	defer shutAt(t, p)
	if _, err := p.Found(t.Context(), api.FirstSite{Name: "Lyon", Code: "LYO", Person: "Ana", Sample: true, BerlinCalendar: true}); err != nil {
		t.Fatal(err)
	}
	agreed(t, p)
	services, places := p.Services(), map[string]governanceapi.RemovedPlace{}
	err := services.Store.EachView(t.Context(), func(state *record.State) error {
		kind, known := services.Kinds.Kind(state.Kind)
		if !known {
			return nil
		}
		for _, passage := range governance.Passages(kind, state) {
			if !desk.Removable(kind.Name, passage.Field) || passage.Text() == "" {
				continue
			}
			place := governanceapi.RemovedPlace{Record: state.ID.String(), Field: passage.Field.Name}
			if passage.Item != (record.ID{}) {
				place.Item = passage.Item.String()
			}
			places[kind.Name+" "+place.Field+" "+services.Desk.PhaseOf(state)] = place
		}
		return nil
	})
	if err != nil || len(places) < 50 {
		t.Fatal(len(places), err)
	}
	for name, place := range places {
		if answer := ask(t, p, "POST", "/removals", facts{"places": []governanceapi.RemovedPlace{place}, "why": "Asked for"}); answer.Code != http.StatusOK {
			t.Errorf("%s: %s", name, answer.Body)
		}
	}
	agreed(t, p)
	if removed := p.site.store.Redactions(); removed != len(places) {
		t.Errorf("%d of %d are removed", removed, len(places))
	}
}

func TestALateReportOfABreachSaysWhy(t *testing.T) {
	t.Parallel()
	p, now := dated(t)
	breach := "/records/" + made(t, p, "data_breach", facts{"title": "Lost stick", "aware_at": "2025-10-24T14:00:00Z"})
	untilSays(t, p, breach, `"offered":[{"name":"why_told_late"`)
	path := breach + "/changes"
	refusedWith(t, p, path, stepping("reported", facts{"authority_told_at": "2025-10-27T14:01:00Z"}), "for the delay")
	refusedWith(t, p, path, stepping("reported", facts{"authority_told_at": dayFrom(now, 2), "why_told_late": "Nobody is in"}), "still to come")
	asked[any](t, p, "POST", path, stepping("reported", facts{"authority_told_at": "2025-10-27T14:01:00Z", "why_told_late": "Nobody was in"}))
}
