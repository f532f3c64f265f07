package tabular_test

import (
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/format/tabular"
)

func TestBrokenRowsAreRejectedAndTrailingEmptyCellsAreOrdinary(t *testing.T) {
	const header, full = "Tag,Name,Room,Note\n", "T1,Laptop,B7,new\n"
	for name, c := range map[string]struct {
		rows     string
		rejected []int
		remarks  int
	}{
		"empty cells are added":           {full + "T2,Dock,B7,,,\n", nil, 0},
		"empty cells are left off":        {"T2,Dock,B7\n" + full + "T3,Mouse\n", nil, 1},
		"they are left off late":          {strings.Repeat(strings.Repeat(full, 9000)+"T2,Dock,B7\n", 2), nil, 1},
		"every row lacks the last column": {"T2,Dock,\nT3,Mouse,B7\n", nil, 1},
		"Excel shortens a block":          {"T2,Dock,B7,\n" + strings.Repeat("T3,Mouse,B7\n", 16), nil, 1},
		"a note follows an empty line":    {full + "\nExported on Monday\n", nil, 0},
		"one row has lost a cell":         {full + "T2,B7,new\n" + full, []int{3}, 0},
		"other rows keep empty cells":     {"T2,Dock,B7,\nT3,B7,new\n" + full + "T4,B7,old\n", []int{3, 5}, 0},
		"two lines are broken":            {"T2,Dock,B\n7,new\n" + full + "T3,Mo\nuse,B7,new\n", []int{2, 3, 5, 6}, 0},
		"the last cell is broken":         {full + "and unused\n" + full, []int{3}, 0},
		"a comma is not quoted":           {full + "T2,Dock, large,B7,new\n", []int{3}, 0},
	} {
		table, err := tabular.Open(strings.NewReader(header+c.rows), tabular.Options{})
		var rejected []int
		count := 0
		for ; err == nil; count++ {
			var row tabular.Row
			if row, err = table.Next(); !row.Problem.IsZero() {
				rejected = append(rejected, row.Line)
			}
		}
		if !errors.Is(err, io.EOF) {
			t.Fatalf("%s: %v", name, err)
		}
		lines := strings.Count(strings.ReplaceAll(c.rows, "\n\n", "\n"), "\n")
		if !slices.Equal(rejected, c.rejected) || len(table.Remarks) != c.remarks || count-1 != lines {
			t.Errorf("%s: of %d rows, the lines %v are rejected, with the remarks %v", name, count-1, rejected, table.Remarks)
		}
	}
}

func TestLinesThatAreQuotedAsAWholeWithoutQuotedCellsAreRefused(t *testing.T) {
	const content = `"id,name,title"` + "\n" + `"mara-lind,Mara Lind,Director"` + "\n"
	_, err := tabular.Open(strings.NewReader(content), tabular.Options{})
	if !fault.Is(err, fault.Invalid) || !strings.Contains(fault.SentenceOf(err), "in quotation marks as a whole") {
		t.Errorf("the error is %v", err)
	}
}
