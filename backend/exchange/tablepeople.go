package exchange

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/vocabulary"
)

func (t *Table) ambiguous(column, cell, kind string, count int) string {
	return fmt.Sprintf(
		"The column %s says %q, which %d records of kind %s are called. Write a login, an e-mail address or a code that only one has.",
		column,
		cell,
		count,
		kind,
	)
}

// reference gives the record that a cell stands for: the one that is here by that name, or a new one. The zero id is nobody.
func (t *Table) reference(item *Item, field record.Definition, cell string) (id record.ID, problem string, err error) {
	called := callingOf(cell)
	if called == (calling{}) {
		return record.ID{}, "", nil
	}
	if field.Target != identity.Person {
		called = calling{name: cell}
	}
	target, known := t.kinds.Kind(field.Target)
	if known && aliases[field.Target] == nil {
		if err := t.around.Here.Learn(target); err != nil {
			return record.ID{}, "", err
		}
	}
	found := t.around.Here.Match(field.Target, cell)
	if len(found) == 0 && field.Target == identity.Person {
		found = t.around.Here.Person(called.name, called.address, t.acquainted.logins[called])
	}
	if len(found) == 0 && field.Target == identity.Person && t.own[plainName(cell)] == (record.ID{}) {
		if left := t.around.Here.left.Person(called.name, called.address, t.acquainted.logins[called]); len(left) == 1 {
			t.tell(item, field.Target, cell, left[0])
			return left[0].ID, "", nil // lists go on naming people after they have left
		}
	}
	switch len(found) {
	case 0:
		if row := t.own[plainName(cell)]; field.Target == t.kind.Name && row != (record.ID{}) {
			return row, "", nil
		}
		if known && !isKnownByName(target) {
			return id, fmt.Sprintf(
				"The column %s says %q, which is no %s here. Import those first, or write its number.",
				t.columnOf(field.Name),
				cell,
				strings.ToLower(target.Label),
			), nil
		}
		id, err = t.newcomer(item, field.Target, called, cell)
		return id, "", err
	case 1:
		t.tell(item, field.Target, cell, found[0])
		return found[0].ID, "", t.acquaint(found[0], called, item.Line)
	}
	return id, t.ambiguous(t.columnOf(field.Name), cell, field.Target, len(found)), nil
}

// acquaint queues what somebody who is here lacked and the table tells, once: the address, and the name of whom a list called by the login alone.
func (t *Table) acquaint(known Known, called calling, line int) error {
	told := t.acquainted.complete(called)
	var learned []record.Mutation
	if told.address != "" && known.Address == "" && len(t.acquainted.addresses[plainName(called.name)]) < 2 {
		learned = append(learned, record.Mutation{Op: record.OpSet, Record: known.ID, Field: identity.FieldEmail, Value: record.Text(told.address)})
	}
	isLogin := known.Login != "" && plainName(known.Title) == plainName(known.Login)
	if isLogin && strings.Contains(told.name, " ") {
		learned = append(learned, record.Mutation{Op: record.OpSet, Record: known.ID, Field: identity.FieldTitle, Value: record.Text(told.name)})
	}
	if len(learned) == 0 || t.completed[known.ID] {
		return nil
	}
	t.completed[known.ID] = true
	here, err := t.views.View(known.ID)
	if err != nil || here == nil || here.Kind != identity.Person {
		return err
	}
	learned = slices.DeleteFunc(learned, func(m record.Mutation) bool { return m.Field != identity.FieldTitle && !completes(here, &m) })
	for i := range learned {
		learned[i].Seen = here.SeenIn(learned[i].Field)
	}
	if len(learned) > 0 {
		t.queue = append(
			t.queue,
			Item{Line: line, Kind: identity.Person, Space: here.Space, Record: known.ID, Title: known.Title, Along: true, Mutations: learned},
		)
	}
	return nil
}

// tell notes once what a name was taken for.
func (t *Table) tell(item *Item, kind, cell string, known Known) {
	a := alias{kind, plainName(cell)}
	if t.matched[a] {
		return
	}
	t.matched[a] = true
	item.Matches = append(item.Matches, Match{Line: item.Line, Kind: kind, Name: cell, Known: known})
}

