package tabular

import (
	"encoding/csv"
	"regexp"
	"strings"
)

var (
	directoryPart = regexp.MustCompile(`(?i)^ *(\\")?(cn|uid|ou|o|dc)=`)
	domainPart    = regexp.MustCompile(`(?i)^ *dc=`)
	// escapedQuotes matches a value whose quotation marks a script has escaped, so that they enclose nothing.
	escapedQuotes = regexp.MustCompile(`^\\"(.*)\\"$`)
	splitAmount   = regexp.MustCompile(`^(\p{Sc} ?\d{1,3},\d{3}(\.\d\d)?|\d{1,3},\d{3}\.\d\d)$`)
)

// rejoinCells repairs a row that is wider than the headings because a value has unquoted commas: a distinguished name, an amount such as
// $1,200, or a text with a space after each comma. It returns the cells unchanged unless one of these explains all the extra ones.
func rejoinCells(cells []string, width int) []string {
	for _, continues := range []func(before, cell string) bool{
		func(before, cell string) bool {
			return directoryPart.MatchString(before) && directoryPart.MatchString(cell) &&
				(domainPart.MatchString(cell) || !domainPart.MatchString(before))
		},
		func(before, cell string) bool { return splitAmount.MatchString(before + "," + cell) },
		func(before, cell string) bool {
			return strings.HasPrefix(cell, " ") && strings.TrimSpace(cell) != "" && strings.TrimSpace(before) != ""
		},
	} {
		var joined []string
		for start, end := 0, 1; end <= len(cells); end++ {
			if end == len(cells) || !continues(cells[end-1], cells[end]) {
				joined, start = append(joined, escapedQuotes.ReplaceAllString(strings.Join(cells[start:end], ","), "$1")), end
			}
		}
		if len(joined) == width {
			return joined
		}
	}
	return cells
}

// unwrapRow splits a row that a spreadsheet program has saved as one quoted cell, because it did not recognise the separator. It returns
// any other cells unchanged.
func unwrapRow(cells []string, separator string, width int) []string {
	if trimmedWidth(cells) != 1 || width < 2 || separator == "" || strings.Contains(cells[0], separator+" ") {
		return cells
	}
	reader := csv.NewReader(strings.NewReader(cells[0]))
	reader.Comma = []rune(separator)[0]
	rows, err := reader.ReadAll()
	if err == nil && len(rows) == 1 && len(rows[0]) == width && (width > 2 || strings.Contains(cells[0], `"`)) {
		return rows[0]
	}
	return cells
}
