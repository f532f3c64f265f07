package people

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/core/collation"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// matching maps directory accounts to people. Where a match would be a guess, it reports a conflict instead.
type matching struct {
	people    map[string]*record.State // by entry id
	skipped   map[string]bool          // entry ids that are neither linked nor created
	contested map[record.ID]bool       // people whom a skipped account may be; they do not become leavers
	claims    map[string][]*Entry      // the enabled accounts that claim each address, login or person
	logins    map[string]*record.State // all people by login, in lower case
	conflicts NameSample
	// unidentified holds the agents who have neither an address nor a login, by name.
	unidentified map[string]*record.State
	mayLink      func(Entry, *record.State) bool
}

// candidates are the people who have an account's address and its login. Either may be nil.
type candidates struct{ byAddress, byLogin *record.State }

// all returns the distinct people who have the account's email address or login: none, one or two.
func (c candidates) all() []*record.State {
	return slices.Compact(slices.DeleteFunc([]*record.State{c.byAddress, c.byLogin}, func(p *record.State) bool { return p == nil }))
}

// addressClaim returns the key under which accounts with the same email address are found, ignoring case.
func addressClaim(e *Entry) string { return "address " + strings.ToLower(e.Texts[identity.FieldEmail]) }

// loginClaim returns the key under which accounts with the same login are found, ignoring case.
func loginClaim(e *Entry) string { return "login " + strings.ToLower(e.Texts[identity.FieldLogin]) }

// match pairs directory accounts with people: by the stored account id or, for people who are not linked to a directory yet, by email
// address and then login. Ambiguous accounts are skipped and reported as conflicts.
func match(directory record.ID, entries []Entry, persons []*record.State, mayLink func(Entry, *record.State) bool) *matching {
	m := &matching{
		people: map[string]*record.State{}, skipped: map[string]bool{}, contested: map[record.ID]bool{}, claims: map[string][]*Entry{},
		unidentified: map[string]*record.State{}, mayLink: mayLink,
	}
	book, logins := identity.NewAddressBook(persons), map[string]*record.State{}
	linked := map[string]*record.State{}     // not the address book, which also files people under their single sign-on ids
	foreign := map[record.ID]*record.State{} // the people of other directories
	for _, person := range persons {
		if owner := DirectoryOf(person); owner != directory && owner != (record.ID{}) {
			foreign[person.ID] = person
		}
		if id := person.Text(identity.FieldDirectoryID); linked[id] == nil || !identity.IsActive(linked[id]) {
			linked[id] = person
		}
		logins[strings.ToLower(person.Text(identity.FieldLogin))] = person
		if isUnidentifiedAgent(person) {
			m.unidentified[collation.Fold(person.Text(identity.FieldTitle))] = person
		}
	}
	delete(logins, "")
	m.logins = logins
	disabled := map[string]bool{}
	for i := range entries {
		disabled[DirectoryID(directory, entries[i].ID)] = entries[i].Disabled
	}
	// Somebody who has left may have passed their address on to a new account. The leaver of another directory is more likely to
	// have a second account that is not disabled yet, which must not bring them back as a new person.
	current := func(person *record.State) *record.State {
		if person != nil && isLinked(person) && foreign[person.ID] == nil &&
			(!identity.IsActive(person) || disabled[person.Text(identity.FieldDirectoryID)]) {
			return nil
		}
		return person
	}
	found := make([]candidates, len(entries))
	for i := range entries {
		entry := &entries[i]
		found[i] = candidates{
			current(book.ByAddress(entry.Texts[identity.FieldEmail])), current(logins[strings.ToLower(entry.Texts[identity.FieldLogin])]),
		}
		if person := linked[DirectoryID(directory, entry.ID)]; person != nil {
			m.people[entry.ID], found[i] = person, candidates{person, person}
		} else if moved := foreign[newPersonID(directory, entry.ID)]; moved != nil {
			found[i] = candidates{moved, moved} // creating the person again would take them back from their present directory
		}
		if !entry.Disabled {
			for _, key := range claimKeys(entry, found[i]) {
				m.claims[key] = append(m.claims[key], entry)
			}
		}
	}
	reported := map[string]bool{}
	for i := range entries {
		if conflict := m.link(&entries[i], found[i]); conflict != "" && !reported[conflict] {
			reported[conflict] = true
			m.conflicts.Add(conflict)
		}
	}
	return m
}

// isLinked reports whether a person is already linked to an account in any directory.
func isLinked(person *record.State) bool { return person.Text(identity.FieldDirectoryID) != "" }

// isUnidentifiedAgent reports whether an active person has roles but nothing that an account could match, like the founder of a new site.
func isUnidentifiedAgent(person *record.State) bool {
	return person.Text(identity.FieldEmail) == "" && person.Text(identity.FieldLogin) == "" && !isLinked(person) &&
		identity.IsActive(person) && len(person.Texts(identity.FieldRoles)) > 0
}

