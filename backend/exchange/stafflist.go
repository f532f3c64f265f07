package exchange

import (
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// shareStaff makes the people and teams of a list of people organisation-wide, like those that are created by hand or by a directory, so
// that every site can select and alert them. Records that exist stay where they are.
func (t *Table) shareStaff(item *Item) error {
	if t.defaultKind.Name != identity.Person || item.Space != "" || item.Kind != identity.Person && item.Kind != identity.Team {
		return nil
	}
	existing, err := t.views.View(item.Record)
	if existing == nil || existing.Space == record.Organisation {
		item.Space = record.Organisation
	}
	return err
}
