package exchange

import (
	"maps"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
)

// withdrawReplacedColumns takes a field from the columns in whose place the user has just chosen another, whether they were detected,
// confirmed earlier or saved.
func (t *Table) withdrawReplacedColumns() {
	t.Mapping.Fields = maps.Clone(t.Mapping.Fields) // Saved mappings are shared.
	var chosen, replaced []int
	for i, heading := range t.Headings {
		if field := t.chosenField(heading); field != "" && t.FieldOf(heading) != "" {
			chosen, t.Mapping.Fields[heading] = append(chosen, i), field // The choice may spell the heading differently.
		}
	}
	for i, heading := range t.Headings {
		hasOtherField := func(other int) bool { return t.FieldOf(t.Headings[other]) != t.FieldOf(heading) }
		rivals := slices.DeleteFunc(slices.Clone(chosen), hasOtherField)
		if len(rivals) > 0 && !slices.Contains(chosen, i) && t.isReplaced(i, rivals) {
			replaced = append(replaced, i)
		}
	}
	for _, i := range replaced {
		t.withdrawColumn(i)
	}
}

// chosenField returns the field that the user has just chosen for a heading, or "".
func (t *Table) chosenField(heading string) string { return t.fieldIn(t.options.Corrected, heading) }

// mayCompleteName reports whether the user has chosen a column of email addresses for a person. withdrawReplacedColumns then decides
// whether the detected column of names stays.
func (t *Table) mayCompleteName(heading string) bool {
	field, _ := t.kind.Field(t.options.Corrected[heading])
	column := slices.IndexFunc(t.Headings, func(other string) bool { return t.spells(heading, other) })
	return field.Target == identity.Person && t.takesOneValue(field.Name) && column >= 0 && t.sample.columns[column].Most(shape.IsEmail)
}

// isReplaced reports whether the columns that were chosen for the field of another column leave no room for it.
func (t *Table) isReplaced(column int, chosen []int) bool {
	field, _ := t.kind.Field(t.FieldOf(t.Headings[column]))
	part := t.evidentPart(column)
	if t.holdsPerson(field) && t.takesOneValue(field.Name) && (part == vocabulary.Whole || part.IsOfName()) && t.makeWholeName(chosen) {
		return true
	}
	return slices.ContainsFunc(chosen, func(other int) bool { return t.compete(column, other) })
}

// makeWholeName reports whether columns of one field name a person without any other. Single words under an unknown heading only complete
// a name if its other parts have columns.
func (t *Table) makeWholeName(columns []int) bool {
	field := t.FieldOf(t.Headings[columns[0]])
	hasParts := slices.ContainsFunc(t.Headings, func(heading string) bool {
		return t.FieldOf(heading) == field && vocabulary.PartOf(t.Tool, heading).IsOfName()
	})
	hasSpace := func(name string) bool { return strings.Contains(name, " ") }
	has := map[vocabulary.Part]bool{}
	for _, i := range columns {
		part := t.evidentPart(i)
		if part != vocabulary.Whole || !hasParts || t.sample.columns[i].Most(hasSpace) {
			has[part] = true
		}
	}
	return has[vocabulary.Whole] || has[vocabulary.Given] && has[vocabulary.Surname]
}

// withdrawColumn takes its field from a column, which goes into the additional details if the kind keeps such columns.
func (t *Table) withdrawColumn(column int) {
	heading := t.Headings[column]
	maps.DeleteFunc(t.Mapping.Fields, func(mapped, _ string) bool { return t.spells(mapped, heading) })
	if fallback := t.fallbackField(column); fallback != "" {
		t.Mapping.Fields[heading] = fallback
	}
}
