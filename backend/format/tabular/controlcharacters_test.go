package tabular_test

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

func TestControlCharactersJoinNoWords(t *testing.T) {
	cases := map[string]string{
		"a\x1fb": "a b", "a\x01\x02b": "a b", "\x02a \x07b\x1a": "a b", "a\x1b[31mb\ufeffc": "abc", "a_x0009_b": "a\tb",
		"pos_x10_y": "pos_x10_y", "Ã\u0085se": "Ã\u0085se",
	}
	for _, lineBreak := range []string{
		"\v", "\f", "\r", "\r\n", "\x1c", "\x1d", "\x1e", "\u0085", "\u2028", "\u2029", "_x000B_", "_x000D_", "_x000d_\n", "_x000D__x000A_",
	} {
		cases["a"+lineBreak+"b"] = "a\nb"
	}
	for cell, want := range cases {
		object, jsonErr := json.Marshal([]map[string]string{{"Name": "Jam", "Text": cell}})
		book := excelize.NewFile()
		stored := strings.NewReplacer(
			"\v", "_x000B_", "\f", "_x000C_", "\x01", "_x0001_", "\x02", "_x0002_", "\a", "_x0007_", "\x1a", "_x001A_", "\x1b", "_x001B_",
			"\x1c", "_x001C_", "\x1d", "_x001D_", "\x1e", "_x001E_", "\x1f", "_x001F_",
		).Replace(cell)
		err := errors.Join(
			book.SetSheetRow("Sheet1", "A1", &[]string{"Name", "Text"}), book.SetSheetRow("Sheet1", "A2", &[]string{"Jam", stored}),
		)
		file, writeErr := book.WriteToBuffer()
		if err = errors.Join(jsonErr, err, writeErr); err != nil {
			t.Fatal(err)
		}
		files := map[string]string{"CSV": "\ufeffName,Text\nJam,\"" + cell + "\"\n", "JSON": string(object), "XLSX": file.String()}
		for format, content := range files {
			if got := read(t, content); got[1][1] != want {
				t.Errorf("%q in %s is read as %q, want %q", cell, format, got[1][1], want)
			}
		}
	}
}
