package exchange

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/vocabulary"
)

// ambiguityMessage returns the error text for a cell that matches several records.
func (t *Table) ambiguityMessage(column, cell, kind string, count int) i18n.Text {
	label := kind
	if definition, known := t.kinds.Kind(kind); known {
		label = definition.Label
	}
	return i18n.T(
		"exchange.ambiguousName",
		"The value “{{.value}}” in the column {{.column}} matches {{.matches}} records of the type “{{.kind}}”. Use a unique login, email address or code.",
		"column", column, "value", cell, "matches", count, "kind", i18n.Term(label),
	)
}

// resolveName returns the id of the record that a cell names, which may be an archived person or another row of the table, or the zero id
// for a cell that means nobody. It queues a new record if none exists, and an update if the table adds details to an existing person.
// problem is set if the name is ambiguous, or if it is unknown and its kind is not created from a name alone.
func (t *Table) resolveName(item *Item, field record.Definition, cell string) (id record.ID, problem i18n.Text, err error) {
	ref := parsePerson(cell)
	if ref == (personRef{}) {
		return record.ID{}, i18n.Text{}, nil
	}
	if field.Target != identity.Person {
		ref = personRef{name: cell}
	}
	target, known := t.kinds.Kind(field.Target)
	if known && nameFields[field.Target] == nil {
		if err := t.options.Directory.IndexKind(target); err != nil {
			return record.ID{}, i18n.Text{}, err
		}
	}
	found := t.options.Directory.Match(field.Target, cell)
	if len(found) == 0 && field.Target == identity.Person {
		found = t.options.Directory.Person(ref.name, ref.address, t.people.logins[ref])
	}
	if len(found) == 0 && field.Target == identity.Person && t.rowIDs[normaliseName(cell)] == (record.ID{}) {
		if archived := t.options.Directory.archived.Person(ref.name, ref.address, t.people.logins[ref]); len(archived) == 1 {
			t.reportMatch(item, field.Target, cell, archived[0])
			return archived[0].ID, i18n.Text{}, nil // lists still name people who have left
		}
	}
	switch len(found) {
	case 0:
		if row := t.rowIDs[normaliseName(cell)]; field.Target == t.kind.Name && row != (record.ID{}) {
			return row, i18n.Text{}, nil
		}
		if known && !isKnownByName(target) {
			return id, i18n.T(
				"exchange.unknownReference",
				"The value “{{.value}}” in the column {{.column}} matches no record of the type “{{.kind}}”. Import those records first, or use the record's number.",
				"column", t.headingOf(field.Name), "value", cell, "kind", i18n.Term(target.Label),
			), nil
		}
		id, err = t.queueNewRecord(item, field.Target, ref, cell)
		return id, i18n.Text{}, err
	case 1:
		t.reportMatch(item, field.Target, cell, found[0])
		return found[0].ID, i18n.Text{}, t.updatePerson(found[0], ref, item.Line)
	}
	return id, t.ambiguityMessage(t.headingOf(field.Name), cell, field.Target, len(found)), nil
}

// updatePerson queues at most one update for an existing person with what the table adds: the full name of a person whose title is only the
// login, and an address if the person never had one and the table does not list several for that name.
func (t *Table) updatePerson(known DirectoryEntry, ref personRef, line int) error {
	full := t.people.complete(ref)
	var updates []record.Mutation
	if full.address != "" && known.Address == "" && len(t.people.addresses[normaliseName(ref.name)]) < 2 {
		updates = append(updates, record.Mutation{
			Op: record.OpSet, Record: known.ID, Field: identity.FieldEmail, Value: record.Text(full.address),
		})
	}
	isLogin := known.Login != "" && normaliseName(known.Title) == normaliseName(known.Login)
	if isLogin && strings.Contains(full.name, " ") {
		updates = append(updates, record.Mutation{
			Op: record.OpSet, Record: known.ID, Field: identity.FieldTitle, Value: record.Text(full.name),
		})
	}
	if len(updates) == 0 || t.completed[known.ID] {
		return nil
	}
	t.completed[known.ID] = true
	existing, err := t.views.View(known.ID)
	if err != nil || existing == nil || existing.Kind != identity.Person {
		return err
	}
	updates = slices.DeleteFunc(updates, func(m record.Mutation) bool {
		return m.Field != identity.FieldTitle && !fillsUnsetField(existing, &m)
	})
	for i := range updates {
		updates[i].Seen = existing.SeenIn(updates[i].Field)
	}
	if len(updates) > 0 {
		t.queue = append(
			t.queue,
			Item{
				Line: line, Kind: identity.Person, Space: existing.Space, Record: known.ID, Title: known.Title, Referenced: true,
				Mutations: updates,
			},
		)
	}
	return nil
}

// reportMatch notes in the item which record a name was resolved to, once for each name.
func (t *Table) reportMatch(item *Item, kind, cell string, known DirectoryEntry) {
	a := nameKey{kind, normaliseName(cell)}
	if t.matched[a] {
		return
	}
	t.matched[a] = true
	item.Matches = append(item.Matches, Match{Line: item.Line, Kind: kind, Name: cell, DirectoryEntry: known})
}

