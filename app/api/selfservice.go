package api

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// As gives the services for somebody who has signed in to a node. On other devices the leader refuses what is written through them.
func (v *Services) As(person record.ID) *Services {
	other := *v
	other.Actor.Person, other.Kinds = person, v.Desk.Kinds()
	return &other
}

// Numbered gives the record with a number; nil: it is not here.
func (v *Services) Numbered(number string) *record.State {
	row, _ := v.RowByNumber(number)
	return v.Desk.Shelf().One(row.ID)
}

// Templated gives a new record as a template has it; without fields where there is no such template.
func (v *Services) Templated(kind, key string) (desk.Creation, error) {
	c := desk.Creation{Kind: kind, Fields: map[string]record.Value{}, Elements: map[string][]record.Value{}, Tasks: v.Config.Words().Tasks(kind, key)}
	definition, _ := v.Desk.Kinds().Kind(kind)
	err := byTemplate(v, definition, &c, key)
	return c, err
}

// StatusOf gives what people call the state of a record.
func (v *Services) StatusOf(state *record.State) string {
	return v.Label(state.Kind, trait.FieldStatus, state.Text(trait.FieldStatus))
}
