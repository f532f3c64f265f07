package exchange

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"
)

// The causes of warnings.
const (
	WarnUnusedText  = "unused_text" // the column holds long text that goes into no field
	WarnUnreadable  = "unreadable"  // the cell could not be read, and its field is left as it is
	WarnPlaceholder = "placeholder" // the tag or serial number is a manufacturer's placeholder
	WarnSharedTag   = "shared_tag"  // an inventory reports the tag of another device

	WarnDuplicateName = "duplicate_name" // an earlier row has the same name
	WarnUnusedColumn  = "unused_column"  // a column of a Snipe-IT file goes into no field
	WarnSecret        = "secret"         // the cell holds a password or key, which every agent could read
	WarnUnresolved    = "unresolved"     // the cell matches no record, or several
	WarnCircular      = "circular"       // the record would be its own manager or parent
	WarnProductKey    = "product_key"    // the licence is not restricted to a team that was chosen for the keys
	WarnUnknownClass  = "unknown_class"  // the category is no asset class, and goes into the details
	WarnRounded       = "rounded"        // a spreadsheet dropped digits of the cell
	WarnNamesake      = "namesake"       // the new record has the name of one that the file does not describe
	WarnCheckedIn     = "checked_in"     // the holder returned the item in Snipe-IT, but still has it in Holdfast
)

// Warning reports cells of one column that are not imported or need checking, although their rows are not rejected.
type Warning struct {
	Cause, Column string
	Count         int
	Line          int    // of the first cell
	Sample        string // the first cell, shortened
}

// A cell holds long text if it has this many words, or this many characters in scripts that do not separate words.
const (
	longTextWords = 5
	longTextRunes = 60
)

// isLongText reports whether a cell has at least longTextWords words or longTextRunes characters.
func isLongText(cell string) bool {
	words := 0
	for word := range strings.FieldsSeq(cell) {
		if strings.ContainsFunc(word, isContentRune) {
			words++
		}
		if words >= longTextWords {
			return true
		}
	}
	return utf8.RuneCountInString(cell) >= longTextRunes
}

// warn adds a warning about a cell of the current row, such as a value that is not imported, at most once for each cause and column.
func (t *Table) warn(cause string, column int, cell string) {
	heading := t.Headings[column]
	if heading == "" {
		heading = "#" + strconv.Itoa(column+1)
	}
	if !slices.ContainsFunc(t.warnings, func(w Warning) bool { return w.Cause == cause && w.Column == heading }) {
		t.warnings = append(t.warnings, Warning{Cause: cause, Column: heading, Count: 1, Sample: t.sampleOf(column, cell)})
	}
}

// warnOfUnusedText notes the long texts of a row that go into no field.
func (t *Table) warnOfUnusedText(cells []string) {
	if t.snipe != nil {
		t.snipe.warnOfLostValues(cells)
		return
	}
	for i, target := range t.targets {
		if target == "" && i != t.keyColumn && isLongText(cells[i]) {
			t.warn(WarnUnusedText, i, cells[i])
		}
	}
}

// isUnreadable reports whether the current row's cell for a field could not be read, in which case the import must not empty the field.
func (t *Table) isUnreadable(field string) bool {
	return slices.ContainsFunc(t.warnings, func(w Warning) bool { return w.Cause == WarnUnreadable && t.FieldOf(w.Column) == field })
}

// countWarnings adds up the warnings of an item by cause and column.
func (s *Summary) countWarnings(item *Item) {
	for _, warning := range item.Warnings {
		if at := slices.IndexFunc(s.Warnings, func(w Warning) bool {
			return w.Cause == warning.Cause && w.Column == warning.Column
		}); at >= 0 {
			s.Warnings[at].Count += warning.Count
			continue
		}
		warning.Line = item.Line
		s.Warnings = append(s.Warnings, warning)
	}
}
