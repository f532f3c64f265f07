package service

import (
	"regexp"
	"strings"
	"unicode"

	"holdfast/backend/format/pdf"
	"holdfast/backend/site"
)

// LayOut returns the document as a PDF in landscape format.
func (d *Document) LayOut(letterhead pdf.Options, localizer site.Localizer) *pdf.Document {
	letterhead.Landscape = true
	p := pdf.New(letterhead)
	p.Title("", d.Title)
	p.Fields(d.Facts)
	for _, section := range d.texts {
		p.Heading(section.Name)
		p.Text(section.Value)
	}
	summary := pdf.Table{Headings: d.Summary.Headings, NumericFrom: 1, Totals: d.Summary.Totals}
	for _, row := range d.Summary.Rows {
		var texts []string
		for _, cell := range row {
			texts = append(texts, cell.Text)
		}
		summary.Rows = append(summary.Rows, texts)
	}
	p.Section(localizer.Text(summaryTitle))
	p.Table(summary)
	for _, note := range d.Notes {
		p.Note(note)
	}
	if len(d.Printed.Rows) > 0 {
		p.Section(d.Entries.Name)
		p.Table(withContinuationRows(d.Printed))
	}
	return p
}

// withContinuationRows continues long cells in further rows, which repeat the number in the first column. A PDF table cuts such cells
// off, and an auditor must get the whole text.
func withContinuationRows(table pdf.Table) pdf.Table {
	continued := pdf.Table{Headings: table.Headings}
	for _, row := range table.Rows {
		var rows [][]string
		for column, text := range row {
			for n, part := range splitCell(text) {
				if n == len(rows) {
					rows = append(rows, make([]string, len(row)))
					rows[n][0] = "(" + row[0] + ")"
				}
				rows[n][column] = part
			}
		}
		continued.Rows = append(continued.Rows, rows...)
	}
	return continued
}

// A cell of a PDF table shows 12 lines. In a landscape table of up to seven columns, a line holds at least cellWidth small letters.
const (
	cellLines = 11
	cellWidth = 26
)

// cellWord matches a line break, or a word of at most one line with the spaces after it.
var cellWord = regexp.MustCompile(`\n|\S{1,26}[^\S\n]*`)

// splitCell divides a text between words into parts that each fit a cell.
func splitCell(text string) (parts []string) {
	start, lines, used := 0, 1, 0.0
	for _, at := range cellWord.FindAllStringIndex(text, -1) {
		word := text[at[0]:at[1]]
		width := estimateWidth(word)
		if used += width; word == "\n" || used > cellWidth {
			lines, used = lines+1+int(width/(cellWidth+1)), width
		}
		if lines > cellLines {
			parts, start, lines = append(parts, strings.TrimSpace(text[start:at[0]])), at[0], 1+int(width/(cellWidth+1))
		}
	}
	return append(parts, strings.TrimSpace(text[start:]))
}

// estimateWidth returns the width of a word in small letters.
func estimateWidth(word string) (width float64) {
	for _, r := range word {
		switch {
		case r == 'W' || r == 'M' || unicode.In(r, unicode.Han, unicode.Hangul, unicode.Hiragana, unicode.Katakana):
			width += 2
		case r == 'w' || r == 'm' || unicode.IsUpper(r):
			width += 1.5
		case unicode.IsSpace(r):
			width += 0.5
		default:
			width++
		}
	}
	return width
}
