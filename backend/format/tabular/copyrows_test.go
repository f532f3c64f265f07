package tabular_test

import (
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"holdfast/backend/format/tabular"
)

func TestCopiedRowsKeepTheirCellsAndTheTablesOptions(t *testing.T) {
	var book strings.Builder
	if err := tabular.WriteSheets(&book, []tabular.Sheet{{
		Name: "Stock", Intro: []string{"Stock\nlist"}, Headings: []string{"Name", "Price"},
		Rows: [][]tabular.Cell{tabular.TextCells("Dock", "7"), {{Text: "=1+1"}, tabular.NumberCell(new(1234.5), 2, "USD")}},
	}}); err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		content string
		lines   []int
		want    string
	}{
		"Windows": {
			encoded(t, "sep=;\r\nStaff;\r\n\r\nName;Note\r\nBo;x\r\nZoé;\"a;\r\nb\"\r\nAl;@home\r\n", charmap.Windows1252), []int{6, 8},
			"\ufeff\nStaff;\n\nName;Note\nZoé;\"a;\nb\"\nAl;'@home\n",
		},
		"broken rows": {"A,B,C\n1,2,3\n4,=x\n5,6,7\n8,9,0,1\n", []int{3, 5}, "\ufeffA,B,C\n4,'=x\n8,9,0,1\n"},
		"an unclosed quotation mark": {
			"A,B,C\n1,2,3\n\"4,5\",\"13\"\" wide,6\n7,=x,9\n", []int{3}, "\ufeffA,B,C\n\"4,5\",\"13\"\" wide,6\n7,'=x,9\n",
		},
		"tabs": {"A\tB\n1\tä\n", []int{2}, encoded(t, "A\tB\n1\tä\n", unicode.UTF16(unicode.LittleEndian, unicode.UseBOM))},
		"JSON": {"{\"a\":1,\"b\":2}\n{\"a\":3,\"c\":4}\n", []int{2}, "\ufeffa,b,c\n3,,4\n"},
		"XLSX": {book.String(), []int{4}, "\ufeffStock list\nName,Price\n'=1+1,1234.5 USD\n"},
	} {
		table, err := tabular.Open(strings.NewReader(c.content), tabular.Options{})
		if err != nil {
			t.Fatal(name, err)
		}
		var out strings.Builder
		err = table.CopyRows(&out, func(row tabular.Row) bool { return slices.Contains(c.lines, row.Line) })
		if err != nil || out.String() != c.want {
			t.Errorf("%s: the copy is %q, want %q: %v", name, out.String(), c.want, err)
		}
		options := table.Options
		options.HeaderLine = table.HeadingLine
		again, err := tabular.Open(strings.NewReader(out.String()), options)
		if err != nil || !slices.Equal(again.Headings, table.Headings) {
			t.Errorf("%s: the copy is read as %+v: %v", name, again, err)
		}
	}
}
