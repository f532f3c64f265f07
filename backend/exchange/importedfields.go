package exchange

import (
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/contract/licence"
)

// onlyImported returns those of the fields that nothing but imports and their undoing has written. Without a readable history it
// returns none, so that every value is kept.
func (t *Table) onlyImported(existing *record.State, fields ...string) []string {
	if t.options.History == nil || len(fields) == 0 {
		return nil
	}
	rows, err := t.options.History(existing.ID)
	if err != nil || len(rows) == 0 {
		return nil
	}
	return slices.DeleteFunc(fields, func(name string) bool {
		return slices.ContainsFunc(rows, func(row record.Change) bool { return row.Field == name && row.Action != Action })
	})
}

// correctableFields returns the fields in which a row may replace what an earlier import wrote, in a record that is known by its name.
// A row that finds the record under another of its names does not rename it.
func (t *Table) correctableFields(existing *record.State, title string, cells []string) []string {
	var fields []string
	for i, name := range t.targets {
		cell := strings.TrimSpace(cells[i])
		switch {
		case cell == "", len(existing.Fields[name].Values) != 1:
		case name == record.FieldRestrictedTo, name == identity.FieldActive, name == t.kind.CurrencyField():
		case name == t.kind.Title:
			written := givenNameFirst(title)
			number := t.sourceNumber(cells)
			hasKey := number != "" && number == existing.Text(trait.FieldSourceNumber) && len(t.directory.Match(t.kind.Name, title)) == 0
			if hasKey || t.kind.Name == identity.Person && len(t.options.Directory.Match(identity.Person, written)) == 0 &&
				!IsSameName(written, stripAccents(existing.Text(name))) {
				fields = append(fields, name)
			}
		case cell != existing.Text(name):
			fields = append(fields, name)
		}
	}
	if t.seats > 0 {
		fields = append(fields, licence.FieldSeats)
	}
	return t.onlyImported(existing, fields...)
}

// asCorrection bases a mutation on the record's current value, and reports whether it changes that value.
func asCorrection(existing *record.State, m *record.Mutation) bool {
	shown := existing.Shown(m.Field)
	if m.Op != record.OpSet && m.Op != record.OpText || sameText(shown, m.Value) || isLossyCopy(m.Value.AsText(), shown.AsText()) {
		return false
	}
	if m.Seen = existing.SeenIn(m.Field); m.Op == record.OpText {
		m.Base = shown
	}
	return true
}

// isUnset reports whether a field never had a value, or lost it only through an import or its undoing.
func isUnset(field record.Field) bool {
	return len(field.Values) == 0 || len(field.Values) == 1 && len(field.Values[0].Value) == 0 && field.Values[0].On != 0
}
