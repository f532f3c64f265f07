package tabular

import (
	"cmp"
	"encoding/csv"
	"errors"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// CopyRows writes the header row and the wanted rows as CSV that can be read with the table's options: the separator and the line of the
// header row stay. A broken row keeps its cells. Call it instead of Next.
func (t *Table) CopyRows(to io.Writer, isWanted func(Row) bool) error {
	separator, encoding := cmp.Or(t.Separator, ","), unicode.UTF8BOM
	if separator == "\t" { // Excel splits at tabs only in UTF-16.
		encoding = unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)
	}
	encoded := transform.NewWriter(to, encoding.NewEncoder())
	out := csv.NewWriter(encoded)
	out.Comma, _ = utf8.DecodeRuneInString(separator)
	if err := out.WriteAll(t.topRows()); err != nil {
		return err
	}
	for {
		row, err := t.Next()
		switch {
		case errors.Is(err, io.EOF):
			out.Flush()
			return cmp.Or(out.Error(), encoded.Close())
		case err != nil || !isWanted(row):
		case row.isUnclosed:
			out.Flush()
			_, err = io.WriteString(encoded, unclosedText(row.brokenCells, separator))
		case !row.Problem.IsZero():
			err = out.Write(escapeFormulas(row.brokenCells))
		default:
			err = out.Write(escapeFormulas(cellsWithCurrencies(row)))
		}
		if err != nil {
			return err
		}
	}
}

// topRows returns one row for each line up to the header row, or none if the file has no header row.
func (t *Table) topRows() [][]string {
	if t.lacksHeader {
		return nil
	}
	rows := make([][]string, t.HeadingLine-1, t.HeadingLine)
	for _, row := range t.Top {
		for i := 0; row.Line < t.HeadingLine && i < len(row.Cells); i++ {
			rows[row.Line-1] = append(rows[row.Line-1], EscapeFormula(cleanHeading(row.Cells[i])))
		}
	}
	return append(rows, escapeFormulas(t.Headings))
}

func escapeFormulas(cells []string) []string {
	escaped := make([]string, len(cells))
	for i, cell := range cells {
		escaped[i] = EscapeFormula(cell)
	}
	return escaped
}

// unclosedText restores the text of a row whose last cell opens a quotation mark and so holds the rest of the file. Its parts are guarded
// as the cells that they become once the quotation mark is closed.
func unclosedText(cells []string, separator string) string {
	last := len(cells) - 1
	lines := strings.Split(cells[last], "\n")
	for i, line := range lines {
		lines[i] = strings.Join(escapeFormulas(strings.Split(line, separator)), separator)
	}
	var text strings.Builder
	for _, cell := range escapeFormulas(cells[:last]) {
		if strings.ContainsAny(cell, separator+"\"\n") {
			cell = `"` + strings.ReplaceAll(cell, `"`, `""`) + `"`
		}
		text.WriteString(cell + separator)
	}
	return text.String() + `"` + strings.ReplaceAll(strings.Join(lines, "\n"), `"`, `""`)
}

var displayedCurrency = regexp.MustCompile(`[A-Z]{0,2}\p{Sc}|\b[A-Z]{3}\b`)

// cellsWithCurrencies adds to a workbook's amounts the currencies that only their formats name.
func cellsWithCurrencies(row Row) []string {
	cells := slices.Clone(row.Cells)
	for i, cell := range cells {
		if _, err := strconv.ParseFloat(cell, 64); err == nil {
			cells[i] = strings.TrimSpace(cell + " " + displayedCurrency.FindString(row.Displayed[i]))
		}
	}
	return cells
}
