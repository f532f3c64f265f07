package program

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"net/http"
	"testing"

	"holdfast/app/api"
)

func TestDocumentsUseAndNameTheSitesZone(t *testing.T) {
	t.Parallel()
	p := openAt(t, t.TempDir())
	defer shutAt(t, p)
	if _, err := p.Found(t.Context(), api.FirstSite{Name: "Auckland", Code: "AKL", Person: "Ana", Zone: "Pacific/Auckland"}); err != nil {
		t.Fatal(err)
	}
	// The purchase date is midnight in Los Angeles, as an earlier release stored it there.
	laptop := made(t, p, "asset", facts{
		"name": "nb-1", "class": "laptop", "purchased_at": "2026-03-10T07:00:00Z", "reported_at": "2026-03-31T20:00:00Z",
	})
	for zone, want := range map[string]struct{ name, seen string }{
		"": {"Pacific/Auckland", "2026-04-01 09:00"}, "Europe/Berlin": {"Europe/Berlin", "2026-03-31 22:00"},
		"Pacific/Honolulu": {"Pacific/Honolulu", "2026-03-31 10:00"},
	} {
		chosen := "?kind=asset&filter=purchased_at:2026-03-10&zone=" + zone
		until(t, p, func() bool { return asked[api.RecordList](t, p, http.MethodGet, "/records"+chosen, nil).Total == 1 })
		calendar := asked[api.Calendar](t, p, http.MethodGet, "/calendar"+chosen+"&by=purchased_at&from=2026-03-09&days=3", nil)
		if calendar.Zone != want.name || calendar.Days[1].Count != 1 {
			t.Errorf("the calendar in %s is %+v", want.name, calendar)
		}
		export := "/records/export" + chosen + "&columns=purchased_at&columns=reported_at&format="
		table := ask(t, p, http.MethodGet, export+"csv", nil)
		holds(t, table.Header().Get("Holdfast-Time-Zone")+"\n"+table.Body.String(), want.name, "2026-03-10,"+want.seen)
		holds(t, sheetXML(t, ask(t, p, http.MethodGet, export+"xlsx", nil).Body.Bytes()), want.name)
		holds(t, handedOver(t, p, "/records/"+laptop+"/paper?zone="+zone, "asset"), want.name, "10 Mar 2026")
		holds(t, ask(t, p, http.MethodGet, "/continuity/status/page?zone="+zone, nil).Body.String(), want.name)
		holds(t, ask(t, p, http.MethodGet, "/reports/created/file?format=csv&zone="+zone, nil).Body.String(), want.name)
	}
}

func sheetXML(t *testing.T, workbook []byte) string {
	t.Helper()
	archive, err := zip.NewReader(bytes.NewReader(workbook), int64(len(workbook)))
	if err != nil {
		t.Fatal(err)
	}
	sheet, err := fs.ReadFile(archive, "xl/worksheets/sheet1.xml")
	if err != nil {
		t.Fatal(err)
	}
	return string(sheet)
}
