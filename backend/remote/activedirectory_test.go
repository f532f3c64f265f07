package remote

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-ldap/ldap/v3"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/testtier"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/directory"
	"holdfast/backend/itsm/people"
	"holdfast/backend/remote/remotetest"
)

func TestActiveDirectory(t *testing.T) {
	testtier.Slow(t)
	remotetest.WithSamba(t, func() {
		admin := sambaDomain{T: t}.reader(map[string]string{connection.FieldUser: remotetest.DomainAdmin}).conn
		sambaDomain{t, admin}.addUser("Reader", "reader")
		t.Run("account states", func(t *testing.T) { sambaDomain{t, admin}.checkAccountStates() })
		t.Run("managers and renames", func(t *testing.T) { sambaDomain{t, admin}.checkRenames() })
		t.Run("groups", func(t *testing.T) { sambaDomain{t, admin}.checkGroups() })
		t.Run("TLS and referrals", func(t *testing.T) { sambaDomain{t, admin}.checkConnections() })
		t.Run("paging", func(t *testing.T) { sambaDomain{t, admin}.checkPaging() })
	})
}

// sambaDomain changes the domain as its administrator, and reads it as an ordinary user.
type sambaDomain struct {
	*testing.T
	admin *ldap.Conn
}

func (d sambaDomain) must(err error) {
	d.Helper()
	if err != nil {
		d.Fatal(err)
	}
}

func (d sambaDomain) open(changes map[string]string) (*Directory, error) {
	certificate, _ := remotetest.Certificate()
	texts := map[string]string{
		connection.FieldURL: "ldaps://127.0.0.1", connection.FieldCertificate: certificate,
		connection.FieldUser: `NORTHLAKE\reader`, directory.FieldBase: remotetest.Domain,
	}
	maps.Copy(texts, changes)
	settings := &record.State{Fields: map[string]record.Field{}}
	for field, text := range texts {
		settings.Fields[field] = record.Field{Values: []record.Held{{Value: record.Text(text)}}}
	}
	return OpenDirectory(d.Context(), settings, remotetest.DomainPassword)
}

func (d sambaDomain) reader(changes map[string]string) *Directory {
	d.Helper()
	directory, err := d.open(changes)
	d.must(err)
	return directory
}

func (d sambaDomain) peopleByLogin() map[string]people.Entry {
	entries, err := d.reader(nil).People(time.Now())
	d.must(err)
	byLogin := map[string]people.Entry{}
	for _, entry := range entries {
		byLogin[entry.Texts[identity.FieldLogin]] = entry
	}
	return byLogin
}

// add creates an entry from pairs of an attribute and its value, and returns its DN.
func (d sambaDomain) add(class, name string, pairs ...string) string {
	d.Helper()
	request := ldap.NewAddRequest("CN="+ldap.EscapeDN(name)+",CN=Users,"+remotetest.Domain, nil)
	for pair := range slices.Chunk(append(pairs, "objectClass", class), 2) {
		request.Attribute(pair[0], pair[1:])
	}
	d.must(d.admin.Add(request))
	return request.DN
}

func (d sambaDomain) addUser(name, login string) string {
	d.Helper()
	quotedUTF16 := strings.Join(strings.Split(`"`+remotetest.DomainPassword+`"`, ""), "\x00") + "\x00"
	return d.add("user", name, "sAMAccountName", login, "userPrincipalName", login+"@northlake.example",
		"mail", login+"@mail.example", "unicodePwd", quotedUTF16, "userAccountControl", "512")
}

func (d sambaDomain) set(dn, attribute string, values ...string) {
	d.Helper()
	request := ldap.NewModifyRequest(dn, nil)
	request.Replace(attribute, values)
	d.must(d.admin.Modify(request))
}

func (d sambaDomain) expectAdvice(err error, want i18n.Text) {
	d.Helper()
	if err == nil || fault.MessageOf(err).ID() != want.ID() {
		d.Errorf("got %v, want %s", err, want.ID())
	}
}

func (d sambaDomain) expectWrongPassword(login, password string) {
	d.Helper()
	if entry, err := d.reader(nil).SignIn(login, password, time.Now()); entry != nil || err != nil {
		d.Errorf("%s with the password %q: %v, %v", login, password, entry, err)
	}
}

func (d sambaDomain) checkAccountStates() {
	d.set(d.addUser("Disabled", "disabled"), "userAccountControl", "514")
	d.set(d.addUser("Expired", "expired"), "accountExpires", "132223104000000000")
	d.set(d.addUser("Starter", "starter"), "pwdLastSet", "0")
	d.addUser("Locked", "locked")
	d.addUser("Dana", "dns-dana")
	d.set(remotetest.Domain, "lockoutThreshold", "3")
	for range 3 {
		d.expectWrongPassword("locked", "mistyped")
	}
	d.expectWrongPassword("reader", "")
	listed := d.peopleByLogin()
	for login, want := range map[string]struct {
		isLeaver bool
		signIn   error
		advice   i18n.Text
	}{
		"disabled": {true, nil, bindAccountBlocked}, "expired": {true, nil, bindAccountBlocked},
		"locked": {false, nil, bindAccountBlocked}, "starter": {false, ErrPasswordExpired, bindPasswordExpired},
	} {
		if entry := listed[login]; entry.ID == "" || entry.Disabled != want.isLeaver {
			d.Errorf("%s is listed as %+v", login, entry)
		}
		if entry, err := d.reader(nil).SignIn(login, remotetest.DomainPassword, time.Now()); entry != nil || !errors.Is(err, want.signIn) {
			d.Errorf("%s signs in: %v, %v", login, entry, err)
		}
		d.expectWrongPassword(login, "mistyped")
		_, err := d.open(map[string]string{connection.FieldUser: login + "@northlake.example"})
		d.expectAdvice(err, want.advice)
	}
	if listed["dns-dana"].ID == "" {
		d.Error("a person is left out because of their login")
	}
	if listed["DC1$"].ID != "" || listed["dns-dc1"].ID != "" || !listed["krbtgt"].Disabled {
		d.Errorf("a computer or system account counts as a person: %v", listed)
	}
}

