// Package shape recognises what the values of a table's column look like, whatever its heading says.
package shape

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"holdfast/backend/exchange/dates"
)

// Column holds the first values of a column, without blank ones.
type Column []string

// Most reports whether more than half of the values pass a test.
func (c Column) Most(test func(string) bool) bool { return 2*c.Count(test) > len(c) }

// Many reports whether more than a quarter of the values pass a test. It suits tests that recognise only common values.
func (c Column) Many(test func(string) bool) bool { return 4*c.Count(test) > len(c) }

// All reports whether there are values, and all pass a test.
func (c Column) All(test func(string) bool) bool { return len(c) > 0 && c.Count(test) == len(c) }

// Count returns how many values pass a test.
func (c Column) Count(test func(string) bool) (passed int) {
	for _, value := range c {
		if test(value) {
			passed++
		}
	}
	return passed
}

// Distinct returns each value once.
func (c Column) Distinct() Column { return slices.Compact(slices.Sorted(slices.Values(c))) }

// IsUnique reports whether there are values, and none is repeated.
func (c Column) IsUnique() bool {
	return len(c) > 0 && len(c.Distinct()) == len(c)
}

// CountsRows reports whether the values are small numbers that mostly count up. Lists have gaps, and begin again in each section.
func (c Column) CountsRows() bool {
	const rowNumberMax = 9999
	steps, previous := 0, 0
	for _, value := range c {
		if n, err := strconv.Atoi(strings.TrimRight(strings.TrimSuffix(value, ".0"), ".)")); err == nil && n <= rowNumberMax {
			if (n == previous+1 || n == 1) && !strings.HasPrefix(value, "00") {
				steps++
			}
			previous = n
		}
	}
	return previous > 1 && steps > 1 && 2*steps > len(c)
}

var (
	email     = regexp.MustCompile(`^[^@\s]+@[^@\s]+\.[^@\s]+$`)
	number    = regexp.MustCompile(`^-?\d+([.,]\d+)*$`)
	phone     = regexp.MustCompile(`^[+(]*\d[\d ()./-]{5,}( ?(x|ext\.?) ?\d+)?$`)
	shortCode = regexp.MustCompile(`^\pL{0,2}([-\d][-\d./]*\pL{0,2})?$`)
	guid      = regexp.MustCompile(`^\{?[\da-fA-F-]{32,36}\}?$`)
)

// IsEmail reports whether a value is one email address.
func IsEmail(value string) bool { return email.MatchString(value) }

// IsNumber reports whether a value is a number without a unit.
func IsNumber(value string) bool { return number.MatchString(value) }

// IsPhone reports whether a value can be a phone number.
func IsPhone(value string) bool { return phone.MatchString(value) && !IsDate(value) }

// HasDigit reports whether a value contains a digit.
func HasDigit(value string) bool { return strings.ContainsFunc(value, unicode.IsDigit) }

// IsDate reports whether a value is written as a date. A spreadsheet's day number could be any number, and is not.
func IsDate(value string) bool {
	_, err := strconv.ParseFloat(value, 64)
	return err != nil && dates.IsReadable(value)
}

// IsWords reports whether a value can be a name or a text, unlike a number, a date or a database's id.
func IsWords(value string) bool {
	return strings.ContainsFunc(value, unicode.IsLetter) && !guid.MatchString(value) && !IsDate(value)
}

// IsShortCode reports whether a value is a number or a code such as B2, which has no word in it.
func IsShortCode(value string) bool { return shortCode.MatchString(value) }

// period matches a year, a quarter, a month or a span such as "3 years".
var period = regexp.MustCompile(`^((\pL+\.?\d?|\d\d?)[-/. ]*)?((19|20)\d\d(\.0)?)([-/ ]Q?\d\d?)?$|^\pL{3,}[- ]\d\d$|^\d+ ?\pL+$`)

// IsPeriod reports whether a value names a period where a day was expected.
func IsPeriod(value string) bool { return period.MatchString(value) }

// IsGUID reports whether a value is a database's id of 32 hexadecimal digits.
func IsGUID(value string) bool { return guid.MatchString(value) }

var webAddress = regexp.MustCompile(`(?i)^(https?://|www\.)\S+$`)

// IsWebAddress reports whether a value is the address of a web page.
func IsWebAddress(value string) bool { return webAddress.MatchString(value) }

// filePath matches a path from a drive, a share or a root, a file in a folder, and the name of a file of a common type.
var filePath = regexp.MustCompile(`(?i)^([a-z]:[\\/]|\\\\[\w.-]+\\|(~|\.\.?)?/[\w.-]+/)|[\\/].*\.[a-z][a-z\d]{1,3}$|` +
	`.\.(png|jpe?g|gif|bmp|tiff?|heic|webp|svg|pdf|docx?|xlsx?|pptx?|od[pst]|rtf|txt|csv|log|xml|json|html?|zip|rar|7z|gz|eml|msg|mp[34])$`)
