package exchange

import (
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/tabular"
)

// collectRepetition notes a row that repeats the login or address of an earlier one under that row, unless it is another person's.
func (s *surveyor) collectRepetition(row tabular.Row) {
	t := s.table
	if t.kind.Name != identity.Person || t.snipe != nil || len(s.firstRows) >= versionedRowsMax {
		return
	}
	for _, field := range []string{identity.FieldLogin, identity.FieldEmail} {
		key := nameKey{field, normaliseName(t.cellOf(row.Cells, field))}
		if first, isRepeated := s.firstRows[key]; !isRepeated && !isBlank(key.name) {
			s.firstRows[key] = row
		} else if isRepeated && !t.describeOthers(t.distinguishingCells(first.Cells), t.distinguishingCells(row.Cells)) {
			t.laterRows[t.repetitionKey(first)] = append(t.laterRows[t.repetitionKey(first)], row.Cells)
			return
		}
	}
}

// repetitionKey identifies a person's first row. Its line does not, because all rows of a JSON file may be in one.
func (t *Table) repetitionKey(row tabular.Row) string {
	return t.cellOf(row.Cells, identity.FieldLogin) + "\x1f" + t.cellOf(row.Cells, identity.FieldEmail) + "\x1f" +
		t.explicitTitle(row.Cells)
}

// withLaterValues returns a person's cells with the gaps that the person's later rows fill. It notes their other values for the details.
// Only plain texts fill a gap, so that a skipped row grants no team or role and changes nobody's identity.
func (t *Table) withLaterValues(row tabular.Row) []string {
	if t.laterDetails = nil; len(t.laterRows) == 0 {
		return row.Cells
	}
	cells := slices.Clone(row.Cells)
	for _, later := range t.laterRows[t.repetitionKey(row)] {
		for i, target := range t.targets {
			switch field, _ := t.kind.Field(target); {
			case target == "" || t.secret[i] || isBlank(later[i]) || IsSameName(cells[i], later[i]):
			case isBlank(cells[i]) && field.Type == record.TypeText && target != t.kind.Title && !slices.Contains(personKeys, target),
				isBlank(cells[i]) && target == trait.FieldOtherDetails:
				cells[i] = later[i]
			default:
				t.laterDetails = append(t.laterDetails, formatDetail(t.Headings[i], strings.TrimSpace(later[i])))
			}
		}
	}
	return cells
}
