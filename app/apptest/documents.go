package apptest

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/backend/format/pdf/pdftest"
	"holdfast/backend/format/tabular"
	reportingservice "holdfast/backend/itsm/reporting/service"
)

// ExportTable downloads /records/export with the URL query string query. It returns the file's content and its parsed rows, the headings
// first.
func (a *App) ExportTable(t testing.TB, query string) (file string, rows [][]string) {
	t.Helper()
	body := a.download(t, "/records/export?"+query)
	table, err := tabular.Open(bytes.NewReader(body), tabular.Options{})
	if err != nil || table.Question != nil {
		t.Fatal(err, table)
	}
	rows = [][]string{table.Headings}
	for {
		row, err := table.Next()
		if err != nil {
			return string(body), rows
		}
		rows = append(rows, row.Cells)
	}
}

// PDFText downloads a PDF and returns its text. If HOLDFAST_PAPER names a folder, the file is also saved there as name.pdf for inspection.
func (a *App) PDFText(t testing.TB, path, name string) string {
	t.Helper()
	file := a.download(t, path)
	if folder := os.Getenv("HOLDFAST_PAPER"); folder != "" {
		if err := os.WriteFile(filepath.Join(folder, name+".pdf"), file, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return pdftest.Text(file)
}

// download returns the body of a GET request, and fails the test unless the status is 200.
func (a *App) download(t testing.TB, path string) []byte {
	t.Helper()
	status, body := a.Fetch(t, path)
	if status != http.StatusOK {
		t.Fatalf("GET %s: %d %s", path, status, body)
	}
	return body
}

// SheetXML returns the XML of the first sheet of an .xlsx workbook.
func SheetXML(t testing.TB, workbook []byte) string {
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

// ReportText waits for all commits and returns the report at /reports/<query> as "|total|label value|label value|notes".
func (a *App) ReportText(t testing.TB, query string) string {
	t.Helper()
	a.WaitCommitted(t)
	report := Get[reportingservice.Report](t, a, "/reports/"+query)
	text := "|" + report.Text + "|"
	for _, row := range report.Rows {
		text += row.Label + " " + row.Text + "|"
	}
	return text + strings.Join(report.Notes, " ")
}
