package recordtests_test

import (
	"bytes"
	"net/http"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/command"
	"holdfast/backend/core/waittest"
	"holdfast/backend/format/pdf/pdftest"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/backend/web"
)

const osloWarning = "Incomplete: the records of Oslo are not included."

func TestAResultThatLacksASiteSaysSo(t *testing.T) {
	node := apptest.New(t, apptest.Joinable())
	laptop := node.AddDesktop(t, "Ben")
	node.Promote(t, laptop)
	node.Create(t, "site", apptest.Fields{"title": "Oslo", "code": "OSL"})
	laptop.ReportIncident(t)
	laptop.Create(t, "licence", apptest.Fields{"title": "Office", "program": "Office", "seats": 5})
	laptop.Settle(t)
	node.Settle(t)
	laptop.WaitForText(t, "/meta", `"missingSites":[{"code":"OSL","name":"Oslo"}]`)

	for path, isIncomplete := range map[string]bool{
		"/records?kind=incident": true, "/records?kind=incident&filter=site:LYO": false,
		"/records?kind=person": false, "/tickets": true, "/people": false, "/search?q=printer": true, "/search?q=ana&kind=person": false,
		"/board?kind=incident&by=status": true, "/calendar?kind=incident&by=createdAt&from=2026-01-01": true, "/coverage/itil": true,
		"/reports/created": true, "/reports/created?where=site=LYO": false, "/reports/created?where=site!=LYO": true,
		"/reports/count?kind=person": false, "/reports/cost": true, "/licences/positions": true,
	} {
		response := laptop.Request(t, http.MethodGet, path, nil)
		if got := strings.Contains(response.Body.String(), `"missingSites"`); got != isIncomplete || response.Code != http.StatusOK {
			t.Errorf("%s has the status %d, and names missing sites: %t", path, response.Code, got)
		}
		apptest.AssertOmits(t, node.Body(t, path), "missingSites")
		if got := response.Header().Get(web.MissingSitesHeader); got != "OSL" {
			t.Errorf("%s has the header %q", path, got)
		}
	}
	for _, path := range []string{"/reports/cost", "/finance/costs"} {
		if count := strings.Count(laptop.Body(t, path), osloWarning); count != 1 {
			t.Errorf("%s warns %d times", path, count)
		}
	}

	workbook := func(file []byte) string { return apptest.SheetXML(t, file) }
	text := func(file []byte) string { return string(file) }
	for path, read := range map[string]func([]byte) string{
		"/records/export?kind=incident&format=pdf": pdftest.Text, "/records/export?kind=incident&format=xlsx": workbook,
		"/reports/created/file?format=pdf": pdftest.Text, "/reports/service/file?format=pdf": pdftest.Text,
		"/reports/created/file?format=csv": text, "/reports/created/file?format=xlsx&explain=true": workbook,
		"/assets/values/export?format=xlsx": workbook, "/endings/export?format=xlsx": workbook, "/soa/file?format=pdf": pdftest.Text,
		"/finance/costs/export?format=xlsx": workbook, "/records/export?kind=incident": nil,
	} {
		response := laptop.Request(t, http.MethodGet, path, nil)
		if warning := response.Header().Get(web.WarningHeader); !strings.HasPrefix(warning, osloWarning) {
			t.Errorf("%s has the status %d and the warning %q", path, response.Code, warning)
		} else if read != nil && !strings.Contains(read(response.Body.Bytes()), osloWarning) {
			t.Errorf("the file of %s has no warning", path)
		}
	}

	request := operations.DeviceSitesRequest{Site: "LYO", Sites: []string{"OSL"}}
	other := node.AddDesktop(t, "Cem")
	if err := node.Parts().Cluster.SetSites(t.Context(), other.Services().Device.String(), request); err != nil {
		t.Fatal(err)
	}
	waittest.True(t, "the warning to end", func() bool {
		meta := apptest.Get[site.Meta](t, other, "/meta")
		return len(meta.Sites) == 2 && len(meta.MissingSites) == 0
	})

	laptop.Stop(t)
	for _, line := range []string{"report created", "report created --csv", "list incident --csv", "export -", "audit export -"} {
		var stdout, stderr bytes.Buffer
		args := append(strings.Fields(line), "--data", laptop.Folder)
		code := command.Execute(t.Context(), command.Program{Stdout: &stdout, Stderr: &stderr}, args)
		if code != command.ExitDone || strings.Count(stderr.String(), osloWarning) != 1 || strings.Contains(stdout.String(), osloWarning) {
			t.Errorf("%s ends with %d and this on standard error:\n%s", line, code, &stderr)
		}
	}
}
