package importtests_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/imports"
)

func TestAllRejectedRowsCanBeDownloadedCorrectedAndImported(t *testing.T) {
	const header, count = "Title,Status,Created\n", 250
	p := apptest.New(t)
	var good, bad strings.Builder
	for n := range 3 * count {
		fmt.Fprintf(&good, "Jam %d,New,2026-01-05 08:00\n", n)
	}
	for n := range count - 1 {
		fmt.Fprintf(&bad, "'=Hum %d,New,2026-13-45 08:00\n", n)
	}
	bad.WriteString("Fan,loud,New,2026-01-05 08:00\n")
	correct := strings.NewReplacer("2026-13-45", "2026-01-06", "Fan,loud", `"Fan, loud"`).Replace
	planned := p.ConfirmImport(t, p.PlanFile(t, "tickets.csv", header+good.String()+bad.String()))
	path, want := "/imports/"+planned.Plan.RejectedRowsID+"/rejected-rows", "\ufeff"+header+bad.String()
	if got := p.Body(t, path); got != want {
		t.Fatalf("after the dry run, the rejected rows are %.300q", got)
	}
	done := p.RunImport(t, planned.ID)
	if got := p.Body(t, path); got != want || done.Result.Failed != count || done.Result.RejectedRowsID != planned.ID {
		t.Fatalf("after the import, %d rows are rejected: %.300q", done.Result.Failed, got)
	}
	if result := p.Import(t, correct(want)).Result; result.Create["incident"] != count || result.RejectedRowsID != "" {
		t.Errorf("the corrected rows give %+v", result)
	}
	if plan := p.PlanFile(t, "tickets.csv", correct(header+good.String()+bad.String())).Plan; plan.Skip != 4*count {
		t.Errorf("the whole corrected file does not match its records: %+v", plan)
	}
}

func TestOnlyTheUploaderGetsRejectedRowsAndOnlyForAnHour(t *testing.T) {
	p := apptest.New(t)
	const table = "Title,Status\nJam,New\nFan,loud,New\n"
	done := p.ImportTable(t, "incident", table, imports.ImportCorrections{})
	path := "/imports/" + done.ID + "/rejected-rows"
	colleague := p.As(p.Create(t, "person", apptest.Fields{"title": "Rita", "active": true, "roles": []string{"technician"}}))
	if status, body := colleague.Fetch(t, path); status != http.StatusForbidden || !strings.Contains(string(body), "who uploaded") {
		t.Errorf("a colleague gets %d %s", status, body)
	}
	cancelled := p.ConfirmImport(t, p.PlanImport(t, table)).ID
	apptest.Post[imports.Import](t, p, "/imports/"+cancelled+"/cancel", nil)
	if status, body := p.Fetch(t, "/imports/"+cancelled+"/rejected-rows"); status != http.StatusNotFound {
		t.Errorf("a cancelled import gives %d %s", status, body)
	}
	for _, want := range []int{http.StatusOK, http.StatusNotFound} {
		p.Clock.Advance(40 * time.Minute)
		if status, body := p.Fetch(t, path); status != want {
			t.Errorf("the uploader gets %d %s, want %d", status, body, want)
		}
	}
}
