package exchange

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/trait"
)

// The causes of warnings.
const (
	WarnUnusedText  = "unused_text" // the column holds long text that goes into no field
	WarnUnreadable  = "unreadable"  // the cell could not be read, and its field is left as it is
	WarnPlaceholder = "placeholder" // the tag or serial number is a manufacturer's placeholder
	WarnSharedTag   = "shared_tag"  // an inventory reports the tag of another device

	WarnDuplicateName = "duplicate_name" // an earlier row has the same name
	WarnUnusedColumn  = "unused_column"  // the column goes into no field
	WarnSecret        = "secret"         // the cell holds a password or key, which every agent could read
	WarnUnresolved    = "unresolved"     // the cell matches no record, or several
	WarnCircular      = "circular"       // the record would be its own manager or parent
	WarnProductKey    = "product_key"    // the licence is not restricted to a team that was chosen for the keys
	WarnUnknownClass  = "unknown_class"  // the category is no asset class, and goes into the details
	WarnRounded       = "rounded"        // a spreadsheet dropped digits of the cell
	WarnNamesake      = "namesake"       // the new record has the name of one that the file does not describe
	WarnNameOnly      = "name_only"      // only the name leads to the record, and other values differ
	WarnCheckedIn     = "checked_in"     // the holder returned the item in Snipe-IT, but still has it in Holdfast
	WarnMergedPerson  = "merged_person"  // the team or roles are those of a duplicate that no administrator merged

	WarnMixedCurrencies = "mixed_currencies" // the cell names another currency than its row
	WarnThirdDecimal    = "third_decimal"    // the amount is rounded to two decimals

	WarnPublicComments = "public_comments" // the comments become replies, although the file does not say who may read them

	WarnSharedKey   = "shared_key"   // an earlier row describes another record with the same identifying value
	WarnRepeatedKey = "repeated_key" // the row is skipped, because an earlier one has its identifying value

	WarnMisfit     = "misfit"      // the values of the column contradict its heading
	WarnRowNumbers = "row_numbers" // the column counts the rows under a heading for serial numbers
	WarnPartial    = "partial"     // the field cannot hold all that the row has for it

	WarnSeveralPeople = "several_people" // all but the first become watchers
	WarnUnlikelyDate  = "unlikely_date"  // the record was created or ended in the future, or ended before its creation
	WarnUncompared    = "uncompared"     // the row may be a correction of a restricted record that the person cannot read
	WarnOverridden    = "overridden"     // the leader's rules or timers replace the value at once
)

// Warning reports cells of one column that are not imported or need checking, although their rows are not rejected.
type Warning struct {
	Cause, Column string
	Count         int
	Line          int       // of the first cell
	Sample        string    // the first cell, shortened
	Currency      string    // that the amounts get, if the warning is about that
	Kept          bool      // the cells are in the additional details or in a note
	Detail        i18n.Text // which part is used, if the warning is about that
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
	t.addWarning(Warning{Cause: cause}, column, cell)
}

// addWarning is warn for a warning that has more than a cause.
func (t *Table) addWarning(warning Warning, column int, cell string) {
	heading := t.Headings[column]
	if heading == "" {
		heading = "#" + strconv.Itoa(column+1)
	}
	if !slices.ContainsFunc(t.warnings, func(w Warning) bool { return w.Cause == warning.Cause && w.Column == heading }) {
		warning.Column, warning.Count, warning.Sample = heading, 1, t.sampleOf(column, cell)
		t.warnings = append(t.warnings, warning)
	}
}

// warnOfUnusedText notes the long texts and the misfits of a row that go into no field.
func (t *Table) warnOfUnusedText(cells []string) {
	if t.snipe != nil {
		t.snipe.warnOfLostValues(cells)
		return
	}
	for i, target := range t.targets {
		if t.misfits[i] != "" && !isBlank(cells[i]) {
			t.addWarning(Warning{Cause: t.misfits[i], Kept: target == trait.FieldOtherDetails}, i, cells[i])
		} else if target == "" && i != t.keyColumn && t.hasUnusedText[i] && !isBlank(cells[i]) || i == t.keyColumn && t.dropsKey(cells) {
			t.warn(WarnUnusedText, i, cells[i])
		}
	}
}

// dropsKey reports whether a row's key may be a label that people use, and is stored nowhere. Plain numbers are taken for internal ids.
func (t *Table) dropsKey(cells []string) bool {
	key := t.sourceNumber(cells)
	return t.hasSeveralSources() && t.targets[t.keyColumn] == "" && key != "" && !isDigits(key) && !isHoldfastNumber(t.kind, key)
}

// isUnreadable reports whether the current row's cell for a field could not be read, in which case the import must not empty the field.
func (t *Table) isUnreadable(field string) bool {
	return slices.ContainsFunc(t.warnings, func(w Warning) bool {
		return (w.Cause == WarnUnreadable || w.Cause == WarnSharedKey) && t.FieldOf(w.Column) == field
	})
}

// countWarnings adds up the warnings of an item by cause and column.
func (s *Summary) countWarnings(item *Item) {
	for _, warning := range item.Warnings {
		if at := slices.IndexFunc(s.Warnings, func(w Warning) bool {
			return w.Cause == warning.Cause && w.Column == warning.Column && w.Currency == warning.Currency &&
				w.Detail.ID() == warning.Detail.ID()
		}); at >= 0 {
			s.Warnings[at].Count += warning.Count
			s.Warnings[at].Kept = s.Warnings[at].Kept && warning.Kept
			continue
		}
		warning.Line = item.Line
		s.Warnings = append(s.Warnings, warning)
	}
}
