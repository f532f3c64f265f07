package exchange

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
)

// headerChoicesMin is how many rows are offered as the header row, unless the likeliest one lies further down.
const headerChoicesMin = 10

// HeaderLine returns the line that was chosen as the header row, or 0.
func (a *Answers) HeaderLine() int {
	line, _ := strconv.Atoi(a.Headings) // The other answers name no line.
	return line
}

// chooseHeadings gives QuestionHeadings its likeliest answer, unless the header row is certain or a mapping names its cells.
func (t *Table) chooseHeadings(rows *tabular.Table) {
	if len(rows.Head) > 0 && t.Mapping.Headings == "" && !slices.ContainsFunc(rows.Headings, t.isMappedHeading) {
		t.Mapping.Headings = cmp.Or(likelierHeaderRow(rows), t.guessHeadings(rows.Headings, columnsOf(rows.Head)), doubtHeaderRow(rows))
	}
}

func (t *Table) isMappedHeading(heading string) bool {
	return t.Mapping.Fields[heading] != "" || t.options.Corrected[heading] != ""
}

// likelierHeaderRow returns the line of a row that consists mostly of known headings if the detected row has hardly any, and otherwise "".
// Records above that row would be lost, so it must come within a few rows of the detected one.
func likelierHeaderRow(rows *tabular.Table) string {
	const distanceMax, knownMin = 3, 2
	detected, _ := countKnownHeadings(rows.Headings)
	at := slices.IndexFunc(rows.Top, func(row tabular.Row) bool { return row.Line == rows.HeadingLine })
	for i := 0; detected < knownMin && i <= at+distanceMax && i+1 < len(rows.Top); i++ {
		known, filled := countKnownHeadings(rows.Top[i].Cells)
		_, below := countKnownHeadings(rows.Top[i+1].Cells)
		if known >= knownMin+detected && 3*known >= 2*filled && 2*filled >= below && !repeatsBelow(rows.Top[i:]) {
			return strconv.Itoa(rows.Top[i].Line)
		}
	}
	return ""
}

// repeatsBelow reports whether a cell of the first row recurs in its column, as values such as "Software" do.
func repeatsBelow(rows []tabular.Row) bool {
	for i, cell := range rows[0].Cells {
		repeats := func(row tabular.Row) bool { return i < len(row.Cells) && row.Cells[i] == cell }
		if !isBlank(cell) && slices.ContainsFunc(rows[1:], repeats) {
			return true
		}
	}
	return false
}

// doubtHeaderRow returns headingsPresent if the detected row may be the wrong one, and otherwise "". It is certain if most of its cells are
// known headings, or if it begins the file, names every column and has something that resembles a heading.
func doubtHeaderRow(rows *tabular.Table) string {
	known, filled := countKnownHeadings(rows.Headings)
	isFirst := rows.Top[0].Line == rows.HeadingLine
	isUnnamed := func(heading string) bool { return heading == "" || heading[0] == '#' && len(heading) > 1 }
	isFamiliar := func(heading string) bool { return vocabulary.ResemblesHeading(heading) || !isUnlikeCues(heading) }
	if known > 1 && 2*known > filled ||
		isFirst && !slices.ContainsFunc(rows.Headings, isUnnamed) && slices.ContainsFunc(rows.Headings, isFamiliar) {
		return ""
	}
	return headingsPresent
}

// countKnownHeadings counts the known headings and the values among the first cells of a row.
func countKnownHeadings(cells []string) (known, filled int) {
	const cellsMax, headingBytesMax = 30, 60
	for _, cell := range cells[:min(len(cells), cellsMax)] {
		if cell = strings.TrimSpace(cell); cell != "" {
			if filled++; len(cell) <= headingBytesMax && vocabulary.IsKnownHeading(cell) {
				known++
			}
		}
	}
	return known, filled
}

// askAboutHeadings offers the first rows, after the names that the columns would get without a header row.
func (t *Table) askAboutHeadings(rows *tabular.Table, names []string) {
	if t.Mapping.HeaderLine() == rows.DetectedLine {
		t.Mapping.Headings = headingsPresent
	}
	choices := []QuestionChoice{{HeadingsAbsent, i18n.Verbatim(strings.Join(names, ", "))}}
	for i, row := range rows.Top {
		if i >= headerChoicesMin && row.Line > max(rows.HeadingLine, rows.DetectedLine) {
			break
		}
		line, cells := strconv.Itoa(row.Line), previewRow(row, rows.Top[:i])
		choice := QuestionChoice{line, i18n.T("exchange.headerChoice", "Line {{.line}}: {{.cells}}", "line", line, "cells", cells)}
		if row.Line == rows.DetectedLine {
			choice.Key = headingsPresent
		}
		choices = append(choices, choice)
	}
	t.addQuestion(QuestionHeadings, t.Mapping.Headings, choices...)
}

// previewRow returns the first values of a row. Any row above may be the header, so it masks what one of them announces as a secret, and
// whatever looks like a password.
func previewRow(row tabular.Row, above []tabular.Row) string {
	const cellsMax = 4
	var shown []string
	for i, cell := range row.Cells {
		announcesSecret := func(other tabular.Row) bool { return i < len(other.Cells) && vocabulary.IsSecret(other.Cells[i]) }
		switch cell = strings.TrimSpace(cell); {
		case cell == "":
		case len(shown) == cellsMax:
			return strings.Join(append(shown, "…"), ", ")
		case slices.ContainsFunc(strings.Split(cell, "\n"), shape.MayBePassword), slices.ContainsFunc(above, announcesSecret):
			shown = append(shown, "••••••")
		default:
			shown = append(shown, truncateSample(cell))
		}
	}
	return strings.Join(shown, ", ")
}
