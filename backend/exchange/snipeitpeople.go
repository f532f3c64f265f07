package exchange

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/snipeit"
	"holdfast/backend/exchange/vocabulary"
)

// personIn returns the person whom the columns of a field name together, or the zero value.
func (s *snipeImport) personIn(cells []string, field string) snipeit.Holder {
	parts := map[vocabulary.Part]string{}
	for i, target := range s.targets {
		if target == field && !vocabulary.IsNobody(cells[i]) {
			part := vocabulary.PartOf(s.Tool, s.file.Headings[i])
			parts[part] = cmp.Or(parts[part], cells[i])
		}
	}
	name, login := cmp.Or(parts[vocabulary.Whole], parts[vocabulary.Given]+" "+parts[vocabulary.Surname]), parts[vocabulary.Login]
	if labelled := snipeit.ParseHolder(name); labelled.Login != "" && s.file.Column("checked out to") >= 0 {
		name, login = labelled.Name, labelled.Login
	}
	person := parsePerson(name)
	return snipeit.Holder{Name: person.name, Login: login, Email: cmp.Or(parsePerson(parts[vocabulary.Address]).address, person.address)}
}

// findPeople returns the existing people who match, archived ones if there are no others. The login decides, because Snipe-IT lets users
// share an address.
func (s *snipeImport) findPeople(person snipeit.Holder) []DirectoryEntry {
	directories := []*Directory{s.options.Directory, s.options.Directory.archived}
	for _, directory := range directories {
		for _, entry := range directory.byName[nameKey{identity.Person, normaliseName(person.Login)}] {
			if IsSameName(entry.Login, person.Login) {
				return []DirectoryEntry{entry}
			}
		}
	}
	isOther := func(entry DirectoryEntry) bool {
		if given := s.logins[entry.ID]; given != "" {
			return person.Login != "" && !IsSameName(given, person.Login)
		}
		return person.Login != "" && entry.Login != "" && entry.ID.Version() == derivedIDVersion && !IsSameName(entry.Title, person.Name)
	}
	for _, directory := range directories {
		found := slices.DeleteFunc(slices.Clone(directory.Person(person.Name, person.Email, person.Login)), isOther)
		if at := slices.IndexFunc(found, func(e DirectoryEntry) bool { return IsSameName(e.Title, person.Name) }); at >= 0 {
			return slices.DeleteFunc(found, func(e DirectoryEntry) bool { return !IsSameName(e.Title, person.Name) })
		}
		if len(found) > 0 {
			return found
		}
	}
	return nil
}

// resolvePerson returns the id of a person in this file or in Holdfast, and queues one who is in neither. It returns the zero id if several
// match.
func (s *snipeImport) resolvePerson(item *Item, person snipeit.Holder) (record.ID, error) {
	if rows := s.entries[normaliseName(cmp.Or(person.Login, person.Name))]; s.kind.Name == identity.Person && len(rows) > 0 {
		if len(rows) > 1 {
			return record.ID{}, nil
		}
		return rows[0].id, nil
	}
	title := cmp.Or(person.Name, person.Login, person.Email)
	switch found := s.findPeople(person); len(found) {
	case 0:
		queued := len(s.queue)
		key := "snipe-it:" + normaliseName(cmp.Or(person.Login, person.Email, person.Name))
		id, err := s.ensureRecordWithKey(identity.Person, key, title, person.Email, item.Line)
		if len(s.queue) > queued {
			s.setLogin(id, person.Login)
		}
		return id, err
	case 1:
		if found[0].Login == "" && person.Login != "" {
			s.logins[found[0].ID] = person.Login
		}
		s.reportMatch(item, identity.Person, title, found[0])
		return found[0].ID, s.completePerson(found[0].ID, person, item.Line)
	}
	return record.ID{}, nil
}

// completePerson queues, once, the login, address and name of an existing person who lacks them.
func (s *snipeImport) completePerson(id record.ID, person snipeit.Holder, line int) error {
	if s.completed[id] || s.seen[id] {
		return nil
	}
	s.completed[id] = true
	existing, err := s.views.View(id)
	if err != nil || existing == nil || existing.Archived {
		return err
	}
	item := Item{
		Line: line, Kind: identity.Person, Space: existing.Space, Record: id, Title: existing.Text(identity.FieldTitle), Referenced: true,
	}
	b := &rowBuilder{table: s.Table, item: &item}
	b.setDefault(identity.FieldLogin, textOrNil(person.Login), existing)
	b.setDefault(identity.FieldEmail, textOrNil(person.Email), existing)
	if lacksName(existing) && strings.Contains(person.Name, " ") && person.Name != item.Title {
		b.add(existing.SetMutation(identity.FieldTitle, record.Text(person.Name)))
	}
	if len(item.Mutations) > 0 {
		s.queue = append(s.queue, item)
	}
	return nil
}
