package exchange

import (
	"cmp"
	"io"
	"path"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
)

const questionSheet = "sheet"

// The question which row holds the headings, and its answers. The detected row is called present, and any other goes by its line.
const (
	QuestionHeadings = "headings"
	HeadingsAbsent   = "absent"
	headingsPresent  = "present"
)

// HeaderLine returns the line that was chosen as the header row, or 0.
func (a *Answers) HeaderLine() int {
	line, _ := strconv.Atoi(a.Headings) // The other answers name no line.
	return line
}

// ReadHeadings returns the FileHeadings that a table has with the answers about its file. A row that may be the header counts as one.
func ReadHeadings(from io.ReadSeeker, fileName string, answers Answers) ([]string, error) {
	t := &Table{options: TableOptions{FileName: fileName}}
	t.Mapping.Answers = answers
	err := t.openFirst(from)
	if err == nil && answers.Headings == "" && t.Mapping.Headings == HeadingsAbsent {
		answers.Headings = headingsPresent
		return ReadHeadings(from, fileName, answers)
	}
	return t.FileHeadings(), err
}

// openFirst opens the file for the first time, and lists the questions about its sheet, separator, encoding and header row.
func (t *Table) openFirst(from io.ReadSeeker) error {
	options := tabular.Options{Encoding: t.Mapping.Encoding, Separator: t.Mapping.Separator, Columns: t.Headings}
	if t.Mapping.Sheet != "" { // The columns are those of that sheet, whereas the question offers all.
		options.Columns = nil
	}
	rows, err := tabular.Open(from, options)
	for err == nil && rows.Question != nil && !t.hasAsked(rows.Question.About) {
		t.askAboutFile(rows.Question)
		options.Encoding, options.Separator, options.Sheet = t.Mapping.Encoding, t.Mapping.Separator, t.Mapping.Sheet
		rows, err = tabular.Open(from, options)
	}
	if err == nil && t.Mapping.Sheet != options.Sheet {
		options.Sheet = t.Mapping.Sheet
		rows, err = tabular.Open(from, options)
	}
	if err != nil {
		return err
	}
	if t.fileOptions = rows.Options; rows.Encoding != "" && !t.hasAsked("encoding") {
		t.addQuestion("encoding", rows.Encoding, plainChoices(tabular.Encodings...)...)
	}
	if rows.Separator != "" && !t.hasAsked("separator") {
		t.addQuestion("separator", rows.Separator, plainChoices(",", ";", "\t", "|")...)
	}
	if t.askAboutHeadings(rows); t.Mapping.HeaderLine() != 0 {
		t.Headings = nil
		return t.open(from)
	}
	t.useRows(rows)
	return nil
}

// open reads the file from its start up to the headings, as the mapping says.
func (t *Table) open(from io.ReadSeeker) error {
	options := t.fileOptions
	options.Columns, options.HeaderLine = t.FileHeadings(), t.Mapping.HeaderLine()
	rows, err := tabular.Open(from, options)
	if err == nil {
		t.useRows(rows)
	}
	return err
}

func (t *Table) useRows(rows *tabular.Table) {
	if t.Mapping.Headings == HeadingsAbsent && len(rows.Head) > 0 {
		rows.SupplyHeadings(numberedHeadings(rows))
	}
	t.rows, t.Headings, t.fileOptions = rows, rows.Headings, rows.Options
	t.applyNumberedHeadings()
	t.sample.ahead, t.sample.failure, t.position = nil, nil, 0
}

// numberedHeadings names the columns of a table without a header row.
func numberedHeadings(rows *tabular.Table) (names []string) {
	for _, row := range rows.Head {
		for len(names) < min(len(row.Cells), tabular.ColumnsMax) && (row.Ragged || len(names) < len(rows.Head[0].Cells)) {
			names = append(names, "#"+strconv.Itoa(len(names)+1))
		}
	}
	return names
}

