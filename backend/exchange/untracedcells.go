package exchange

import (
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
)

// warnOfUntracedCells reports the mapped cells that have led to neither a mutation nor a warning, whatever the reason. The additional
// details follow, and take every cell that is mapped to them.
func (b *rowBuilder) warnOfUntracedCells() (problem i18n.Text, err error) {
	t := b.table
	for i, target := range t.targets {
		if target == "" || target == trait.FieldOtherDetails || t.snipe != nil || b.cells[i] == "" || b.indexOf(target) >= 0 {
			continue
		}
		cell := strings.TrimSpace(b.cells[i])
		if field, has := t.kind.Field(target); has && !b.needsNoMutation(field, i, cell) &&
			!slices.ContainsFunc(t.warnings, func(w Warning) bool { return w.Column == t.Headings[i] }) {
			t.warn(WarnUnreadable, i, cell)
		}
	}
	return i18n.Text{}, nil
}

// needsNoMutation reports whether a cell says nothing, says what the record already has, or is accounted for elsewhere.
func (b *rowBuilder) needsNoMutation(field record.Definition, column int, cell string) bool {
	t := b.table
	switch {
	case isBlank(cell), vocabulary.IsEmptyName(cell), t.isPlaceholder(field, cell), t.isClockColumn(column), b.isDisplaced(column):
		return true
	case slices.Contains(commentFields, field.Name): // Each comment is stored, if not from this column, then from another or earlier.
		return !vocabulary.IsNoValue(cell)
	case field.Rule == record.RuleState, isLifecycleTime(field.Name):
		return b.update != nil
	case field.Rule == record.RuleCounter: // A count of zero changes nothing.
		return true
	case field.Name == asset.FieldWarrantyUntil:
		months, isCounted, _ := parseQuantity(cell, "", field)
		return isCounted && months == 0
	case field.Type == record.TypeLink:
		yes, isFlag := vocabulary.ParseBool(cell)
		return isFlag && !yes || !isFlag && !isDigits(cell) || slices.Contains(b.item.LeftOut, unresolvedLinksKey)
	case field.Type == record.TypeRef:
		return vocabulary.IsNobody(cell) || field.Target == "" && slices.Contains(b.item.LeftOut, unresolvedLinksKey)
	}
	_, isMapped := t.Mapping.Words[field.Name][cell]
	return isMapped
}