func (d sambaDomain) checkRenames() {
	manager := d.addUser("Müller, Eva (IT)", "eva")
	d.set(d.addUser("Tom", "tom"), "manager", manager)
	id := d.peopleByLogin()["eva"].ID
	d.set(manager, "sAMAccountName", "özen")
	d.must(d.admin.ModifyDN(ldap.NewModifyDNRequest(manager, `CN=Özen\, Eva`, true, remotetest.Domain)))
	listed := d.peopleByLogin()
	if eva := listed["özen"]; eva.ID != id || eva.Texts[identity.FieldTitle] != "Özen, Eva" || listed["tom"].Superior != id {
		d.Errorf("%s became %+v, the manager of %+v", id, eva, listed["tom"])
	}
	for _, login := range []string{"ÖZEN", "eva@northlake.example", "eva@mail.example"} {
		if entry, err := d.reader(nil).SignIn(login, remotetest.DomainPassword, time.Now()); entry == nil || entry.ID != id {
			d.Errorf("%s signs in: %v, %v", login, entry, err)
		}
	}
}

func (d sambaDomain) checkGroups() {
	ida := d.addUser("Ida", "ida")
	inner := d.add("group", "Support, Zürich", "member", d.addUser("Roth, Jörg", "joerg"))
	outer, primary := d.add("group", "Agents"), d.add("group", "Contractors", "member", ida)
	d.set(outer, "member", inner, primary)
	found, err := d.reader(nil).searchBelow(primary, groupFilter, []string{"primaryGroupToken"})
	d.must(err)
	d.set(ida, "primaryGroupID", found[0].GetAttributeValue("primaryGroupToken"))
	listed := d.peopleByLogin()
	for group, want := range map[string]string{
		inner: "joerg", "contractors": "ida", "Agents": "ida joerg", "Domain Users": "ida joerg reader",
	} {
		members, _, err := d.reader(nil).GroupMembers([]string{group})
		isOutside := func(login string) bool { return !slices.Contains(members[group], listed[login].ID) }
		if got := strings.Join(slices.DeleteFunc([]string{"ida", "joerg", "reader", "Guest"}, isOutside), " "); got != want {
			d.Errorf("%s has %q, want %q (%v)", group, got, want, err)
		}
	}
}

func (d sambaDomain) checkConnections() {
	_, err := d.open(map[string]string{connection.FieldURL: "ldap://127.0.0.1", connection.FieldCertificate: ""})
	d.expectAdvice(err, bindNeedsTLS)
	_, err = d.reader(map[string]string{directory.FieldBase: "DC=elsewhere,DC=example"}).People(time.Now())
	d.expectAdvice(err, baseElsewhere)
	found, err := d.admin.Search(&ldap.SearchRequest{BaseDN: remotetest.Domain, Scope: ldap.ScopeWholeSubtree, Filter: defaultFilter})
	d.must(err)
	for _, address := range []string{"ldap://127.0.0.1", "ldaps://127.0.0.1:3269"} { // STARTTLS, and the global catalog
		entries, err := d.reader(map[string]string{connection.FieldURL: address}).People(time.Now())
		if len(entries) != len(found.Entries) || len(found.Referrals) == 0 {
			d.Errorf("%s: %d of %d people beside the referrals %v: %v", address, len(entries), len(found.Entries), found.Referrals, err)
		}
	}
}

// checkPaging uses contacts, which Samba creates much faster than users.
func (d sambaDomain) checkPaging() {
	var all []string
	for i := range pageSize + 10 {
		all = append(all, d.add("contact", fmt.Sprint("Contact ", i)))
	}
	d.set(d.add("group", "Contacts"), "member", all...)
	directory := d.reader(map[string]string{directory.FieldFilter: "objectClass=contact"})
	entries, err := directory.People(time.Now())
	d.must(err)
	members, _, err := directory.GroupMembers([]string{"Contacts"})
	if len(entries) != len(all) || len(members["Contacts"]) != len(all) {
		d.Errorf("%d people and %d members, want %d: %v", len(entries), len(members["Contacts"]), len(all), err)
	}
}

func TestAPrimaryGroupBelongsToTheAccountsDomain(t *testing.T) {
	entry := func(dn, sid string) *ldap.Entry {
		return ldap.NewEntry(dn, map[string][]string{"objectSid": {sid}, "primaryGroupID": {"513"}})
	}
	graph := newGroupGraph(
		[]*ldap.Entry{entry("cn=eva", "north\x50\x04\x00\x00"), entry("cn=tom", "south\x50\x04\x00\x00"), entry("cn=damaged", "x")},
		[]*ldap.Entry{entry("cn=users", "north\x01\x02\x00\x00")},
	)
	if got := graph.peopleIn("cn=users"); !slices.Equal(got, []string{"cn=eva"}) {
		t.Errorf("got %v", got)
	}
}