// askAboutFile lists a question of the file's reader. It suggests the visible sheet with the most known headings. The reader's own default
// and a sheet with the name of the file need no answer.
func (t *Table) askAboutFile(question *tabular.Question) {
	place, choices := t.Mapping.answerTo(question.About), []QuestionChoice{}
	if question.About == questionSheet {
		score := func(sheet tabular.Choice) int {
			known, _ := countKnownHeadings(strings.Split(sheet.Sample, " | "))
			if sheet.IsAuxiliary {
				return -1
			}
			return known
		}
		slices.SortStableFunc(question.Choices, func(a, b tabular.Choice) int { return cmp.Or(score(b)-score(a), b.FullRows-a.FullRows) })
	}
	name := vocabulary.Joined(strings.TrimSuffix(t.options.FileName, path.Ext(t.options.FileName)))
	for _, choice := range question.Choices {
		if *place == "" && question.About == questionSheet && name != "" && vocabulary.Joined(choice.Key) == name && !choice.IsAuxiliary {
			*place = choice.Key
		}
		choices = append(choices, QuestionChoice{choice.Key, i18n.Verbatim(choice.Sample)})
	}
	*place = cmp.Or(*place, question.Default)
	t.ask(question.About, choices[0].Key, choices...)
}

// askAboutHeadings offers the first rows as the header row. The question is open unless the detected row has known headings, or the
// mapping names its cells.
func (t *Table) askAboutHeadings(rows *tabular.Table) {
	const choicesMin = 10
	if len(rows.Head) == 0 {
		return
	}
	var choices []QuestionChoice
	for i, row := range rows.Top {
		line, cells := strconv.Itoa(row.Line), previewRow(row, rows.Top[:i])
		choice := QuestionChoice{line, i18n.T("exchange.headerChoice", "Line {{.line}}: {{.cells}}", "line", line, "cells", cells)}
		if row.Line == rows.DetectedLine {
			choice.Key = headingsPresent
		}
		if i < choicesMin || row.Line <= max(rows.DetectedLine, t.Mapping.HeaderLine()) {
			choices = append(choices, choice)
		}
	}
	choices = append(choices, QuestionChoice{Key: HeadingsAbsent})
	if t.Mapping.HeaderLine() == rows.DetectedLine {
		t.Mapping.Headings = headingsPresent
	}
	isMapped := func(heading string) bool { return t.Mapping.Fields[heading]+t.options.Chosen[heading] != "" }
	known, filled := countKnownHeadings(rows.Headings)
	isCertain := known > 1 || known == filled || vocabulary.PresetOf(rows.Headings).Name != "" ||
		slices.ContainsFunc(rows.Headings, isMapped)
	switch likelier := likelierHeaderRow(rows); {
	case t.Mapping.Headings != "", isCertain, likelier == "" && known > 0 && !slices.ContainsFunc(rows.Headings, isValue):
		t.addQuestion(QuestionHeadings, cmp.Or(t.Mapping.Headings, headingsPresent), choices...)
	case likelier != "": // A title above the header is ordinary, even if it fills several cells.
		t.Mapping.Headings = likelier
		t.addQuestion(QuestionHeadings, likelier, choices...)
	case slices.ContainsFunc(rows.Headings, isValue):
		t.ask(QuestionHeadings, HeadingsAbsent, choices...)
	default:
		t.ask(QuestionHeadings, headingsPresent, choices...)
	}
}

// isValue reports whether a cell cannot be a heading.
func isValue(cell string) bool {
	return cell != "" && (shape.IsEmail(cell) || shape.IsNumber(cell) || shape.IsDate(cell))
}

// likelierHeaderRow returns the line of a row near the detected one that consists mostly of known headings, or "".
func likelierHeaderRow(rows *tabular.Table) string {
	const distanceMax, knownMin = 3, 2
	at := slices.IndexFunc(rows.Top, func(row tabular.Row) bool { return row.Line == rows.HeadingLine })
	for i := 0; i <= at+distanceMax && i+1 < len(rows.Top); i++ {
		known, filled := countKnownHeadings(rows.Top[i].Cells)
		_, below := countKnownHeadings(rows.Top[i+1].Cells)
		if known >= knownMin && 3*known >= 2*filled && 2*filled >= below && !repeatsBelow(rows.Top[i:]) {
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
