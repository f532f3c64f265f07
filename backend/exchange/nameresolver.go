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
	"holdfast/backend/itsm/asset"
)

// ambiguityMessage returns the error text for a cell that matches several records.
func (t *Table) ambiguityMessage(column, cell, kind string, count int) i18n.Text {
	return ambiguousName(t.kinds, column, cell, kind, count)
}

func ambiguousName(kinds record.Catalogue, column, cell, kind string, count int) i18n.Text {
	label := kind
	if definition, known := kinds.Kind(kind); known {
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
	target, known := t.kinds.Kind(field.Target)
	if known && nameFields[field.Target] == nil {
		if err := t.options.Directory.IndexKind(target); err != nil {
			return record.ID{}, i18n.Text{}, err
		}
	}
	ref := t.parseName(field.Target, cell)
	if ref == (personRef{}) {
		return record.ID{}, i18n.Text{}, nil
	}
	if field.Target == identity.Person {
		return t.resolvePersonCell(item, field, t.people.reference(ref, cell))
	}
	found := t.options.Directory.Match(field.Target, cell)
	switch len(found) {
	case 0:
		if row := t.rowIDs[normaliseName(cell)]; field.Target == t.kind.Name && row != (record.ID{}) {
			return row, i18n.Text{}, nil
		}
		if field.Target == asset.Asset && !field.Required && t.isFreeForm(t.kind) { // People also write "Laptop" or "Employees" there.
			t.warn(WarnUnresolved, slices.Index(t.targets, field.Name), cell)
			return id, i18n.Text{}, nil
		}
		if known && !isKnownByName(target) {
			return id, i18n.T(
				"exchange.unknownReference",
				"The value “{{.value}}” in the column {{.column}} matches no record of the type “{{.kind}}”. Import those records first, or use the record's number.",
				"column", t.headingOf(field.Name), "value", cell, "kind", i18n.Term(target.Label),
			), nil
		}
		entry, err := t.ensureNamed(item, field.Target, cell)
		return entry.ID, i18n.Text{}, err
	case 1:
		if found[0].takesNoMemberships && t.kind.Name == identity.Team {
			return found[0].duplicate, i18n.Text{}, nil // the leader passes it on if the person who merged may do so
		}
		t.reportMatch(item, field.Target, cell, found[0])
		return found[0].ID, i18n.Text{}, nil
	}
	return id, t.ambiguityMessage(t.headingOf(field.Name), cell, field.Target, len(found)), nil
}

// plainLogin matches a cell that cites a login, and so must not become the name of a person.
var plainLogin = regexp.MustCompile(`^[a-z][a-z\d._-]*$`)

// resolvePersonCell is resolveName for a person. Another row of the table takes precedence over somebody who is archived.
func (t *Table) resolvePersonCell(item *Item, field record.Definition, ref personReference) (id record.ID, problem i18n.Text, err error) {
	if t.kind.Name == identity.Person {
		login := ref.written[strings.LastIndexByte(ref.written, '\\')+1:] // without a Windows domain
		if row, isListed := t.rowIDs[normaliseName(login)]; isListed && len(t.matchPeople(ref.mention, ownRowMatching)) == 0 {
			if row == (record.ID{}) { // Several rows have the name, and a further person of that name would be nobody.
				t.warn(WarnUnresolved, slices.Index(t.targets, field.Name), ref.written)
			}
			return row, problem, nil
		}
		if t.headingOf(identity.FieldLogin) != "" && t.snipe == nil && plainLogin.MatchString(login) &&
			len(t.matchPeople(ref.mention, t.matching)) == 0 {
			t.warn(WarnUnresolved, slices.Index(t.targets, field.Name), ref.written)
			return id, problem, nil
		}
	}
	ref.isInTeam = t.kind.Name == identity.Team
	t.identify(&ref, field.Name)
	id, ambiguous, err := t.ensurePerson(item, ref)
	t.warnOfNewNamesake(ref, id, field.Name)
	t.warnOfSpeltName(ref, id, field.Name)
	if ambiguous > 0 {
		problem = t.ambiguityMessage(t.headingOf(field.Name), ref.written, identity.Person, ambiguous)
	}
	return id, problem, err
}

// peopleIndex holds the names, addresses and accounts that appear together anywhere in a table, so that a person named once with an
// address and once without is the same person.
type peopleIndex struct {
	addresses map[string][]string // by name
	names     map[string]string   // by address
	spellings map[string][]string // one for each different name, by unaccented name
	accounts  map[string]string   // names by account in the source tool
	logins    map[personRef]string

	bracketedLogins      int               // the cells in which cutLogin finds one
	namesByBracketedWord map[string]string // "" if several people have the word
}

// newPeopleIndex returns an empty index of the names, email addresses and accounts that belong together in an imported table.
func newPeopleIndex() peopleIndex {
	return peopleIndex{addresses: map[string][]string{}, names: map[string]string{}, spellings: map[string][]string{},
		accounts: map[string]string{},
		logins:   map[personRef]string{}, namesByBracketedWord: map[string]string{}}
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

// addSpelling remembers a spelling if it is a different name, or has more accents than those seen so far.
func (i *peopleIndex) addSpelling(name string) {
	i.noteBracketedWord(name)
	plain := unaccentedName(name)
	known := i.spellings[plain]
	if at := slices.IndexFunc(known, func(other string) bool { return !differInTones(name, other) }); at < 0 {
		i.spellings[plain] = append(known, name)
	} else if countAccents(name) > countAccents(known[at]) {
		known[at] = name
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
// another address, or several names fit.
func (i *peopleIndex) bestSpelling(person personRef) string {
	known := ""
	for _, spelling := range i.spellings[unaccentedName(person.name)] {
		if differInTones(person.name, spelling) {
			continue
		}
		if known != "" || spelling == person.name {
			return person.name
		}
		known = spelling
	}
	own, otherAddresses := i.addresses[normaliseName(person.name)], i.addresses[normaliseName(known)]
	if known == "" || len(own) > 0 && len(otherAddresses) > 0 && !slices.Equal(own, otherAddresses) {
		return person.name
	}
	return known
}

// complete returns the person with the name, accents and address filled in from the rest of the table.
func (i *peopleIndex) complete(person personRef) personRef {
	person.name = cmp.Or(person.name, i.names[person.address], person.address)
	own := i.addresses[normaliseName(person.name)]
	if person.name = i.bestSpelling(person); person.address == "" && len(own) == 1 {
		person.address = own[0]
	}
	if addresses := i.addresses[normaliseName(person.name)]; person.address == "" && len(addresses) == 1 {
		person.address = addresses[0]
	}
	return person
}

// reference returns what the whole file says about the person in a cell. If it has several addresses for the name, they tell new people
// apart, and an existing namesake gets none of them.
func (i *peopleIndex) reference(person personRef, cell string) personReference {
	full := i.complete(person)
	login := cmp.Or(i.logins[person], i.logins[full])
	ref := personReference{
		mention: mention{name: person.name, address: person.address, login: login, written: cell}, label: cell, key: full.name,
		full: mention{name: full.name, address: full.address, login: login}, adds: mention{name: full.name, address: full.address},
	}
	if name, login := cutLogin(full.name, i.isBracketedLogin); login != "" && ref.login == "" {
		ref.name, ref.login, ref.full.name, ref.full.login, ref.adds.name = name, login, name, login, name
	}
	if full.address != "" && len(i.addresses[normaliseName(full.name)]) > 1 {
		ref.key, ref.adds.address = full.cellText(), ""
	}
	return ref
}

// accountsIn maps the account ids in an imported row to people's names by pairing columns, as in Jira's exports: "Reporter Id" pairs with
// "Reporter", and the second "Watchers Id" with the second "Watchers".
func (t *Table) accountsIn(cells []string) map[string]string {
	accounts := map[string]string{}
	for _, pair := range t.accountColumns {
		if account, name := strings.TrimSpace(cells[pair.account]), strings.TrimSpace(cells[pair.name]); account != "" && name != "" {
			accounts[account] = name
		}
	}
	return accounts
}

// accountColumn pairs a column such as "Assignee Id" with the one that holds the names.
type accountColumn struct{ account, name int }

func (t *Table) findAccountColumns() (pairs []accountColumn) {
	byHeading := map[string][]int{}
	for i, heading := range t.Headings {
		byHeading[t.normalised(heading)] = append(byHeading[t.normalised(heading)], i)
	}
	for i, heading := range t.Headings {
		of, isAccount := strings.CutSuffix(t.normalised(heading), " id")
		if !isAccount && t.Tool == vocabulary.Jira && i > 0 && strings.HasPrefix(t.normalised(heading), "id ") { // "ID del informador"
			of = t.normalised(t.Headings[max(byHeading[t.normalised(heading)][0]-1, 0)])
			isAccount = strings.HasSuffix(t.normalised(heading), " "+of)
		}
		if nth := slices.Index(byHeading[t.normalised(heading)], i); isAccount && nth < len(byHeading[of]) {
			pairs = append(pairs, accountColumn{i, byHeading[of][nth]})
		}
	}
	return pairs
}

// jiraAccountID matches the account ids that Jira writes where it has no name.
var jiraAccountID = regexp.MustCompile(`^(\w+(:[\w-]+)+|[0-9a-f]{24})$`)

// reportMissingName notes on a queued new person that the table has only an account id instead of a name.
func (t *Table) reportMissingName(id record.ID, name string) {
	for i := range t.queue {
		if item := &t.queue[i]; item.Record == id && item.IsNew && jiraAccountID.MatchString(name) {
			item.MissingFields = append(item.MissingFields, accountWithoutNamePrefix+name)
		}
	}
}

// nameOfAccount returns the name for an account from this row, else from other rows, else the account itself.
func (t *Table) nameOfAccount(cells []string, account string) string {
	return cmp.Or(t.accountsIn(cells)[account], t.people.accounts[account], account)
}
