package importtests_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/site"
)

// A ticket imported from another site gets a local number, but people still search for the old one.
func TestTicketsOfAnotherSiteAreFoundByTheirOldNumbers(t *testing.T) {
	p := apptest.New(t, apptest.WithSite(site.SiteOptions{Name: "Berlin", Code: "BER", Person: "Ben", BerlinCalendar: true}))
	line := `{"format":1,"kind":"incident","id":"c5e40cb8-21d5-4f7d-9e1a-000000000042","space":"site:LYO","created":{"at":"2026-03-01T08:00:00.000Z"},
		"values":[{"field":"title","value":"Printer","rule":"register"},{"field":"number","value":"INC-LYO-00042","rule":"number"}]}`
	p.Import(t, strings.ReplaceAll(line, "\n", ""))
	var found site.SearchResult
	waittest.For(t, "one numbered hit for the former number", func() (any, bool) {
		_, body := p.Fetch(t, "/search?q=INC-LYO-00042")
		return string(body), json.Unmarshal(body, &found) == nil && len(found.Hits) == 1 && found.Hits[0].Number != nil
	})
	if hit := found.Hits[0]; *hit.Number != "INC-BER-00001" || len(hit.Formerly) != 1 || hit.Formerly[0] != "INC-LYO-00042" {
		t.Errorf("the old number finds %+v", hit)
	}
	for site, sentence := range map[string]string{"LYO": "search for LYO", "GEN": "The filter site has no value"} {
		if code, body := p.Fetch(t, "/records?kind=incident&filter=site:"+site); code != http.StatusUnprocessableEntity &&
			code != http.StatusBadRequest ||
			!strings.Contains(string(body), sentence) {
			t.Errorf("a filter for %s is answered with %d %s, want %q", site, code, body, sentence)
		}
	}
}

// The creator of an imported ticket is its requester, not the person who ran the import.
func TestImportedTicketIsCreatedByItsRequester(t *testing.T) {
	p := apptest.New(t)
	importID := p.Import(t, "Number,Subject,Caller\nINC7,Printer,Ben Low\nINC8,Scanner,\n").ID
	other := p.ReportIncident(t)
	p.Settle(t)
	var imported site.Page
	if _, body := p.Fetch(t, "/tickets?view=all&import="+importID); json.Unmarshal(body, &imported) != nil || imported.Total != 2 ||
		slices.ContainsFunc(imported.Rows, func(row site.Row) bool { return row.ID == other.String() }) {
		t.Errorf("the import is said to have brought %s", body)
	}
	if code, body := p.Fetch(t, "/tickets?import=c5e40cb8-21d5-4f7d-9e1a-000000000042"); code != http.StatusNotFound {
		t.Errorf("an unknown import is answered with %d %s", code, body)
	}
	for number, want := range map[string]string{"INC7": "Ben Low", "INC8": ""} {
		var found site.SearchResult
		waittest.For(t, "a hit for "+number, func() (any, bool) {
			_, body := p.Fetch(t, "/search?kind=incident&q="+number)
			// A provisional number that happens to begin with the same digit ranks lower.
			return string(body), json.Unmarshal(body, &found) == nil && len(found.Hits) > 0 &&
				slices.Contains(found.Hits[0].Formerly, number)
		})
		var ticket site.RecordView
		_, body := p.Fetch(t, "/records/"+found.Hits[0].ID)
		if err := json.Unmarshal(body, &ticket); err != nil {
			t.Fatal(err)
		}
		if by := ticket.CreatedBy; (by == nil) != (want == "") || by != nil && by.Title != want {
			t.Errorf("%s was opened by %+v, want %q", number, by, want)
		}
	}
}
