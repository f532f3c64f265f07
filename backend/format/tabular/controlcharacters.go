package tabular

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

var (
	colourCodes = regexp.MustCompile("\x1b\\[[0-9;]*m")
	// escapedControl matches a control character as a workbook stores it. Converters of workbooks leave that in the text.
	escapedControl = regexp.MustCompile(`_x(00[01][0-9A-Fa-f]|0085|202[89])_`)
)

// cleanCell turns every kind of line break into a line feed and no-break spaces into spaces, and composes the decomposed accents that
// macOS writes. It removes terminal colour codes and other control characters, but leaves a space where one separates two words.
func cleanCell(cell string) string {
	if strings.Contains(cell, "_x") {
		cell = escapedControl.ReplaceAllStringFunc(cell, func(escape string) string {
			code, _ := strconv.ParseInt(escape[2:6], 16, 32) // The pattern admits only hexadecimal digits.
			return string(rune(code))
		})
	}
	if isPlainASCII(cell) {
		return cell
	}
	cell = colourCodes.ReplaceAllString(cell, "")
	var clean strings.Builder
	clean.Grow(len(cell))
	last := ' '
	for at, r := range cell {
		switch {
		case r == '\r' && (strings.HasPrefix(cell[at:], "\r\n") || strings.HasPrefix(cell[at:], "\r\r\n")):
			continue
		case r == '\u0085' && last >= 'Ã' && last <= 'Å': // This is half of a letter in a wrong encoding.
		case r == '\r', r == '\v', r == '\f', r >= '\x1c' && r <= '\x1e', r == '\u0085', r == '\u2028', r == '\u2029':
			r = '\n'
		case r == '\u00a0', r == '\u202f':
			r = ' '
		case r == 0, r == '\b', r == '\x7f', r == '\ufeff':
			continue
		case r < ' ' && r != '\n' && r != '\t':
			if next, size := utf8.DecodeRuneInString(cell[at+1:]); size == 0 || next <= ' ' || unicode.IsSpace(last) {
				continue
			}
			r = ' '
		}
		clean.WriteRune(r)
		last = r
	}
	return norm.NFC.String(clean.String())
}

// WithoutSpacing returns what a text has in common with its cleaned form, whichever characters separate its words and lines.
func WithoutSpacing(text string) string { return strings.Join(strings.Fields(cleanCell(text)), "") }

func isPlainASCII(text string) bool {
	for i := range len(text) {
		if text[i] < ' ' && text[i] != '\n' || text[i] > '~' {
			return false
		}
	}
	return true
}