// queueNewRecord queues a record for a name that does not exist yet, and returns its id. For a person it also sets the login, and reports
// on item if the name in cell was matched to a different one.
func (t *Table) queueNewRecord(item *Item, kind string, person personRef, cell string) (record.ID, error) {
	if kind != identity.Person {
		return t.ensureRecord(kind, t.firstSpelling(kind, person.name), item.Line)
	}
	login := t.people.logins[person]
	person = t.people.complete(person)
	identity := person.name
	if len(t.people.addresses[normaliseName(person.name)]) > 1 && person.address != "" {
		identity += " <" + person.address + ">"
	}
	id, err := t.ensureRecordWithKey(kind, identity, person.name, person.address, item.Line)
	if written := parsePerson(cell).name; written != "" && normaliseName(written) != normaliseName(person.name) {
		t.reportMatch(item, kind, cell, DirectoryEntry{ID: id, Title: person.name})
	}
	t.setLogin(id, login)
	return id, err
}

// peopleIndex holds the names, addresses and accounts that appear together anywhere in a table, so that a person named once with an
// address and once without is the same person.
type peopleIndex struct {
	addresses map[string][]string // by name
	names     map[string]string   // by address
	spellings map[string]string   // the spelling with the most accents, by unaccented name
	accounts  map[string]string   // names by account in the source tool
	logins    map[personRef]string
}

// newPeopleIndex returns an empty index of the names, email addresses and accounts that belong together in an imported table.
func newPeopleIndex() peopleIndex {
	return peopleIndex{addresses: map[string][]string{}, names: map[string]string{}, spellings: map[string]string{},
		accounts: map[string]string{},
		logins:   map[personRef]string{}}
}

// add records that a name and an address belong together. It does nothing if either is missing.
func (i *peopleIndex) add(person personRef) {
	if person.name == "" || person.address == "" {
		return
	}
	name := normaliseName(person.name)
	if !slices.Contains(i.addresses[name], person.address) {
		i.addresses[name] = append(i.addresses[name], person.address)
	}
	if i.names[person.address] == "" {
		i.names[person.address] = person.name
	}
}

// addSpelling remembers the spelling of a name if it has more accents than those seen so far.
func (i *peopleIndex) addSpelling(name string) {
	plain := normaliseName(stripAccents(name))
	if known, seen := i.spellings[plain]; !seen || countAccents(name) > countAccents(known) {
		i.spellings[plain] = name
	}
}

// countAccents counts the valid non-ASCII characters of a name.
func countAccents(name string) (count int) {
	for _, r := range name {
		if r >= utf8.RuneSelf && r != utf8.RuneError {
			count++
		}
	}
	return count
}

// bestSpelling returns the name with the accents that it has elsewhere in the table, unless that spelling belongs to someone with
// another address.
func (i *peopleIndex) bestSpelling(person personRef) string {
	known := i.spellings[normaliseName(stripAccents(person.name))]
	own, otherAddresses := i.addresses[normaliseName(person.name)], i.addresses[normaliseName(known)]
	if known == "" || len(own) > 0 && len(otherAddresses) > 0 && !slices.Equal(own, otherAddresses) {
		return person.name
	}
	return known
}

// complete returns the person with the name, accents and address filled in from the rest of the table.
func (i *peopleIndex) complete(person personRef) personRef {
	if person.name == "" {
		person.name = i.names[person.address]
	}
	if person.name == "" {
		person.name = person.address
	}
	own := i.addresses[normaliseName(person.name)]
	if person.name = i.bestSpelling(person); person.address == "" && len(own) == 1 {
		person.address = own[0]
	}
	if addresses := i.addresses[normaliseName(person.name)]; person.address == "" && len(addresses) == 1 {
		person.address = addresses[0]
	}
	return person
}

// accountsIn maps the account ids in an imported row to people's names by pairing columns, as in Jira's exports: "Reporter Id" pairs with
// "Reporter", and the second "Watchers Id" with the second "Watchers".
func (t *Table) accountsIn(cells []string) map[string]string {
	accounts := map[string]string{}
	for i, heading := range t.Headings {
		of, isAccount := strings.CutSuffix(vocabulary.Normalise(heading), " id")
		account := strings.TrimSpace(cells[i])
		if !isAccount || account == "" {
			continue
		}
		nth := countHeadings(t.Headings[:i], heading)
		for j, name := range t.Headings {
			if vocabulary.Normalise(name) == of && countHeadings(t.Headings[:j], of) == nth && strings.TrimSpace(cells[j]) != "" {
				accounts[account] = strings.TrimSpace(cells[j])
			}
		}
	}
	return accounts
}

// jiraAccountID matches the account ids that Jira writes where it has no name.
var jiraAccountID = regexp.MustCompile(`^(\w+:[\w-]+|[0-9a-f]{24})$`)

// reportMissingName notes on a queued new person that the table has only an account id instead of a name.
func (t *Table) reportMissingName(id record.ID, name string) {
	for i := range t.queue {
		if item := &t.queue[i]; item.Record == id && item.IsNew && jiraAccountID.MatchString(name) {
			item.MissingFields = append(item.MissingFields, accountWithoutNamePrefix+name)
		}
	}
}

// countHeadings returns how many headings equal wanted after normalisation.
func countHeadings(headings []string, wanted string) int {
	n := 0
	for _, heading := range headings {
		if vocabulary.Normalise(heading) == vocabulary.Normalise(wanted) {
			n++
		}
	}
	return n
}

// nameOfAccount returns the name for an account from this row, else from other rows, else the account itself.
func (t *Table) nameOfAccount(cells []string, account string) string {
	return cmp.Or(t.accountsIn(cells)[account], t.people.accounts[account], account)
}
