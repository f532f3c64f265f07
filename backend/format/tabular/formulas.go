package tabular

import (
	"bytes"
	"slices"

	"github.com/xuri/excelize/v2"

	"holdfast/backend/core/i18n"
)

// HasOnlyFormulas reports whether nobody has typed anything into a row of a workbook, as in the prepared rows of a template.
func (t *Table) HasOnlyFormulas(row Row) bool {
	if t.book == nil {
		return false
	}
	for _, part := range slices.Backward(t.parts) {
		if row.Line > part.offset {
			own := Row{Line: row.Line - part.offset}
			for _, column := range part.columns {
				own.Cells = append(own.Cells, row.Cells[column])
			}
			return part.table.HasOnlyFormulas(own)
		}
	}
	formulas := t.book.sheet(t.Sheet).formulas
	for i, cell := range row.Cells {
		if _, isFormula := slices.BinarySearch(formulas, cellIndex(i+1, row.Line)); cell != "" && !isFormula {
			return false
		}
	}
	return true
}

// remarkOnUncalculatedFormulas says if a script wrote formulas without their results, which a spreadsheet supplies on opening the file.
func (t *Table) remarkOnUncalculatedFormulas(book *excelize.File) {
	if anySheet(book, hasUncalculatedFormula) {
		t.Remarks = append(t.Remarks, i18n.T(
			"tabular.uncalculatedFormulas",
			"Some formulas have no saved result and count as empty. To import their results, open the workbook in a spreadsheet and save it.",
		))
	}
}

// hasUncalculatedFormula searches a sheet's XML. A formula whose result is the empty text has the type "str".
func hasUncalculatedFormula(sheet []byte) bool {
	for {
		before, after, found := bytes.Cut(sheet, []byte("</f>"))
		if !found {
			return false
		}
		value, _, _ := bytes.Cut(after[:min(len(after), len("<v></v></c>"))], []byte("</c>"))
		cell := before[max(0, bytes.LastIndex(before, []byte("<c "))):]
		if slices.Contains([]string{"", "<v/>", "<v />", "<v></v>"}, string(value)) && !bytes.Contains(cell, []byte(`t="str"`)) {
			return true
		}
		sheet = after
	}
}
