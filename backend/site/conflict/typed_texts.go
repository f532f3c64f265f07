package conflict

import (
	"cmp"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
)

// TypedText is a text that a person typed, with the field it was for.
type TypedText struct {
	Field string `json:"field"`
	Label string `json:"label"`
	Text  string `json:"text"`

	Choice   bool `json:"choice,omitempty" doc:"the text is the key of a choice"`
	Kept     bool `json:"kept,omitempty" doc:"a note of the record already has the text"`
	Markdown bool `json:"markdown,omitempty" doc:"the text is Markdown"`
}

// typedTexts returns the non-empty text values in an edit with their fields, including the texts of replies and notes and the keys of
// choices. It leaves out workflow states, and hidden and unknown fields.
func typedTexts(v *Reviewer, edit *record.Edit) []TypedText {
	texts := []TypedText{}
	add := func(kind *record.Kind, field string, value record.Value) {
		text := cmp.Or(value.AsText(), value.AsNamed()["text"].AsText())
		definition, ok := kind.Field(field)
		if text == "" || !ok || definition.Hidden || definition.Rule == record.RuleState {
			return
		}
		texts = append(texts, TypedText{
			Field: field, Label: definition.Label, Text: text, Choice: definition.Type == record.TypeChoice,
			Markdown: trait.HoldsMarkdown(&definition),
		})
	}
	for i := range edit.Mutations {
		m := &edit.Mutations[i]
		if kind := v.mutationKind(edit, m); kind != nil && kind.Name != desk.Repository {
			add(kind, m.Field, m.Value)
			for _, pair := range m.With {
				add(kind, pair.Field, pair.Value)
			}
		}
	}
	return texts
}

// mutationKind returns the kind of a mutation's record. If the record is not on this device, it uses the kind that the edit creates, or
// else the first kind with the mutation's field.
func (v *Reviewer) mutationKind(edit *record.Edit, m *record.Mutation) *record.Kind {
	name := ""
	if row, here := v.Tables.Row(m.Record); here {
		name = row.Kind
	}
	for i := range edit.Mutations {
		if creation := &edit.Mutations[i]; name == "" && creation.Op == record.OpCreate && creation.Record == m.Record {
			name = creation.Kind
		}
	}
	if kind, known := v.Kinds.Kind(name); known || name != "" {
		return kind
	}
	for i := range v.Kinds {
		if _, has := v.Kinds[i].Field(m.Field); has {
			return &v.Kinds[i]
		}
	}
	return nil
}

// markKeptTexts marks the texts that a record's notes hold, and reports whether there are any and none is missing. state may be nil.
func markKeptTexts(state *record.State, texts []TypedText) bool {
	hasAny, lacksAny := false, false
	for i, typed := range texts {
		if state != nil && !typed.Choice && typed.Text != record.Removed {
			texts[i].Kept = state.NoteHolding(typed.Text) != record.ID{} || state.NoteHolding(markdown.Escape(typed.Text)) != record.ID{}
			hasAny, lacksAny = hasAny || texts[i].Kept, lacksAny || !texts[i].Kept
		}
	}
	return hasAny && !lacksAny
}
