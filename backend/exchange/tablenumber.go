package exchange

import (
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// number gives what a row is called in the tool that it comes from. GLPI writes 3421 as "3 421", and spreadsheets as "3421.0" or "3.421E+03".
func (t *Table) number(cells []string) string {
	if t.keys < 0 {
		return ""
	}
	if field, is := t.kind.Field(t.targets[t.keys]); is && t.isPlaceholder(field, cells[t.keys]) {
		return ""
	}
	return plainNumber(cells[t.keys])
}

func plainNumber(cell string) string {
	number := strings.TrimSpace(norm.NFKC.String(cell))
	if joined := strings.Join(strings.Fields(number), ""); isCount(joined) {
		return joined
	}
	if m := computed.FindStringSubmatch(number); m != nil {
		places, _ := strconv.Atoi(m[3])
		if decimals := m[2]; places <= len(decimals) && strings.Trim(decimals[places:], "0") == "" {
			return m[1] + decimals[:places]
		}
	}
	return number
}

// computed finds a number as spreadsheets write one that they reckon with: 12.0, 12,0 or 1.2E+01.
var computed = regexp.MustCompile(`^(\d+)(?:[.,](\d+))?(?:E\+(\d{1,3}))?$`)

// isRounded reports whether a spreadsheet may have left out digits of a number: 1.23457E+11 stands for a million others as well.
func isRounded(number string) bool {
	m := computed.FindStringSubmatch(number)
	places := 0
	if m != nil {
		places, _ = strconv.Atoi(m[3])
	}
	return m != nil && len(m[2]) < places
}

// isCount reports whether a number is a plain one, as every list has it.
func isCount(number string) bool {
	return number != "" && strings.Trim(number, "0123456789") == ""
}
