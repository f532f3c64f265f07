package exchange

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
)

// isPlaceholder reports whether a value of an asset only stands in for a missing one, such as "No Asset Information".
func (t *Table) isPlaceholder(field record.Definition, value string) bool {
	return t.kind.Name == asset.Asset && field.Type == record.TypeText && field.Name != t.kind.Title &&
		vocabulary.IsPlaceholder(field.Name, value)
}

// storedIdentifier returns an existing record's value in an identifying field, such as its tag or serial number, or "" if that value is
// only a placeholder.
func (m recordMatcher) storedIdentifier(state *record.State, field record.Definition) string {
	if value := valueText(state.Shown(field.Name)); !m.isPlaceholder(field, value) {
		return value
	}
	return ""
}

// clearPlaceholders returns mutations that empty the fields in which an earlier import stored a placeholder, unless the row has a real
// value for them.
func (r *recordUpdate) clearPlaceholders(cells []string) []record.Mutation {
	var cleared []record.Mutation
	for _, name := range []string{asset.FieldTag, asset.FieldSerial, asset.FieldModel, asset.FieldManufacturer} {
		field, _ := r.kind.Field(name)
		stored, cell := r.existing.Shown(name).AsText(), r.cellOf(cells, name)
		emptiedAnyway := field.Rule == record.RuleRegister && !r.Mapping.Partial && slices.Contains(r.targets, name) && isBlank(cell)
		if stored != "" && r.isPlaceholder(field, stored) && r.isPlaceholder(field, cell) && r.isImportedValue(name) && !emptiedAnyway {
			cleared = append(cleared, record.Mutation{Op: record.OpSet, Record: r.existing.ID, Field: name})
		}
	}
	return cleared
}

// dropSharedTag removes the tag from an inventory if a device with another name and serial number has it. No list of placeholders is
// complete, and nobody can correct an inventory as they can a table, so the device is imported without the tag.
func (t *Table) dropSharedTag(cells []string) error {
	column := slices.Index(t.targets, asset.FieldTag)
	if !t.options.FromAgent || column < 0 || cells[column] == "" {
		return nil
	}
	id, err := t.recordMatcher().ownerOf(asset.FieldTag, cells[column])
	if err != nil || id == (record.ID{}) {
		return err
	}
	owner, err := t.views.View(id)
	if err == nil && owner != nil && t.recordMatcher().hasOtherIdentifier(owner, cells) &&
		!IsSameName(owner.Shown(t.kind.Title).AsText(), t.explicitTitle(cells)) {
		t.warn(WarnSharedTag, column, cells[column])
		cells[column] = ""
	}
	return err
}
