package tabular

import (
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// separators are the delimiters that are always tried.
var separators = []rune{',', ';', '\t', '|'}

// sniffBytes is how much of a file is read to detect its separator.
const sniffBytes = 128 << 10

// declaredSeparator returns the separator that a first line such as "sep=;" names.
func declaredSeparator(start string) (separator string, declared bool) {
	line, _, _ := strings.Cut(strings.TrimSuffix(start, "\r"), "\n")
	line = strings.Trim(line, `"`)
	if len(line) != len("sep=;") || !strings.EqualFold(line[:4], "sep=") {
		return "", false
	}
	return line[4:], true
}

// separatorFit rates a separator: width is the number of headings that it yields, and share the fraction of rows that match it.
type separatorFit struct {
	separator rune
	width     int
	share     float64
	above     int // rows that would have to be titles above the headings
	rows      []Row
}

// findSeparator sets t.Separator, unless it is already set, to the one that the file declares or that gives most rows equal widths. If
// several fit, it sets t.Question instead. If none fits, it uses one that leaves the table as a single column, or else a comma.
func (t *Table) findSeparator(from io.ReadSeeker) error {
	if t.Separator != "" {
		return nil
	}
	if err := rewind(from); err != nil {
		return err
	}
	head, err := io.ReadAll(io.LimitReader(newDecoder(from, t.Encoding), sniffBytes))
	if err != nil {
		return err
	}
	text := string(head)
	if declared, is := declaredSeparator(text); is {
		t.Separator = declared
		return nil
	}
	firstLine, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	var best, ragged, titled []separatorFit
	unused := "" // a separator that no row contains, for a table with one column
	for _, separator := range slices.Concat(separators, rareSeparators(firstLine)) {
		f := rateSeparator(text, separator, len(head) == sniffBytes)
		if f.width == 1 && f.share == 1 && unused == "" {
			unused = string(separator)
		}
		const nearlyAll = 0.75
		switch {
		case f.width >= 2 && f.share >= nearlyAll:
			best = append(best, f)
		case !slices.Contains(separators, separator):
		case f.above > 0:
			if !slices.ContainsFunc(f.rows[0].Cells, func(cell string) bool { return strings.HasPrefix(cell, " ") }) {
				titled = append(titled, f)
			}
		case f.width > 2, f.width == 2 && !strings.Contains(firstLine, string(separator)+" "): // "Surname, Name" is one heading.
			ragged = append(ragged, f)
		}
	}
	if len(best) == 0 {
		best = ragged // The headings decide, and the rows that do not fit them are reported.
	}
	if len(best) == 0 {
		best = titled
	}
	best = bestFits(best)
	switch len(best) {
	case 0:
		t.Separator = unused
		if unused == "" {
			t.Separator = ","
		}
	case 1:
		t.Separator = string(best[0].separator)
	default:
		t.Question = &Question{About: "separator"}
		for _, f := range best {
			t.Question.Choices = append(t.Question.Choices, Choice{Key: string(f.separator), Sample: strings.Join(f.rows[0].Cells, " | ")})
		}
	}
	return nil
}

// rareSeparators returns the first few signs that occur repeatedly in the first line, if that has none of the usual separators.
func rareSeparators(line string) (signs []rune) {
	if strings.ContainsAny(line, string(separators)) {
		return nil
	}
	counts := map[rune]int{}
	for _, r := range line {
		isText := unicode.In(r, unicode.L, unicode.M, unicode.N, unicode.Z) || strings.ContainsRune(`"'()[]<>._-/&?`, r)
		if counts[r]++; !isText && counts[r] == 2 && len(signs) < len(separators) {
			signs = append(signs, r)
		}
	}
	return signs
}

// bestFits keeps the separators that yield the most headings and, among those, the fewest title rows above them. One that
// makes a table of the whole file beats those that fit only its values, as the commas of distinguished names do.
func bestFits(fits []separatorFit) []separatorFit {
	if slices.ContainsFunc(fits, func(f separatorFit) bool { return f.above == 0 && f.width > 2 && f.share == 1 }) {
		fits = slices.DeleteFunc(fits, func(f separatorFit) bool { return f.above > 0 })
	}
	widest := 0
	for _, f := range fits {
		widest = max(widest, f.width)
	}
	fewest := headRows
	for _, f := range fits {
		if f.width == widest {
			fewest = min(fewest, f.above)
		}
	}
	var left []separatorFit
	for _, f := range fits {
		if f.width == widest && f.above == fewest {
			left = append(left, f)
		}
	}
	return left
}

// rateSeparator splits the text with a separator and returns the number of headings and the share of rows that fit them. cut means that
// the text is only the start of the file, so its last row is ignored.
func rateSeparator(text string, separator rune, cut bool) separatorFit {
	f := separatorFit{separator: separator}
	source := newDelimitedReader(strings.NewReader(text), separator)
	for {
		row, err := source.next()
		if errors.Is(err, io.EOF) || err != nil {
			break
		}
		if row.Problem.IsZero() && !isBlankRow(row.Cells) {
			f.rows = append(f.rows, row)
		}
	}
	if cut && len(f.rows) > 1 {
		f.rows = f.rows[:len(f.rows)-1]
	}
	if at := headingAt(f.rows[:min(len(f.rows), headRows)]); at > 0 {
		f.rows, f.above = f.rows[at:], at
	}
	if len(f.rows) == 0 {
		return f
	}
	f.width = trimmedWidth(f.rows[0].Cells)
	fitting := 0
	for _, row := range f.rows {
		if len(row.Cells) == len(f.rows[0].Cells) || len(row.Cells) >= f.width && trimmedWidth(row.Cells) <= f.width {
			fitting++
		}
	}
	f.share = float64(fitting) / float64(len(f.rows))
	return f
}

func itoa(n int) string { return strconv.Itoa(n) }
