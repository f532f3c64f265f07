package exchange

import (
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// warnOfWeakMatch warns if nothing but its name leads a row to an existing record from which it differs, or if a new person may be an
// existing one. existing is nil for a new record.
func (t *Table) warnOfWeakMatch(item *Item, cells []string, existing *record.State) {
	column := max(0, slices.Index(t.targets, t.kind.Title))
	if existing == nil && t.resemblesPerson(item.Title, cells) {
		t.warn(WarnNamesake, column, item.Title)
	} else if existing != nil && !t.isIdentified(cells, existing) && t.hasOtherValues(item, cells, existing) {
		t.warn(WarnNameOnly, column, item.Title)
	}
}

// resolveName is Table.resolveName for a row. Of several namesakes it takes the one whom the row's record already has in the field, or as
// the author of its comments, so that a row stays valid when a namesake is added.
func (b *rowBuilder) resolveName(field record.Definition, cell string) (id record.ID, problem i18n.Text, err error) {
	t := b.table
	if id, problem, err = t.resolveName(b.item, field, cell); problem.IsZero() || err != nil || b.update == nil {
		return id, problem, err
	}
	existing := b.update.existing
	held := append(existing.Refs(field.Name), existing.Ref(field.Name))
	if slices.Contains(commentFields, field.Name) {
		for _, item := range slices.Concat(existing.Fields[trait.FieldNotes].Items, existing.Fields[trait.FieldReplies].Items) {
			held = append(held, item.Author)
		}
	}
	found := t.directory.Match(field.Target, cell)
	if field.Target == identity.Person {
		found = t.matchPeople(t.people.reference(t.parseName(field.Target, cell), cell).mention, t.matching)
	}
	found = slices.DeleteFunc(slices.Clone(found), func(e DirectoryEntry) bool { return !slices.Contains(held, e.ID) })
	if len(found) != 1 {
		return id, problem, nil
	}
	return found[0].ID, i18n.Text{}, nil
}

// resemblesPerson reports whether a row has an existing person's name in another order, or a part of their name together with their
// employee number or a phone number that is only theirs.
func (t *Table) resemblesPerson(name string, cells []string) bool {
	if t.kind.Name != identity.Person || t.directory == nil {
		return false
	}
	who := t.personOfRow(cells)
	sharesName := func(key nameKey) bool {
		found := t.directory.byName[key]
		return len(found) == 1 && slices.ContainsFunc(strings.Fields(name), func(part string) bool {
			return slices.Contains(strings.Fields(found[0].Title), part)
		})
	}
	return sharesName(uniqueKey(identity.Person, identity.FieldPhone, t.cellOf(cells, identity.FieldPhone))) ||
		sharesName(employeeKey(who.employeeNumber)) || len(t.matchSwappedName(t.directory, who)) > 0
}

// isIdentified reports whether a row has a value that only its record can have. For a team or a supplier, that is the name.
func (t *Table) isIdentified(cells []string, existing *record.State) bool {
	switch {
	case t.kind.Name == identity.Person:
		who := t.personOfRow(cells)
		return len(t.directory.matchIdentifiers(who)) > 0 ||
			who.hasEmployeeNumberOf(DirectoryEntry{employeeNumber: existing.Text(identity.FieldEmployeeNumber)})
	case isKnownByName(t.kind), isHoldfastNumber(t.kind, t.sourceNumber(cells)), t.comparesRows():
		return true
	case t.identityKey(cells) == "":
		return t.sourceNumber(cells) != "" || existing.ID == t.deriveID("row:"+t.defaultKind.Name, t.contentKey(cells))
	}
	return slices.ContainsFunc(t.identifying, func(field record.Definition) bool {
		return t.identifierIn(field, cells) != "" && !t.isPlaceholder(field, existing.Text(field.Name))
	})
}

// hasOtherValues reports whether a row has another value for a field that its record has filled, whichever of the two stays.
func (t *Table) hasOtherValues(item *Item, cells []string, existing *record.State) bool {
	return slices.ContainsFunc(item.Differences, func(d Difference) bool { return len(d.Here) > 0 }) ||
		t.kind.Name == identity.Person && slices.ContainsFunc(t.targets, func(name string) bool {
			field, _ := t.kind.Field(name)
			cell, stored := t.cellOf(cells, name), existing.Shown(name)
			if cell == "" || len(stored) == 0 || name == t.kind.Title || name == identity.FieldSite || t.isPlaceholder(field, cell) {
				return false
			}
			if field.Type == record.TypeRef {
				return !slices.ContainsFunc(t.directory.Match(field.Target, cell), func(e DirectoryEntry) bool {
					return e.ID == stored.AsRef()
				})
			}
			return field.Type == record.TypeText && differ(cell, stored.AsText())
		})
}
