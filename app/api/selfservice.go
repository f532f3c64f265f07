package api

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// As returns services that act for a person who has signed in to a node. On other devices, the leader rejects edits made through
// them.
func (v *Services) As(person record.ID) *Services {
	other := *v
	other.Actor.Person, other.Kinds = person, v.Desk.Kinds()
	return &other
}

// RecordByNumber returns the record with a number, or nil if it is not on this device.
func (v *Services) RecordByNumber(number string) *record.State {
	row, _ := v.RowByNumber(number)
	return v.Desk.Records().Get(row.ID)
}

// CreationFromTemplate returns a new record filled from a template. It has no fields if the template does not exist.
func (v *Services) CreationFromTemplate(kind, key string) (desk.Creation, error) {
	c := desk.Creation{
		Kind: kind, Fields: map[string]record.Value{}, Elements: map[string][]record.Value{}, Tasks: v.Config.Published().Tasks(kind, key),
	}
	definition, _ := v.Desk.Kinds().Kind(kind)
	err := applyTemplate(v, definition, &c, key)
	return c, err
}

// StatusLabel returns the label of a record's workflow state.
func (v *Services) StatusLabel(state *record.State) string {
	return v.Label(state.Kind, trait.FieldStatus, state.Text(trait.FieldStatus))
}
