package service

import (
	"cmp"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
)

// PersonByAddress returns the id of the person with a mail address, or zero for an empty address. If there is no such person, it also
// returns the system edit that creates them without a role; action becomes that edit's system action name.
func PersonByAddress(d *desk.Desk, book identity.AddressBook, who mail.Address, action string) (record.ID, []record.Draft, error) {
	if person := book.ByAddress(who.Email); person != nil {
		return person.ID, nil, nil
	}
	if who.Email == "" {
		return record.ID{}, nil, nil
	}
	for id := identity.IDByAddress(who.Email); ; id = uuid.NewSHA1(id, nil) { // the first holder of the address may have changed theirs
		person, err := d.Store().View(id)
		if err != nil || person != nil && strings.EqualFold(person.Text(identity.FieldEmail), who.Email) {
			return id, nil, err
		}
		if person == nil {
			drafts, err := d.UpsertDrafts(desk.Creation{ID: id, Kind: identity.Person, Action: action, Fields: map[string]record.Value{
				identity.FieldTitle: record.Text(cmp.Or(who.Name, who.Email)), identity.FieldEmail: record.Text(who.Email),
				identity.FieldActive: record.Flag(true),
			}})
			return id, drafts, err
		}
	}
}
