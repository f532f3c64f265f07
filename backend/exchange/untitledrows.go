package exchange

import (
	"slices"

	"holdfast/backend/itsm/ticket"
)

// substituteTitle names a ticket, an asset or similar work whose title is empty after its other values. It returns "" for a row with
// too few of them to be a record.
func (t *Table) substituteTitle(cells []string) string {
	const valuesMin = 3
	values, number := 0, t.sourceNumber(cells)
	for i, cell := range cells {
		if (t.targets[i] != "" || i == t.keyColumn) && !isBlank(cell) {
			values++
		}
	}
	if isKnownByName(t.kind) || values < valuesMin || isHoldfastNumber(t.kind, number) {
		return ""
	}
	if name := t.namingValue(cells, namingFields(t.kind.Name, true)...); name != "" {
		return name + " " + number
	}
	switch {
	case number != "":
		return t.kind.Label + " " + number
	case ticket.IsTicket(t.kind.Name) && slices.Contains(t.targets, t.kind.Title):
		return t.firstValues(cells)
	}
	return ""
}
