package importtests_test

import (
	"slices"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/imports"
)

func TestATableWithoutStatusesGetsTheChosenOneForThatFileOnly(t *testing.T) {
	p := apptest.New(t)
	answering := func(status string) imports.ImportCorrections {
		return imports.ImportCorrections{Answers: map[string]string{"status": status}}
	}
	p.ImportTable(t, "asset", "Name,Serial number\nDB1,X1\n", answering("in_use"))
	p.ImportTable(t, "asset", "Name,Serial number\nDB2,X2\n", imports.ImportCorrections{})
	p.ImportTable(t, "asset", "Name,Serial number\nDB1,X1\n", answering("retired"))
	p.ImportTable(t, "incident", "Subject,Closed at\nJam,\nHum,2020-03-15\n", answering("in_progress"))
	p.Settle(t)
	for title, want := range map[string]string{"DB1": "in_use", "DB2": "in_stock", "Jam": "in_progress", "Hum": "closed"} {
		if got := activeTitled(t, p, title).Text("status"); got != want {
			t.Errorf("%s has the status %s, want %s", title, got, want)
		}
	}
}

func TestTheStatusIsAskedForUnlessAColumnHasIt(t *testing.T) {
	p := apptest.New(t)
	for table, want := range map[string]string{
		"Asset tag,Serial number\nA1,X1\n":               "in_stock",
		"Device name,Primary user UPN\nA1,a@b.example\n": "in_use",
		"Asset tag,Serial number,Status\nA1,X1,Retired":  "",
	} {
		questions := p.ReplanImport(t, p.PlanImport(t, table).ID, imports.ImportCorrections{}).Table.Questions
		got := ""
		if at := slices.IndexFunc(questions, func(q imports.ImportQuestion) bool { return q.About == "status" }); at >= 0 {
			got = questions[at].Answer
		}
		if got != want {
			t.Errorf("%q proposes the status %q, want %q", table, got, want)
		}
	}
}
