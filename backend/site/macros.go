package site

import (
	"maps"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/automation"
)

// DescribeAction returns one line for each field that an action sets, such as "Status: On hold".
func DescribeAction(v *Services, kindName string, do *automation.Action) []i18n.Text {
	lines := []i18n.Text{}
	kind, known := v.Kinds.Kind(kindName)
	if !known {
		return lines
	}
	addLine := func(field, key string) {
		definition, _ := kind.Field(field)
		lines = append(lines, describeValue(definition.Label, v.Label(kindName, field, key)))
	}
	if do.Status != "" {
		addLine(StateField(kind), do.Status)
	}
	for _, field := range slices.Sorted(maps.Keys(do.Fields)) {
		word := do.Fields[field]
		if me := v.Ref(v.Actor.Person); word == automation.Me && me != nil {
			word = me.Title
		} else if id, found := v.resolveReference(kindName, do.File, field, word); found {
			word = v.Desk.NameOf(id)
		}
		addLine(field, word)
	}
	for _, tag := range do.Tags {
		addLine(trait.FieldTags, tag)
	}
	return lines
}

// describeValue returns a field's label and value as one translatable line, such as "Impact: High".
func describeValue(label, value string) i18n.Text {
	return i18n.Join(": ", i18n.Term(label), i18n.Term(value))
}
