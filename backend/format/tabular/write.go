package tabular

import (
	"archive/zip"
	"bufio"
	"encoding/csv"
	"encoding/xml"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"
)

// Cell is one value to write: a text, or a number or date that a spreadsheet can calculate with.
type Cell struct {
	Text   string
	Number bool      // Text is a number with a decimal point
	Format string    // the number format in a Sheet; see NumberCell
	At     time.Time // a date, written in its own zone; zero if the cell is not a date
}

// Writer writes a table row by row. Close ends it.
type Writer interface {
	Write(cells []Cell) error
	Close() error
}

// EscapeFormula prefixes an apostrophe to text that a spreadsheet would otherwise evaluate as a formula.
func EscapeFormula(cell string) string {
	if _, err := strconv.ParseFloat(cell, 64); err != nil && strings.IndexAny(cell, formulaSigns) == 0 {
		return "'" + cell
	}
	return cell
}

const formulaSigns = "=+-@\t\r"

// csvWriter writes CSV.
type csvWriter struct{ to *csv.Writer }

// NewCSVWriter starts a CSV table with a byte order mark, so that spreadsheets read it as UTF-8.
func NewCSVWriter(to io.Writer) (Writer, error) {
	_, err := io.WriteString(to, "\ufeff")
	return csvWriter{csv.NewWriter(to)}, err
}

// Write writes one row, formatting dates and escaping text that a spreadsheet would evaluate as a formula.
func (w csvWriter) Write(cells []Cell) error {
	row := make([]string, len(cells))
	for i, cell := range cells {
		row[i] = cell.Text
		if !cell.At.IsZero() {
			row[i] = cell.At.Format(dateLayout(cell.At))
		} else if !cell.Number {
			row[i] = EscapeFormula(cell.Text)
		}
	}
	return w.to.Write(row)
}

// Close flushes the buffered rows. It does not close the underlying writer.
func (w csvWriter) Close() error {
	w.to.Flush()
	return w.to.Error()
}

// dateLayout returns the layout for formatting at: the date alone at midnight, and otherwise the date with hours and minutes.
func dateLayout(at time.Time) string {
	if isMidnight(at) {
		return time.DateOnly
	}
	return "2006-01-02 15:04"
}

func isMidnight(at time.Time) bool { return at.Hour() == 0 && at.Minute() == 0 && at.Second() == 0 }

// workbookWriter streams a workbook with one sheet. The library used for reading would hold all of it in memory, or in a temporary file
// that anyone can read.
type workbookWriter struct {
	note    string
	archive *zip.Writer
	sheet   *bufio.Writer
	rows    int
	zone    string // of the cells that have a time of day; the page footer names it
}

// workbookParts are the fixed parts of a workbook. The cell styles are: 0 default, 1 headings, 2 date, 3 date and time.
var workbookParts = []struct{ name, content string }{
	{"[Content_Types].xml", `<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">` +
		`<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Default Extension="xml" ContentType="application/xml"/>` +
		`<Override PartName="/xl/workbook.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml"/>` +
		`<Override PartName="/xl/styles.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.styles+xml"/>` +
		`<Override PartName="/xl/worksheets/sheet1.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.worksheet+xml"/></Types>`},
	{"_rels/.rels", `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">` +
		`<Relationship Id="rId1" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument" Target="xl/workbook.xml"/></Relationships>`},
	{"xl/_rels/workbook.xml.rels", `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">` +
		`<Relationship Id="rId1" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/worksheet" Target="worksheets/sheet1.xml"/>` +
		`<Relationship Id="rId2" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/styles" Target="styles.xml"/></Relationships>`},
	{"xl/styles.xml", `<styleSheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main">` +
		`<numFmts count="2"><numFmt numFmtId="164" formatCode="yyyy\-mm\-dd"/><numFmt numFmtId="165" formatCode="yyyy\-mm\-dd\ hh:mm"/></numFmts>` +
		`<fonts count="2"><font><sz val="11"/><name val="Calibri"/></font><font><b/><sz val="11"/><name val="Calibri"/></font></fonts>` +
		`<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>` +
		`<borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>` +
		`<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>` +
		`<cellXfs count="4"><xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0"/><xf numFmtId="0" fontId="1" fillId="0" borderId="0" xfId="0" applyFont="1"/>` +
		`<xf numFmtId="164" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/><xf numFmtId="165" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/></cellXfs></styleSheet>`},
}

