package site

import (
	"strings"

	"holdfast/backend/engine/record"
)

// KindView describes a kind to clients.
type KindView struct {
	Name   string      `json:"name"`
	Label  string      `json:"label"`
	Plural string      `json:"many" doc:"the plural label"`
	Prefix string      `json:"prefix,omitempty"`
	Shared bool        `json:"shared"`
	Title  string      `json:"title"`
	Fields []FieldMeta `json:"fields"`
}

// FieldMeta describes a field to clients.
type FieldMeta struct {
	Name      string      `json:"name"`
	Label     string      `json:"label"`
	Type      string      `json:"type" enum:"text,markdown,choice,ref,instant,integer,flag,money,entry,link"`
	Rule      string      `json:"rule" enum:"register,text,set,list,counter,state,number,unique"`
	Target    string      `json:"target,omitempty"`
	Required  bool        `json:"required"`
	ReadOnly  bool        `json:"readOnly"`
	Choices   []Choice    `json:"choices,omitempty"`
	Day       bool        `json:"day,omitempty" doc:"for an instant: it is a date without a time, the same in every zone"`
	Custom    bool        `json:"own,omitempty" doc:"a custom field, defined in fields/*.yaml"`
	Secondary bool        `json:"aside,omitempty" doc:"a secondary field, which is not among the kind's main filters"`
	ShownWhen []ShownWhen `json:"shownWhen,omitempty" doc:"the field is shown only if one of these conditions is true"`
}

// ShownWhen is a condition that is true if a field has one of the given values.
type ShownWhen struct {
	Field  string   `json:"field"`
	Values []string `json:"values" nullable:"true"`
}

// visibilityConditions returns the JSON form of the conditions under which a field is shown, or nil if it always is.
func visibilityConditions(field record.Definition) []ShownWhen {
	var conditions []ShownWhen
	for _, condition := range field.ShownWhen {
		conditions = append(conditions, ShownWhen{Field: condition.Field, Values: condition.Values})
	}
	return conditions
}

// BuildKindView describes a kind with its fields.
func BuildKindView(v *Services, kind *record.Kind) KindView {
	view := KindView{
		Name: kind.Name, Label: kind.Label, Plural: kind.PluralLabel(), Prefix: kind.Prefix, Shared: kind.Shared, Title: kind.Title,
		Fields: make([]FieldMeta, 0, len(kind.Fields)),
	}
	for _, field := range kind.Fields {
		if field.Hidden || record.IsPlacementField(field.Name) {
			continue
		}
		view.Fields = append(view.Fields, FieldMeta{
			Name: field.Name, Label: field.Label, Type: string(field.Type), Rule: string(field.Rule), Target: field.Target,
			Required: field.Required, ReadOnly: v.IsReadOnly(kind.Name, field), Choices: v.Choices(kind.Name, field.Name),
			Secondary: !field.Facet && !field.Filter, Day: field.Day, Custom: strings.HasPrefix(field.Name, record.CustomFieldPrefix),
			ShownWhen: visibilityConditions(field),
		})
	}
	return view
}
