package tabular_test

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"holdfast/backend/format/tabular"
)

func TestAFormattedSheetShowsUnitsAndLocalTimesAndKeepsTextAsText(t *testing.T) {
	noon := time.Date(2026, 9, 10, 12, 0, 0, 0, time.FixedZone("CEST", 2*60*60))
	row := []tabular.Cell{{Text: "=1+1"}, tabular.NumberCell(new(1234.5), 2, "EUR"), tabular.NumberCell(new(99.5), 1, "%"), {At: noon}}
	var file bytes.Buffer
	if err := tabular.WriteSheets(&file, []tabular.Sheet{
		{Name: "Data", Headings: []string{"A"}},
		{Name: "Summary", Active: true, Intro: []string{"Title"}, Headings: []string{"A", "B", "C", "D"}, Rows: [][]tabular.Cell{row}},
	}); err != nil {
		t.Fatal(err)
	}
	book, err := excelize.OpenReader(&file)
	if err != nil {
		t.Fatal(err)
	}
	defer book.Close()
	rows, err := book.GetRows(book.GetSheetName(book.GetActiveSheetIndex()))
	if err != nil || len(rows) != 3 || !slices.Equal(rows[2], []string{"=1+1", "1,234.50 EUR", "99.5 %", "2026-09-10 12:00"}) {
		t.Errorf("%q: %v", rows, err)
	}
}

func TestCellsBeyondTheHeadingsOfASheetGetColumnsOfTheirOwn(t *testing.T) {
	var file bytes.Buffer
	rows := [][]tabular.Cell{tabular.TextCells("1", "Jam", "a", "b"), tabular.TextCells("2", "Hum", "c")}
	if err := tabular.WriteSheets(&file, []tabular.Sheet{{Name: "Data", Headings: []string{"ID", "Title"}, Rows: rows}}); err != nil {
		t.Fatal(err)
	}
	table, err := tabular.Open(bytes.NewReader(file.Bytes()), tabular.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if row, err := table.Next(); err != nil || !slices.Equal(row.Cells, []string{"1", "Jam", "a", "b"}) || table.Headings[2] != "#3" {
		t.Errorf("%q has the row %+v: %v", table.Headings, row, err)
	}
}