// claimKeys returns a key for an account's email address, for its login and for each person that it could match. Accounts that share a
// key compete for one person.
func claimKeys(entry *Entry, found candidates) (keys []string) {
	if entry.Texts[identity.FieldEmail] != "" {
		keys = append(keys, addressClaim(entry))
	}
	if entry.Texts[identity.FieldLogin] != "" {
		keys = append(keys, loginClaim(entry))
	}
	for _, person := range found.all() {
		keys = append(keys, person.ID.String())
	}
	return keys
}

// competingAccounts returns all enabled accounts that share the first of an account's claims (address, login or person) that is not
// unique. Without a shared claim, it returns only the account itself.
func (m *matching) competingAccounts(entry *Entry, found candidates) []*Entry {
	for _, key := range claimKeys(entry, found) {
		if len(m.claims[key]) > 1 {
			return m.claims[key]
		}
	}
	return []*Entry{entry}
}

// link pairs a directory account with the not yet linked person who has its email address, or else its login, in m.people, and describes
// any conflict, or returns "". An ambiguous account goes into m.skipped and its possible matches into m.contested; an existing pair stays.
// A disabled account never causes a conflict, and is paired only with a person whom no enabled account could match.
func (m *matching) link(entry *Entry, found candidates) (conflict string) {
	person, all := cmp.Or(found.byAddress, found.byLogin), found.all()
	if entry.Disabled { // an old account may still carry the address of a new one, which then comes first
		if m.people[entry.ID] == nil && person != nil && !isLinked(person) && len(m.claims[person.ID.String()]) == 0 {
			m.people[entry.ID] = person
		}
		return ""
	}
	competitors := m.competingAccounts(entry, found)
	shared := len(competitors) > 1
	if namesake := m.unidentified[collation.Fold(entry.Texts[identity.FieldTitle])]; person == nil && namesake != nil {
		all = []*record.State{namesake} // a name is too little to link them, and a new person would probably be a duplicate
	}
	free := len(all) == 0 || len(all) == 1 && person != nil && !isLinked(person) && (m.mayLink == nil || m.mayLink(*entry, person))
	// Address and login together leave no doubt, as for somebody whose administrator account has the same address.
	certain := free && person != nil && found.byAddress == found.byLogin && len(m.claims[loginClaim(entry)]) == 1
	switch {
	case m.people[entry.ID] != nil || certain:
		m.people[entry.ID] = person
		if !shared {
			return ""
		}
	case free && !shared:
		if person != nil {
			m.people[entry.ID] = person
		}
		return ""
	default:
		m.skipped[entry.ID] = true
		for _, candidate := range all {
			m.contested[candidate.ID] = true
		}
	}
	return describeConflict(competitors, all)
}

// describeConflict lists up to five conflicting directory accounts in the form "Eva Kern (ekern, eva@example.org)", joined by "↔". If
// there is only one account, it also lists the people with whom it conflicts.
func describeConflict(accounts []*Entry, people []*record.State) string {
	const namedAccountsMax = 5
	label := func(name string, details ...string) string {
		if details = slices.DeleteFunc(slices.Compact(details), func(s string) bool { return s == "" }); len(details) == 0 {
			return name
		}
		return name + " (" + strings.Join(details, ", ") + ")"
	}
	var names []string
	for _, account := range accounts[:min(len(accounts), namedAccountsMax)] {
		names = append(
			names, label(account.Texts[identity.FieldTitle], account.Texts[identity.FieldLogin], account.Texts[identity.FieldEmail]),
		)
	}
	if len(accounts) == 1 {
		for _, person := range people {
			names = append(
				names,
				"Holdfast: "+label(person.Text(identity.FieldTitle), person.Text(identity.FieldLogin), person.Text(identity.FieldEmail)),
			)
		}
	}
	return strings.Join(names, " ↔ ")
}

// withoutShared returns an account without any address or login that another account also has, so that shared values never overwrite a
// person's own. It also leaves out a login that another person still has, such as a leaver, because the leader would park the whole edit.
func (m *matching) withoutShared(entry Entry) Entry {
	texts := maps.Clone(entry.Texts)
	for field, key := range map[string]string{identity.FieldEmail: addressClaim(&entry), identity.FieldLogin: loginClaim(&entry)} {
		if len(m.claims[key]) > 1 {
			delete(texts, field)
		}
	}
	if holder := m.logins[strings.ToLower(texts[identity.FieldLogin])]; holder != nil && holder != m.people[entry.ID] {
		delete(texts, identity.FieldLogin)
	}
	entry.Texts = texts
	return entry
}