// NewWorkbookWriter starts a workbook whose one sheet has the given name. A note, which may be empty, becomes the page header, so that the
// cells hold only the table.
func NewWorkbookWriter(to io.Writer, name, note string) (Writer, error) {
	w := &workbookWriter{archive: zip.NewWriter(to), note: note}
	parts := append(workbookParts[:len(workbookParts):len(workbookParts)], struct{ name, content string }{
		"xl/workbook.xml", `<workbook xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships">` +
			`<sheets><sheet name="` + escapeXML(sheetName(name)) + `" sheetId="1" r:id="rId1"/></sheets></workbook>`,
	})
	for _, part := range parts {
		file, err := w.archive.Create(part.name)
		if err != nil {
			return nil, err
		}
		if _, err := io.WriteString(file, xml.Header+part.content); err != nil {
			return nil, err
		}
	}
	file, err := w.archive.Create("xl/worksheets/sheet1.xml")
	if err != nil {
		return nil, err
	}
	w.sheet = bufio.NewWriter(file)
	_, err = w.sheet.WriteString(
		xml.Header + `<worksheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><sheetViews><sheetView workbookViewId="0">` +
			`<pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews><sheetData>`,
	)
	return w, err
}

// sheetName replaces the characters that a sheet name may not contain, and limits its length.
func sheetName(name string) string {
	const runesMax = 31
	runes := []rune(strings.Map(func(r rune) rune {
		if strings.ContainsRune(`[]:*?/\'`, r) {
			return ' '
		}
		return r
	}, name))
	return string(runes[:min(len(runes), runesMax)])
}

func escapeXML(text string) string {
	var out strings.Builder
	// Writing to a strings.Builder cannot fail.
	_ = xml.EscapeText(&out, []byte(text))
	return out.String()
}

// cellRunesMax is the most characters that a workbook cell can hold.
const cellRunesMax = 32767

// dayZero is the epoch of workbook dates.
var dayZero = time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC)

// Write appends one row with typed date, number and text cells. Text in the first row is bold, and text beyond cellRunesMax is cut off.
func (w *workbookWriter) Write(cells []Cell) error {
	for _, cell := range cells {
		if !isMidnight(cell.At) {
			w.zone = cell.At.Location().String()
		}
	}
	w.rows++
	w.sheet.WriteString("<row>")
	for _, cell := range cells {
		switch {
		case !cell.At.IsZero():
			shown := time.Date(
				cell.At.Year(), cell.At.Month(), cell.At.Day(), cell.At.Hour(), cell.At.Minute(), cell.At.Second(), 0, time.UTC,
			)
			format := 3
			if isMidnight(shown) {
				format = 2
			}
			fmt.Fprintf(w.sheet, `<c s="%d"><v>%s</v></c>`, format, strconv.FormatFloat(shown.Sub(dayZero).Hours()/24, 'f', -1, 64))
		case cell.Number && cell.Text != "":
			w.sheet.WriteString("<c><v>" + escapeXML(cell.Text) + "</v></c>")
		case cell.Text == "":
			w.sheet.WriteString("<c/>")
		default:
			format := ""
			if w.rows == 1 {
				format = ` s="1"`
			}
			runes := []rune(cell.Text)
			w.sheet.WriteString(
				`<c t="inlineStr"` + format + `><is><t xml:space="preserve">` + escapeXML(string(runes[:min(len(runes), cellRunesMax)])) +
					"</t></is></c>",
			)
		}
	}
	_, err := w.sheet.WriteString("</row>")
	return err
}

// Close ends the sheet, naming the time zone in its footer if any cell has a time of day, and finishes the ZIP archive.
func (w *workbookWriter) Close() error {
	margins := marginText("oddHeader", w.note) + marginText("oddFooter", w.zone)
	if margins != "" {
		margins = "<headerFooter>" + margins + "</headerFooter>"
	}
	if _, err := w.sheet.WriteString("</sheetData>" + margins + "</worksheet>"); err != nil {
		return err
	}
	if err := w.sheet.Flush(); err != nil {
		return err
	}
	return w.archive.Close()
}

// marginText returns the element for a page header or footer, or "" without a text. Excel refuses one of more than 255 characters, and
// takes a single ampersand for the start of a code.
func marginText(element, text string) string {
	const runesMax = 240
	if text == "" {
		return ""
	}
	runes := []rune(strings.ReplaceAll(text, "&", "&&"))
	return "<" + element + ">&amp;L" + escapeXML(strings.TrimRight(string(runes[:min(len(runes), runesMax)]), "&")) + "</" + element + ">"
}
