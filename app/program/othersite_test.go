package program

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"holdfast/app/api"
)

// answered gives the status and the body that the API answers with.
func answered(t *testing.T, p *Program, path string) (int, []byte) {
	t.Helper()
	listsFollow(t, p)
	answer := httptest.NewRecorder()
	p.Handler().ServeHTTP(answer, httptest.NewRequest(http.MethodGet, api.Base+path, nil))
	return answer.Code, answer.Body.Bytes()
}

// A ticket that an export brings to another site gets a number of that site. People ask for the old one.
func TestTicketsOfAnotherSiteAreFoundByTheirOldNumbers(t *testing.T) {
	p := openAt(t, t.TempDir())
	defer shutAt(t, p)
	if _, err := p.Found(t.Context(), api.FirstSite{Name: "Berlin", Code: "BER", Person: "Ben", BerlinCalendar: true}); err != nil {
		t.Fatal(err)
	}
	line := `{"format":1,"kind":"incident","id":"c5e40cb8-21d5-4f7d-9e1a-000000000042","space":"site:LYO","created":{"at":"2026-03-01T08:00:00.000Z"},
		"values":[{"field":"title","value":"Printer","rule":"register"},{"field":"number","value":"INC-LYO-00042","rule":"number"}]}`
	running := begun(t, p.Services().Exchange, bytes.ReplaceAll([]byte(line), []byte("\n"), nil))
	if err := p.Services().Exchange.Run(t.Context(), running); err != nil {
		t.Fatal(err)
	}
	came(t, p.Services().Exchange, running, "done")
	var found api.SearchResult
	until(t, p, func() bool {
		_, body := answered(t, p, "/search?q=INC-LYO-00042")
		return json.Unmarshal(body, &found) == nil && len(found.Hits) == 1 && found.Hits[0].Number != nil
	})
	if hit := found.Hits[0]; *hit.Number != "INC-BER-00001" || len(hit.Formerly) != 1 || hit.Formerly[0] != "INC-LYO-00042" {
		t.Errorf("the old number finds %+v", hit)
	}
	for site, sentence := range map[string]string{"LYO": "search for LYO", "GEN": "No site is called"} {
		if code, body := answered(t, p, "/records?kind=incident&filter=site:"+site); code != http.StatusUnprocessableEntity && code != http.StatusBadRequest ||
			!strings.Contains(string(body), sentence) {
			t.Errorf("a filter for %s is answered with %d %s, want %q", site, code, body, sentence)
		}
	}
}

// Whoever imports a list opened none of its tickets.
func TestAnImportedTicketWasOpenedByItsCaller(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	running := begun(t, p.Services().Exchange, []byte("Number,Subject,Caller\nINC7,Printer,Ben Low\nINC8,Scanner,\n"))
	if err := p.Services().Exchange.Run(t.Context(), running); err != nil {
		t.Fatal(err)
	}
	came(t, p.Services().Exchange, running, "done")
	other := reportOnly(t, p)
	untilListed(t, p)
	var brought api.Page
	if _, body := answered(t, p, "/tickets?view=all&import="+running); json.Unmarshal(body, &brought) != nil || brought.Total != 2 ||
		slices.ContainsFunc(brought.Rows, func(row api.Row) bool { return row.ID == other.String() }) {
		t.Errorf("the import is said to have brought %s", body)
	}
	if code, body := answered(t, p, "/tickets?import=c5e40cb8-21d5-4f7d-9e1a-000000000042"); code != http.StatusNotFound {
		t.Errorf("an unknown import is answered with %d %s", code, body)
	}
	for number, want := range map[string]string{"INC7": "Ben Low", "INC8": ""} {
		var found api.SearchResult
		until(t, p, func() bool {
			_, body := answered(t, p, "/search?kind=incident&q="+number)
			// A provisional number that happens to begin with the same digit is found below it.
			return json.Unmarshal(body, &found) == nil && len(found.Hits) > 0 && slices.Contains(found.Hits[0].Formerly, number)
		})
		var ticket api.RecordView
		_, body := answered(t, p, "/records/"+found.Hits[0].ID)
		if err := json.Unmarshal(body, &ticket); err != nil {
			t.Fatal(err)
		}
		if by := ticket.CreatedBy; (by == nil) != (want == "") || by != nil && by.Title != want {
			t.Errorf("%s was opened by %+v, want %q", number, by, want)
		}
	}
}
