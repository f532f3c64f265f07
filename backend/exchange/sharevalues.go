package exchange

import (
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/match"
)

func newShare(title string) match.Share {
	return match.Share{Title: title, Names: map[string]bool{normaliseName(title): true}, Terms: map[string]bool{}}
}

// shareOfRow describes a row by the values that it would give a new record. For a kind without parts, these are its title and its date.
func (t *Table) shareOfRow(title string, cells []string) (match.Share, error) {
	row := newShare(title)
	if !isSharedByParts(t.kind.Name) {
		if created := t.traitsOfRow(cells).Created; created != "" {
			row.Terms[created] = true
		}
		return row, nil
	}
	var item Item
	_, err := t.buildMutations(&item, cells, nil) // The import itself reports a problem with the row.
	t.discardReferences()
	for _, m := range item.Mutations {
		t.addShareValue(row, m.Field, m.Value)
	}
	return row, err
}

// shareOfRecord describes a record by its values, including the imported ones that people have edited since.
func (t *Table) shareOfRecord(state *record.State) (match.Share, error) {
	imported := map[string]record.Value{t.kind.Title: state.Shown(t.kind.Title)}
	if t.options.History != nil {
		rows, err := t.options.History(state.ID)
		if err != nil {
			return match.Share{}, err
		}
		for _, row := range rows {
			if row.Action == Action {
				imported[row.Field] = row.To
			}
		}
	}
	stored := newShare(imported[t.kind.Title].AsText())
	stored.Terms[createdTrait(state)] = true
	for name, field := range state.Fields {
		t.addShareValue(stored, name, state.Shown(name))
		t.addShareValue(stored, name, imported[name])
		for _, element := range field.Elements {
			t.addShareValue(stored, name, element.Value)
		}
		for _, item := range field.Items {
			t.addShareValue(stored, name, item.Value)
		}
	}
	return stored, nil
}

// addShareValue adds a field's value to a share. Each line of a note counts alone, because the columns without a field are listed there.
func (t *Table) addShareValue(to match.Share, name string, value record.Value) {
	switch field, _ := t.kind.Field(name); {
	case len(value) == 0, name == t.kind.Title, name == trait.FieldSource, name == trait.FieldPhases:
	case field.Rule == record.RuleList:
		for line := range strings.Lines(value.AsNamed()[trait.ItemText].AsText()) {
			to.Names[name+"\x1f"+normaliseName(line)] = true
		}
	case field.Type == record.TypeRef:
		id := lineageOf(value.AsRef())
		to.Names[name+"\x1f"+string(id[:])] = true
	case field.Type == record.TypeText && !field.Denominates, field.Type == record.TypeMarkdown:
		to.Names[name+"\x1f"+normaliseName(value.AsText())] = true
	default:
		to.Terms[name+"\x1f"+string(value)] = true
	}
}
