package tabular_test

import (
	"errors"
	"reflect"
	"testing"

	"github.com/xuri/excelize/v2"
)

func TestACellThatSpansRowsBelongsToEach(t *testing.T) {
	book := excelize.NewFile()
	err := errors.Join(
		book.SetSheetRow("Sheet1", "A1", &[]string{"Name", "Serial", "Room"}),
		book.SetSheetRow("Sheet1", "A2", &[]string{"PC1", "X1", "B7"}),
		book.SetSheetRow("Sheet1", "A3", &[]string{"PC2", "X2"}), book.SetSheetRow("Sheet1", "A5", &[]string{"PC3", "X3"}),
		book.MergeCell("Sheet1", "C2", "C4"),
	)
	file, writeErr := book.WriteToBuffer()
	if err = errors.Join(err, writeErr); err != nil {
		t.Fatal(err)
	}
	want := [][]string{{"Name", "Serial", "Room"}, {"PC1", "X1", "B7"}, {"PC2", "X2", "B7"}, {"PC3", "X3", ""}}
	if got := read(t, file.String()); !reflect.DeepEqual(got, want) {
		t.Errorf("it is read as %q", got)
	}
}
