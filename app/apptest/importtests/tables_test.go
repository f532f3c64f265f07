package importtests_test

import (
	"encoding/json"
	"net/url"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/site"
)

const problemFields = `kinds: [problem]
fields:
  - {key: vendor_case, label: Case at the vendor, type: text}
  - {key: lab, label: Laboratory, type: choice, choices: [{key: north, label: North lab}, {key: south, label: South lab}]}
  - {key: cost, label: Cost, type: money}
  - {key: seen_on, label: Seen on, type: date}
  - {key: critical_parts, label: Critical parts, type: number}
  - {key: recurs, label: Recurs, type: yes_no}
  - {key: follows, label: Follows, type: record, record: problem}
`

// A table is imported as problems, custom fields included, using only the kind's metadata. Importing it again changes nothing, whether
// as the original or as exported.
func TestTableOfAnyKindRoundTrips(t *testing.T) {
	p := apptest.New(t)
	edited, err := p.Parts().Config.Edit(t.Context(), "fields/problem.yaml", problemFields, "")
	if err != nil || len(edited.Problems)+len(edited.Notices) > 0 {
		t.Fatal(err, edited)
	}
	p.Publish(t)
	table := strings.Join([]string{
		"Nr;Titel;Ursache;Umgehung;Verantwortlich;Auswirkung;Status;Case at the vendor;Laboratory;cost;Seen on;critical_parts;recurs;Follows",
		"7;Scanner fails;Worn roller;Use the other one;Ben Low;High;Root cause analysis;=C-12;South lab;1.299,50 €;31.12.2025;1.200;ja;Lamp breaks",
		"8;Lamp breaks;;;Ben Low;Low;new;;attic;;;;nein;",
	}, "\n")
	imported := p.ImportTable(t, "problem", table, imports.ImportCorrections{})
	if imported.Result == nil || imported.Result.Create["problem"] != 2 || imported.Result.Create["person"] != 1 ||
		imported.Result.Failed > 0 {
		t.Fatalf("it did %+v %+v", imported.Plan, imported.Result)
	}
	if unknown := slices.IndexFunc(imported.Table.Words, func(w imports.ImportValueMapping) bool {
		return w.Word == "attic" && !w.Known
	}); unknown < 0 {
		t.Errorf("nobody says that there is no attic: %+v", imported.Table.Words)
	}
	var list site.RecordList
	waittest.For(t, "the two imported problems", func() (any, bool) {
		_, body := p.Fetch(t, "/records?kind=problem&filter=import:"+imported.ID)
		return string(body), json.Unmarshal(body, &list) == nil && list.Total == 2
	})
	if named := list.Counts["import"]; len(named) != 1 || named[0].Label != "table.csv" {
		t.Errorf("the list of what came in is called %+v", named)
	}
	columns := "title&cause&workaround&known_error&owner&impact&status&vendor_case&own_lab&own_cost&own_seen_on&own_critical_parts&own_recurs&own_follows"
	query := "kind=problem&sort=-title&columns=" + strings.ReplaceAll(columns, "&", "&columns=")
	want := [][]string{
		{
			"Title",
			"Root cause",
			"Workaround",
			"Known error",
			"Owner",
			"Impact",
			"Status",
			"Case at the vendor",
			"Laboratory",
			"Cost",
			"Seen on",
			"Critical parts",
			"Recurs",
			"Follows",
		},
		{
			"Scanner fails",
			"Worn roller",
			"Use the other one",
			"true",
			"Ben Low",
			"High",
			"Root cause analysis",
			"=C-12",
			"South lab",
			"1299.50",
			"2025-12-31",
			"1200",
			"true",
			"PRB-LYO-00002",
		},
		{"Lamp breaks", "", "", "", "Ben Low", "Low", "New", "", "", "", "", "", "false", ""},
	}
	csv, got := p.ExportTable(t, query)
	if !apptest.EqualRows(got, want) {
		t.Errorf("it went out as\n%q\nwant\n%q", got, want)
	}
	if !strings.Contains(csv, ",'=C-12,") {
		t.Errorf("a spreadsheet would evaluate %s", csv)
	}
	want[1][10] += " 00:00:00" // workbooks store dates with a time
	if _, got := p.ExportTable(t, query+"&format=xlsx"); !apptest.EqualRows(got, want) {
		t.Errorf("as a workbook it went out as\n%q\nwant\n%q", got, want)
	}

	exported, _ := p.ExportTable(t, "kind=problem&sort=number")
	for name, again := range map[string]string{"the same list": table, "what Holdfast wrote": exported} {
		kind := "problem"
		if again != table {
			kind = "" // detected from the record numbers
		}
		if plan := p.ImportTable(t, kind, again, imports.ImportCorrections{}); plan.Result != nil || plan.Plan.Skip != 2 ||
			plan.Plan.Failed > 0 ||
			len(plan.Plan.Kept) > 0 {
			t.Errorf("%s would do %+v, kept %v, failed %+v", name, plan.Plan, plan.Plan.Kept, plan.Plan.Errors)
		}
	}
	if status, body := p.Fetch(t, "/records/export?kind=problem&columns="+url.QueryEscape("shoe size")); status/100 == 2 ||
		!strings.Contains(string(body), "critical_parts") {
		t.Errorf("a column that is not there is answered with %d %s", status, body)
	}
}

// Records imported from another site can be found by their former numbers, and references between the rows are resolved.
func TestImportResolvesFormerNumbersOfAnotherSite(t *testing.T) {
	p := apptest.New(t)
	imported := p.ImportDetected(
		t,
		"Number,Title,Duplicate of\nPRB-BER-00004,Slow mail,PRB-BER-00009\nPRB-BER-00009,Mail is slow,\nPRB-BER-00010,Noise,PRB-BER-00077\n",
	)
	if imported.Result.Create["problem"] != 2 || imported.Result.Failed != 1 ||
		!strings.Contains(imported.Result.Errors[0].Reason.String(), "PRB-BER-00077") {
		t.Fatalf("it did %+v", imported.Result)
	}
	var found site.SearchResult
	waittest.For(t, "one hit for the former number", func() (any, bool) {
		_, body := p.Fetch(t, "/search?q=PRB-BER-00009")
		return string(body), json.Unmarshal(body, &found) == nil && len(found.Hits) == 1
	})
	if _, got := p.ExportTable(t, "kind=problem&sort=title&columns=title&columns=duplicate_of"); !strings.HasPrefix(got[2][1], "PRB-LYO-") {
		t.Errorf("the duplicate points nowhere: %q", got)
	}
}
