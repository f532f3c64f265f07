package site

import (
	"maps"
	"slices"

	"holdfast/backend/engine/record"
)

// relatedText returns a record's value in one of its RelatedColumns. It is empty for any other column, and if the reader may not see it.
func relatedText(v *Services, state *record.State, column string) string {
	through, isRelated := v.Presenter(state.Kind).RelatedColumns[column]
	if !isRelated {
		return ""
	}
	other, err := v.Store.View(state.Ref(through))
	if err != nil || other == nil {
		return ""
	}
	return other.Text(column)
}

// RelatedFields returns the definitions of a kind's RelatedColumns.
func RelatedFields(v *Services, kind *record.Kind) (fields []record.Definition) {
	columns := v.Presenter(kind.Name).RelatedColumns
	for _, name := range slices.Sorted(maps.Keys(columns)) {
		through, _ := kind.Field(columns[name])
		target, _ := v.Kinds.Kind(through.Target)
		field, _ := target.Field(name)
		fields = append(fields, field)
	}
	return fields
}
