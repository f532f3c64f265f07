package exchange

import (
	"io"
	"math/bits"
	"path"
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
)

// helperSheet matches the normalised names of sheets that explain, supply or summarise the records.
var helperSheet = regexp.MustCompile(`\b(pivot\w*|summary|dashboard|charts?|statisti\w+|stats|kpis?|totals|lookups?|drop ?downs?|lists|` +
	`validation|legende?|instructions?|read ?me|settings|matrix|scales?|scoring|criteria|examples?|change ?log|revisions?|` +
	`auswertung|zusammenfassung|listen|anleitung|resume[n]?|resumo|listas|listes|tabla dinamica|dinamica|synthese|riepilogo|ozet)\b`)

func (t *Table) isNamedLikeFile(sheet string) bool {
	name := vocabulary.Joined(strings.TrimSuffix(t.options.FileName, path.Ext(t.options.FileName)))
	return name != "" && vocabulary.Joined(sheet) == name
}

// isHelperSheet reports whether a sheet evidently is not the list of records.
func isHelperSheet(sheet tabular.Choice) bool {
	return sheet.IsAuxiliary || helperSheet.MatchString(vocabulary.Normalise(sheet.Key)) ||
		slices.ContainsFunc(strings.Split(sheet.Sample, " | "), pivotHeading.MatchString)
}

// rankSheets sorts the sheets by their names, their known headings and their length. No single one of these decides, because a legend may
// be the longest sheet, and a log of repairs may have more known headings than the list of devices.
func (t *Table) rankSheets(sheets []tabular.Choice) {
	const enoughHeadings, headingsMax, kindWeight, subjectWeight, nameWeight, helperWeight = 4, 10, 2, 12, 50, 100
	subjects := vocabulary.KindsOfFile(t.options.FileName)
	scores := map[string]int{}
	for _, sheet := range sheets {
		known := 0
		for heading := range strings.SplitSeq(sheet.Sample, " | ") {
			if slices.ContainsFunc(vocabulary.HeadPhrases(heading), vocabulary.IsKnownHeading) {
				known++
			}
		}
		score := min(known, headingsMax) + min(known, enoughHeadings)*(2+bits.Len(uint(sheet.FullRows)))
		switch named := vocabulary.KindsOfFile(sheet.Key); {
		case t.isNamedLikeFile(sheet.Key):
			score += nameWeight
		case len(named) > 0 && slices.Contains(subjects, named[0]):
			score += subjectWeight
		case len(named) > 0:
			score += kindWeight
		}
		if isHelperSheet(sheet) {
			score -= helperWeight
		}
		scores[sheet.Key] = score
	}
	slices.SortStableFunc(sheets, func(a, b tabular.Choice) int { return scores[b.Key] - scores[a.Key] })
}

// preferWordsToCodes exchanges the two best sheets if they have mostly the same headings, and the first has a database's numbers in
// several columns in which the second has words.
func preferWordsToCodes(from io.ReadSeeker, sheets []tabular.Choice) {
	isSingle := func(sheet tabular.Choice) bool { return !strings.Contains(sheet.Key, "/") } // A slash joins sheets that are read together.
	next := 1 + slices.IndexFunc(sheets[1:], isSingle)
	if next == 0 || !isSingle(sheets[0]) || isHelperSheet(sheets[next]) {
		return
	}
	headings, others := shape.Column(strings.Split(sheets[0].Sample, " | ")), strings.Split(sheets[next].Sample, " | ")
	if !headings.Most(func(heading string) bool { return slices.Contains(others, heading) }) {
		return
	}
	first, second, lead := sampleSheet(from, sheets[0].Key), sampleSheet(from, sheets[next].Key), 0
	for heading, values := range first {
		if values.Most(shape.IsNumber) && second[heading].Most(shape.IsWords) {
			lead++
		} else if values.Most(shape.IsWords) && second[heading].Most(shape.IsNumber) {
			lead--
		}
	}
	if lead > 1 {
		sheets[0], sheets[next] = sheets[next], sheets[0]
	}
}

// sampleSheet returns the first values of a sheet by heading, or nil if it cannot be read. Choosing that sheet reports the error.
func sampleSheet(from io.ReadSeeker, sheet string) map[string]shape.Column {
	rows, err := tabular.Open(from, tabular.Options{Sheet: sheet})
	if err != nil || rows.Question != nil {
		return nil
	}
	columns := map[string]shape.Column{}
	for range peekRows {
		row, err := rows.Next()
		if err != nil {
			break
		}
		for i, cell := range row.Cells[:min(len(row.Cells), len(rows.Headings))] {
			if !isBlank(cell) {
				columns[rows.Headings[i]] = append(columns[rows.Headings[i]], strings.TrimSpace(cell))
			}
		}
	}
	return columns
}
