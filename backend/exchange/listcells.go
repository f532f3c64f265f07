package exchange

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/exchange/shape"
)

// splitList splits a cell of tags or other set members at its line breaks and at one separator. It also reads Freshdesk's form, in which
// each tag is quoted.
func (t *Table) splitList(column int, cell string) (members []string) {
	if strings.HasPrefix(cell, `"`) {
		for part := range strings.SplitSeq(strings.Trim(cell, `"`), `","`) {
			members = append(members, strings.TrimSpace(part))
		}
		return members
	}
	separators := []string{";", ","}
	if t.Mapping.Commas == "belong" {
		separators = separators[:1]
	}
	values := t.sample.columns[column]
	if strings.Contains(cell, "|") && cellsWith(values, "|") > max(1, cellsWith(values, ";"), cellsWith(values, ",")) {
		separators = append(separators, "|")
	}
	return splitAt(cell, likeliestSeparator(separators, values, cell))
}

// likeliestSeparator returns the one of a cell's separators that most values of its column have, or else the cell's most frequent one.
func likeliestSeparator(separators []string, values shape.Column, cell string) string {
	separators = slices.DeleteFunc(separators, func(separator string) bool { return !strings.Contains(cell, separator) })
	if len(separators) == 0 {
		return "\n"
	}
	return slices.MaxFunc(separators, func(a, b string) int {
		return cmp.Or(cellsWith(values, a)-cellsWith(values, b), strings.Count(cell, a)-strings.Count(cell, b))
	})
}

func cellsWith(values shape.Column, separator string) int {
	return values.Count(func(value string) bool { return strings.Contains(value, separator) })
}

// splitAt returns the trimmed parts of a text between its separators and line breaks, without the empty ones.
func splitAt(text, separator string) (parts []string) {
	for part := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == '\n' || r == rune(separator[0]) }) {
		if part = strings.TrimSpace(part); part != "" {
			parts = append(parts, part)
		}
	}
	return parts
}
