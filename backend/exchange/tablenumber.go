package exchange

import (
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract/supplier"
)

// sourceNumber returns the row's number in the source tool, or "". GLPI writes 3421 as "3 421", and spreadsheets as "3421.0" or
// "3.421E+03".
func (t *Table) sourceNumber(cells []string) string {
	if t.keyColumn < 0 {
		return ""
	}
	if cell := cells[t.keyColumn]; cell != t.lastKey.cell {
		t.lastKey.cell, t.lastKey.number = cell, ""
		if field, _ := t.kind.Field(t.targets[t.keyColumn]); !isBlank(cell) && !t.isPlaceholder(field, cell) {
			t.lastKey.number = t.withoutGrouping(normaliseNumber(cell))
		}
	}
	return t.lastKey.number
}

// normaliseNumber undoes the formatting of a whole number: "3 421", "3421.0" and "3.421E+03" become "3421". Other text is only trimmed
// and normalised to NFKC.
func normaliseNumber(cell string) string {
	number := strings.TrimSpace(norm.NFKC.String(cell))
	if joined := strings.Join(strings.Fields(number), ""); isDigits(joined) {
		return joined
	}
	if m := spreadsheetNumber.FindStringSubmatch(number); m != nil {
		places, _ := strconv.Atoi(m[3])
		if decimals := m[2]; places <= len(decimals) && strings.Trim(decimals[places:], "0") == "" {
			return m[1] + decimals[:places]
		}
	}
	return number
}

// spreadsheetNumber matches a number as spreadsheets format it: 12.0, 12,0 or 1.2E+01.
var spreadsheetNumber = regexp.MustCompile(`^(\d+)(?:[.,](\d+))?(?:E\+(\d{1,3}))?$`)

// isRounded reports whether a spreadsheet may have dropped digits of a number: 1.23457E+11 stands for a million different numbers.
func isRounded(number string) bool {
	m := spreadsheetNumber.FindStringSubmatch(number)
	places := 0
	if m != nil {
		places, _ = strconv.Atoi(m[3])
	}
	return m != nil && len(m[2]) < places
}

// identifierFields hold texts that spreadsheets and data frames mistake for numbers.
var identifierFields = []string{
	asset.FieldTag, asset.FieldSerial, asset.FieldOrderNumber, identity.FieldEmployeeNumber, identity.FieldPhone, identity.FieldMobilePhone,
	supplier.FieldCustomerNumber,
}

// floatingIdentifier matches a whole number that was written as a floating-point one: 4711.0 or 4.711E3.
var floatingIdentifier = regexp.MustCompile(`^\d+\.0$|^\d\.\d+E\+?\d{1,2}$`)

// plainIdentifier returns the digits of such a number, unless some are lost, and any other text unchanged.
func plainIdentifier(cell string) string {
	if floatingIdentifier.MatchString(cell) {
		if digits := normaliseNumber(strings.NewReplacer("E+", "E+", "E", "E+").Replace(cell)); isDigits(digits) {
			return digits
		}
	}
	return cell
}

// repairIdentifier is plainIdentifier, except for a unique value that an earlier import stored as it was written.
func (t *Table) repairIdentifier(field record.Definition, cell string) (string, error) {
	plain := plainIdentifier(cell)
	if plain == cell || field.Rule != record.RuleUnique {
		return plain, nil
	}
	if owner, err := t.ownerOf(field.Name, cell); err != nil || owner != (record.ID{}) {
		return cell, err
	}
	return plain, nil
}

// isDigits reports whether a number consists of digits only.
func isDigits(number string) bool {
	return number != "" && strings.Trim(number, "0123456789") == ""
}

// isHoldfastNumber reports whether a number has the form that Holdfast assigns to records of the kind.
func isHoldfastNumber(kind *record.Kind, number string) bool {
	prefix, place, found := strings.Cut(number, "-")
	return found && prefix != "" && prefix == kind.Prefix && isDigits(place[strings.LastIndexByte(place, '-')+1:])
}

// holdsNumbersOf reports whether a column, which may be -1, has only numbers such as INC0010023 for the kind.
func (t *Table) holdsNumbersOf(kind string, column int) bool {
	return column >= 0 && t.sample.columns[column].All(func(number string) bool { return vocabulary.KindOfNumber(number) == kind })
}

var groupedNumber = regexp.MustCompile(`^[1-9]\d{0,2}([,.'’]\d{3})+$`)

// withoutGrouping returns 1001 for "1,001", unless an earlier import has stored the number as it was written.
func (t *Table) withoutGrouping(number string) string {
	if !strings.ContainsAny(number, ",.'’") || !groupedNumber.MatchString(number) || len(t.directory.imported.byNumber[number]) > 0 {
		return number
	}
	return nonDigit.ReplaceAllString(number, "")
}
