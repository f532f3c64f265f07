package site

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// RecordByNumber returns the record with a number, or nil if it is not on this device.
func (se *Services) RecordByNumber(number string) *record.State {
	row, _ := se.RowByNumber(number)
	return se.Desk.Records().Get(row.ID)
}

// CreationFromTemplate returns a request to create a record with a template's fields and tasks. It saves nothing, and the request has no
// fields if the template does not exist.
func (se *Services) CreationFromTemplate(kind, key string) (desk.Creation, error) {
	c := desk.Creation{
		Kind: kind, Fields: map[string]record.Value{}, Elements: map[string][]record.Value{}, Tasks: se.Config.Published().Tasks(kind, key),
	}
	definition, _ := se.Desk.Kinds().Kind(kind)
	err := ApplyTemplate(se, definition, &c, key)
	return c, err
}

// SetCreationFields parses JSON values by field name and stores them in a new record, replacing the values that it has.
func SetCreationFields(v *Services, c *desk.Creation, fields map[string]any) error {
	kind, _ := v.Desk.Kinds().Kind(c.Kind)
	if c.Elements == nil {
		c.Elements = map[string][]record.Value{}
	}
	for name, input := range fields {
		if err := SetCreationField(v, kind, c, name, input); err != nil {
			return err
		}
	}
	return nil
}

// StatusLabel returns the label of a record's workflow state.
func (se *Services) StatusLabel(state *record.State) string {
	return se.Label(state.Kind, trait.FieldStatus, state.Text(trait.FieldStatus))
}
