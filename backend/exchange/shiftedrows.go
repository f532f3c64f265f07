package exchange

import (
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/shape"
)

// landmark is a column whose values are recognisable enough to show that those of a row have slipped sideways.
type landmark struct {
	column int
	mayBe  func(string) bool // cheap, because it runs for every row
	is     func(string) bool
}

// findLandmarks notes the mapped columns of dates, email addresses and fixed choices.
func (t *Table) findLandmarks() {
	t.landmarks = nil
	for i, target := range t.targets {
		mark := landmark{i, func(cell string) bool { return strings.Contains(cell, "@") }, shape.IsEmail}
		switch field, _ := t.kind.Field(target); {
		case t.isTimeField(target):
			mark.mayBe, mark.is = shape.HasDigit, shape.IsDate
		case field.Type == record.TypeChoice && !AcceptsUnknownWords(target):
			mark.is = t.isChoiceOf(t.kind, target)
			mark.mayBe = mark.is
		}
		if values := t.sample.columns[i]; target != "" && t.snipe == nil && len(values) > fewRows && values.Most(mark.is) {
			t.landmarks = append(t.landmarks, mark)
		}
	}
}

// describeShift returns why a row is rejected if several of its values belong in a neighbouring column, and otherwise the zero text.
func (t *Table) describeShift(cells []string) i18n.Text {
	var misplaced []landmark
	for _, mark := range t.landmarks {
		if cell := strings.TrimSpace(cells[mark.column]); !isBlank(cell) && !mark.mayBe(cell) {
			misplaced = append(misplaced, mark)
		}
	}
	if len(misplaced) < 2 {
		return i18n.Text{}
	}
	for _, shift := range []int{1, -1, 2, -2} {
		isMissing := func(mark landmark) bool {
			at := mark.column + shift
			return at < 0 || at >= len(cells) || isBlank(cells[at]) || !mark.is(strings.TrimSpace(cells[at]))
		}
		if found := slices.DeleteFunc(slices.Clone(misplaced), isMissing); len(found) > 1 {
			return i18n.T(
				"exchange.shiftedRow",
				"The values are in the wrong columns: “{{.value}}” is under {{.found}}, not {{.column}}. Check for a missing or extra cell.",
				"value", t.sampleOf(found[0].column+shift, cells[found[0].column+shift]), "found", t.Headings[found[0].column+shift],
				"column", t.Headings[found[0].column],
			)
		}
	}
	return i18n.Text{}
}
