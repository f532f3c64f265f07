package importtest

import (
	"archive/zip"
	"fmt"
	"io/fs"
	"regexp"
	"strings"
	"testing"

	"holdfast/backend/exchange"
)

func TestTheListsOfAJSONFileAreOfferedLikeSheets(t *testing.T) {
	s := newTableFixture(t, nil)
	const file = `{"edges":[{"a":1,"b":2}],"cis":[{"name":"PC1","serial":"X71"},{"name":"PC2","serial":"X72"}]}`
	const tickets = `{"tickets":[{"subject":"Jam","status":"open"}],"groups":[{"name":"Desk"}],"next_page":"/2"}`
	s.want(t, tickets, exchange.TableMapping{}, "incident Jam|groups (1)|only one page")
	s.want(t, file, exchange.TableMapping{}, "asks sheet (cis)|asset PC1|asset PC2|edges (1)")
}

func TestOddRowsKeepTheirMeaning(t *testing.T) {
	s := newTableFixture(t, nil)
	const doc = `{"type":"doc","content":[{"type":"paragraph","content":[{"type":"text","text":"It "},{"type":"text","text":"jams"}]}]}`
	for _, c := range [][2]string{
		{
			"Subject,Status,Issue Type\nFan,Open,Incident\nJam,Awaiting implementation,Change\nHum,On hold,Change\nTap,Open,Incident",
			`status: "scheduled"|“On hold” becomes “Assessment”`,
		},
		{
			"Subject,Status,Status Category\nJam,Verified by Contoso,In Progress\nHum,Closed,Done",
			`status: "in_progress"|Status: Verified by Contoso|“Verified by Contoso” becomes|!status: "resolved"`,
		},
		{
			"Subject,Status,Created,Closed\nJam,Closed,2026-01-05 08:02,2026-01-05",
			"closed_at: 2026-01-05 08:02|without a time of day|!unlikely_date",
		},
		{"Subject,Status,Created,Closed\nJam,Closed,2026-01-05 08:02,2026-01-05 07:00", "warns unlikely_date Closed"},
		{
			"number,short_description,sys_created_on,opened_at\nINC001,Jam,2026-02-01 09:00,2026-01-05 08:00",
			"@2026-01-05 08:00|!@2026-02-01|only in rows where “opened_at” is empty",
		},
		{
			"Subject,Requester,E-mail,Assignee,E-mail\nJam,Bo Holt,holt@a.org,Eva Kern,kern@a.org",
			`"holt@a.org"|assignee: Eva Kern|warns unused_column E-mail (2)|!partial`,
		},
		{"Subject,Status,Status\nJam,Open,Paid", `status: "new"|Status (2)`},
		{"Subject,Status,Comment,Comment\nJam,Open,Oiled,Dried", `"Oiled"|"Dried"|!(2)`},
		{"Subject,Status,Requester\nJam,Open,Bo Holt / Al Roy", "caller: Bo Holt|watchers: Al Roy"},
		{"Subject,Status,Requester\nJam,Open,Paul Holt & Maria Kern", "caller: Paul Holt|watchers: Maria Kern"},
		{"Employee ID,Name,Email\n1001,Bo Holt,bo@a.org\n1002,Bo Holt,bo@a.org", `"1001"|"1002"|warns shared_key Email|!repeated_key`},
		{"Name,Email\nBo Holt,bo_a.org#EXT#@b.onmicrosoft.com", `email: "bo@a.org"`},
		{"Subject,Priority,Active,Resolved\nJam,Low,true,\nHum,Low,,", `status: "new"|!status: "closed"`},
		{"ID,Subject,Requester,Status,Priority\n1,Jam,Bo Holt\n2,Hum,Al Roy\n3,Fan,,Open,", `incident Fan|!put together`},
		{"Subject,Status,Requester\nJam,Open,\"bo@example.org, al@example.org\"", `caller: bo|watchers: al`},
		{"Name,Tag,Serial\nPC1,T1,X71\nPC1,T1,X71", `warns repeated_key|!must be unique`},
		{"Model,Serial,Owner\nPhone 7,W2,Bo Holt\nPhone 7,W2,Al Roy", `warns shared_key|!repeated_key`},
		{
			`[{"subject":"Jam","status":"open","comments":[{"author":"Bo Holt","at":"2020-01-02T03:04:05.218667+00:00","body":"Oiled"},` +
				`{"body":"Rude","is_private":1},{"body":"Costly","visibility":{"type":"role","value":"Staff"}}]}]`,
			`notes: "Oiled"|by Bo Holt|notes: "Rude"|notes: "Costly"`,
		},
		{
			`{"total":1,"issues":[{"id":"9","key":"IT-1","fields":{"summary":"Jam","status":{"name":"Open"},"priority":{"name":"Low"},` +
				`"description":` + doc + `,"comment":{"comments":[{"author":{"displayName":"Bo Holt"},"body":` + doc +
				`,"created":"2020-01-02T03:04:05.000+0000"}]}}}]}`,
			`incident Jam|description: "It jams"|notes: "It jams" by Bo Holt`,
		},
	} {
		s.want(t, c[0], exchange.TableMapping{}, c[1])
	}
}

func TestPreparedRowsOfATemplateAreSkipped(t *testing.T) {
	plain := workbookOf(t, "Subject,Priority,Score", "Jam,Low,4", ",,0", ",,5", ",,0")
	from, err := zip.NewReader(strings.NewReader(plain), int64(len(plain)))
	if err != nil {
		t.Fatal(err)
	}
	var file strings.Builder
	to := zip.NewWriter(&file)
	for _, part := range from.File {
		content, readErr := fs.ReadFile(from, part.Name)
		w, err := to.Create(part.Name)
		if err == nil {
			_, err = w.Write(regexp.MustCompile(`<c r="(C[35])".*?</c>`).ReplaceAll(content, []byte(`<c r="$1"><f>A3</f><v>0</v></c>`)))
		}
		if readErr != nil || err != nil {
			t.Fatal(readErr, err)
		}
	}
	if err := to.Close(); err != nil {
		t.Fatal(err)
	}
	s := newTableFixture(t, nil)
	mapping := exchange.TableMapping{Kind: "incident", Answers: exchange.Answers{Equal: "each"}}
	if got := s.describe(t, file.String(), mapping); strings.Contains(got, "asks equal") {
		t.Errorf("skipped rows lead to a question:\n%s", got)
	}
	items, _ := s.read(t, file.String(), exchange.TableMapping{Kind: "incident"})
	if len(items) != 4 || !strings.Contains(fmt.Sprint(items[1].Skip), "formulas") || !items[2].Skip.IsZero() {
		t.Errorf("got\n%s", formatItems(items))
	}
}
