package exchange

import (
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/itsm/contract/supplier"
)

// resolveBareContact resolves a supplier's contact who has nothing but a name, and reports whether the cell is one. Such a name identifies
// somebody only within their company. The id is zero for a cell that names nobody, which gets a warning.
func (b *rowBuilder) resolveBareContact(field record.Definition, column int, cell string) (id record.ID, isBare bool, err error) {
	t := b.table
	if t.kind.Name != supplier.Supplier || field.Name != supplier.FieldContacts {
		return id, false, nil
	}
	person := t.parseName(identity.Person, cell)
	if person.name == "" || person.address != "" {
		return id, false, nil
	}
	ref := t.people.reference(person, cell)
	if ref.login != "" || t.isAccountOf(cell) {
		return id, false, nil
	}
	key, found := unaccentedName(person.name)+"\x1d"+b.item.Record.String(), t.matchPeople(ref.mention, t.matching)
	if id, err = b.heldContact(found, key, ref.key); err != nil || id != (record.ID{}) {
		return id, true, err
	}
	if !shape.MayNameContact(person.name) {
		t.warn(WarnUnresolved, column, cell)
		return id, true, nil
	}
	if len(found) == 1 && !shape.IsPartialName(person.name) { // The site may have entered its contacts before its suppliers.
		if isTaken, err := t.isSuppliersContact(found[0].ID); err != nil || !isTaken {
			t.reportMatch(b.item, identity.Person, cell, found[0])
			return found[0].ID, true, err
		}
	}
	id, err = t.ensureRecordWithKey(identity.Person, key, person.name, "", b.item.Line)
	return id, true, err
}

// isAccountOf reports whether a cell is the login of an existing person.
func (t *Table) isAccountOf(cell string) bool {
	return slices.ContainsFunc(t.directory.Match(identity.Person, cell), func(e DirectoryEntry) bool { return IsSameName(e.Login, cell) })
}

// heldContact returns the contact of the row's existing supplier who is among the namesakes, or the zero id. One who has been renamed
// is found by the key of this release or an earlier one. Failing that, any namesake serves, because an import only reports the contacts
// that an existing supplier lacks, and must not create one again whom somebody has removed.
func (b *rowBuilder) heldContact(namesakes []DirectoryEntry, keys ...string) (record.ID, error) {
	if b.item.IsNew {
		return record.ID{}, nil
	}
	existing, err := b.table.views.View(b.item.Record)
	if err != nil || existing == nil {
		return record.ID{}, err
	}
	for _, id := range existing.Refs(supplier.FieldContacts) {
		if slices.ContainsFunc(namesakes, func(e DirectoryEntry) bool { return e.ID == id || e.duplicate == id }) ||
			slices.ContainsFunc(keys, func(key string) bool { return b.table.deriveID(identity.Person, key) == id }) {
			return id, nil
		}
	}
	if len(namesakes) > 0 {
		return namesakes[0].ID, nil
	}
	return record.ID{}, nil
}

// isSuppliersContact reports whether an existing supplier has a person among its contacts. It reads the suppliers on first use.
func (t *Table) isSuppliersContact(person record.ID) (bool, error) {
	if t.contacts == nil {
		t.contacts = map[record.ID]bool{}
		for key, entries := range t.directory.byName {
			if key.kind != supplier.Supplier {
				continue
			}
			for _, entry := range entries {
				state, err := t.views.View(entry.ID)
				if err != nil {
					return false, err
				}
				if state == nil {
					continue
				}
				for _, id := range state.Refs(supplier.FieldContacts) {
					t.contacts[id] = true
				}
			}
		}
	}
	return t.contacts[person], nil
}