// newcomer queues a record for somebody or something that is not here.
func (t *Table) newcomer(item *Item, kind string, who calling, cell string) (record.ID, error) {
	if kind != identity.Person {
		return t.named(kind, t.spelled(kind, who.name), item.Line)
	}
	login := t.acquainted.logins[who]
	who = t.acquainted.complete(who)
	identity := who.name
	if len(t.acquainted.addresses[plainName(who.name)]) > 1 && who.address != "" {
		identity += " <" + who.address + ">"
	}
	id, err := t.namedWith(kind, identity, who.name, who.address, item.Line)
	if written := callingOf(cell).name; written != "" && plainName(written) != plainName(who.name) {
		t.tell(item, kind, cell, Known{ID: id, Title: who.name})
	}
	t.giveLogin(id, login)
	return id, err
}

// acquaintances are the names and addresses that a table gives together somewhere: who is named once with an address and then without is one person.
type acquaintances struct {
	addresses map[string][]string // by name
	names     map[string]string   // by address
	spellings map[string]string   // with the most accents, by name without them
	accounts  map[string]string   // names by what the other tool calls them
	logins    map[calling]string
}

func newAcquaintances() acquaintances {
	return acquaintances{addresses: map[string][]string{}, names: map[string]string{}, spellings: map[string]string{}, accounts: map[string]string{},
		logins: map[calling]string{}}
}

func (a *acquaintances) meet(who calling) {
	if who.name == "" || who.address == "" {
		return
	}
	name := plainName(who.name)
	if !slices.Contains(a.addresses[name], who.address) {
		a.addresses[name] = append(a.addresses[name], who.address)
	}
	if a.names[who.address] == "" {
		a.names[who.address] = who.name
	}
}

// spell takes note of how a name is written.
func (a *acquaintances) spell(name string) {
	plain := plainName(unaccented(name))
	if known, seen := a.spellings[plain]; !seen || accents(name) > accents(known) {
		a.spellings[plain] = name
	}
}

func accents(name string) (count int) {
	for _, r := range name {
		if r >= utf8.RuneSelf && r != utf8.RuneError {
			count++
		}
	}
	return count
}

// spelled gives a name with the accents that the table has for it elsewhere, unless that is somebody with another address.
func (a *acquaintances) spelled(who calling) string {
	known := a.spellings[plainName(unaccented(who.name))]
	own, theirs := a.addresses[plainName(who.name)], a.addresses[plainName(known)]
	if known == "" || len(own) > 0 && len(theirs) > 0 && !slices.Equal(own, theirs) {
		return who.name
	}
	return known
}

func (a *acquaintances) complete(who calling) calling {
	if who.name == "" {
		who.name = a.names[who.address]
	}
	if who.name == "" {
		who.name = who.address
	}
	own := a.addresses[plainName(who.name)]
	if who.name = a.spelled(who); who.address == "" && len(own) == 1 {
		who.address = own[0]
	}
	if addresses := a.addresses[plainName(who.name)]; who.address == "" && len(addresses) == 1 {
		who.address = addresses[0]
	}
	return who
}

// accountsIn gives the accounts of a row with their names: "Reporter Id" stands beside "Reporter", the second "Watchers Id" beside the second "Watchers".
func (t *Table) accountsIn(cells []string) map[string]string {
	accounts := map[string]string{}
	for i, heading := range t.Headings {
		of, isAccount := strings.CutSuffix(vocabulary.Plain(heading), " id")
		account := strings.TrimSpace(cells[i])
		if !isAccount || account == "" {
			continue
		}
		nth := countOf(t.Headings[:i], heading)
		for j, name := range t.Headings {
			if vocabulary.Plain(name) == of && countOf(t.Headings[:j], of) == nth && strings.TrimSpace(cells[j]) != "" {
				accounts[account] = strings.TrimSpace(cells[j])
			}
		}
	}
	return accounts
}

// account is what Jira calls people where it gives no name.
var account = regexp.MustCompile(`^(\w+:[\w-]+|[0-9a-f]{24})$`)

// tellNameless has a new person say that the table knows no more than an account.
func (t *Table) tellNameless(id record.ID, name string) {
	for i := range t.queue {
		if item := &t.queue[i]; item.Record == id && item.Fresh && account.MatchString(name) {
			item.Lacks = append(item.Lacks, "a name, as the table tells no more than the account "+name)
		}
	}
}

func countOf(headings []string, wanted string) int {
	n := 0
	for _, heading := range headings {
		if vocabulary.Plain(heading) == vocabulary.Plain(wanted) {
			n++
		}
	}
	return n
}

// accountIn gives the name of an account: as the row says, then as the others do, else the account itself.
func (t *Table) accountIn(cells []string, account string) string {
	return cmp.Or(t.accountsIn(cells)[account], t.acquainted.accounts[account], account)
}
