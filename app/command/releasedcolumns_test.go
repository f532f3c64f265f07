package command

import (
	"encoding/csv"
	"os"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/testtier"
)

// expectReleasedColumns checks that each kind's table begins with the headings that a file in testdata lists for it.
func expectReleasedColumns(t *testing.T, file string, tableOf func(kind string) string) {
	t.Helper()
	text, err := os.ReadFile("testdata/" + file)
	if err != nil {
		t.Fatal(err)
	}
	reader := csv.NewReader(strings.NewReader(string(text)))
	reader.Comment, reader.FieldsPerRecord = '#', -1
	lines, err := reader.ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range lines {
		kind, released := line[0], line[1:]
		got, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(tableOf(kind), "\ufeff"))).Read()
		if err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(got[:min(len(got), len(released))], released) {
			t.Errorf("the columns of %s are\n%q\nand must begin with\n%q", kind, got, released)
		}
	}
}

func TestExportedTablesKeepTheirReleasedColumns(t *testing.T) {
	p := apptest.New(t)
	expectReleasedColumns(t, "export-columns.csv", func(kind string) string { return p.Body(t, "/records/export?kind="+kind) })
}

func TestListsKeepTheirReleasedColumns(t *testing.T) {
	testtier.Slow(t)
	transport := inProcessTransport{apptest.New(t).Handler()}
	expectReleasedColumns(t, "list-columns.csv", func(kind string) string {
		var output strings.Builder
		e := &environment{Program: Program{Stdout: &output, Stderr: &output}, asCSV: true}
		if err := e.listRecords(t.Context(), e.newClient(transport, nil), kind, listFlags{}); err != nil {
			t.Fatal(err)
		}
		return output.String()
	})
}
