package remote

import (
	"cmp"
	"context"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/go-ldap/ldap/v3"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/directory"
	"holdfast/backend/itsm/people"
)

// Directory is a connection to an LDAP server, bound with the directory's service account.
type Directory struct {
	conn         *ldap.Conn
	base, filter string
	groupBase    string
}

const (
	// Samba creates an enabled user for each domain controller's DNS server.
	sambaDNSFilter = "(&(sAMAccountName=dns-*)(servicePrincipalName=DNS/*))"
	defaultFilter  = "(|(objectClass=inetOrgPerson)(&(objectCategory=person)(objectClass=user)(!" + sambaDNSFilter + ")))"
	pageSize       = 500
)

// attributes maps each person field to its attributes in Active Directory and OpenLDAP. The first one with a value is used.
var attributes = map[string][]string{
	identity.FieldTitle:      {"displayName", "cn"},
	identity.FieldLogin:      {"sAMAccountName", "uid"},
	identity.FieldEmail:      {"mail"},
	identity.FieldPhone:      {"telephoneNumber", "mobile"},
	identity.FieldDepartment: {"department", "ou"},
	identity.FieldSite:       {"l", "physicalDeliveryOfficeName"},

	identity.FieldMobilePhone: {"mobile"},
}

// OpenDirectory connects to the LDAP server that a directory record names, and signs in with the record's user and the password. The
// connection ends when ctx does or Close is called.
func OpenDirectory(ctx context.Context, conn *record.State, password string) (*Directory, error) {
	trust, err := NewTrust(conn.Text(connection.FieldCertificate))
	if err != nil {
		return nil, err
	}
	l, err := trust.dial(ctx, conn.Text(connection.FieldURL), "389", "636", "636")
	if err != nil {
		return nil, err
	}
	d := &Directory{
		ldap.NewConn(l, false), conn.Text(directory.FieldBase), cmp.Or(conn.Text(directory.FieldFilter), defaultFilter),
		cmp.Or(conn.Text(directory.FieldGroupBase), conn.Text(directory.FieldBase)),
	}
	if !strings.HasPrefix(d.filter, "(") {
		d.filter = "(" + d.filter + ")"
	}
	d.conn.SetTimeout(stepTimeout)
	d.conn.Start()
	if l.startTLS != nil && !l.local {
		err = l.withTimeout(stepTimeout, func() error { return d.conn.StartTLS(l.startTLS) })
	}
	if err == nil {
		err = d.conn.Bind(conn.Text(connection.FieldUser), password)
	}
	if err != nil {
		d.Close()
		return nil, bindFault(err)
	}
	return d, nil
}

// Close ends the connection.
func (d *Directory) Close() error { return d.conn.Close() }

// search returns all entries below the base that match an LDAP filter, page by page, with the attributes that a person record needs.
func (d *Directory) search(filter string) ([]*ldap.Entry, error) {
	wanted := []string{"objectGUID", "entryUUID", "proxyAddresses", "manager"}
	wanted = append(wanted, accountStateAttributes...)
	for _, names := range attributes {
		wanted = append(wanted, names...)
	}
	return d.searchBelow(d.base, filter, wanted)
}

// searchBelow returns all entries below a base that match an LDAP filter, page by page, with the wanted attributes.
func (d *Directory) searchBelow(base, filter string, wanted []string) ([]*ldap.Entry, error) {
	found, err := d.conn.SearchWithPaging(
		&ldap.SearchRequest{BaseDN: base, Scope: ldap.ScopeWholeSubtree, Filter: filter, Attributes: wanted}, pageSize,
	)
	if err != nil {
		return nil, searchFault(err)
	}
	return found.Entries, nil
}

// People returns all people, with their account status as of now. It never returns a partial list, which would turn the missing people
// into leavers.
func (d *Directory) People(now time.Time) (entries []people.Entry, err error) {
	found, err := d.search(d.filter)
	ids := map[string]string{}
	for _, ldapEntry := range found {
		ids[strings.ToLower(ldapEntry.DN)] = entryID(ldapEntry)
	}
	for _, ldapEntry := range found {
		entry := toPersonEntry(ldapEntry, now)
		entry.Superior = ids[strings.ToLower(ldapEntry.GetEqualFoldAttributeValue("manager"))]
		entries = append(entries, entry)
	}
	return entries, err
}

// SignIn checks a login and password and returns the person's entry. It returns nil if they are wrong, the login matches several accounts,
// or the account is disabled or has expired. The connection cannot be used afterwards. An address that another enabled account shares is
// left out, because it does not identify who signed in. A correct password that must be changed gives ErrPasswordExpired.
func (d *Directory) SignIn(login, password string, now time.Time) (*people.Entry, error) {
	found, err := d.search(fmt.Sprintf(
		"(&%s(|(uid=%[2]s)(sAMAccountName=%[2]s)(userPrincipalName=%[2]s)(mail=%[2]s)))", d.filter, ldap.EscapeFilter(login),
	))
	if err != nil || len(found) != 1 || password == "" { // servers accept an empty password as an anonymous bind
		return nil, err
	}
	entry := toPersonEntry(found[0], now)
	if address := entry.Texts[identity.FieldEmail]; address != "" {
		holders, err := d.search(fmt.Sprintf("(&%s(mail=%s))", d.filter, ldap.EscapeFilter(address)))
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(holders, func(other *ldap.Entry) bool { return entryID(other) != entry.ID && !isInactive(other, now) }) {
			delete(entry.Texts, identity.FieldEmail)
		}
	}
	err = d.conn.Bind(found[0].DN, password)
	if !entry.Disabled && needsNewPassword(err) {
		return nil, ErrPasswordExpired
	}
	if entry.Disabled || ldap.IsErrorWithCode(err, ldap.LDAPResultInvalidCredentials) {
		return nil, nil
	}
	if err != nil {
		return nil, NetworkFault(err)
	}
	return &entry, nil
}

// entryID returns a stable id for an entry: its objectGUID, else its entryUUID, else its DN in lower case.
func entryID(e *ldap.Entry) string {
	return cmp.Or(
		hex.EncodeToString(e.GetEqualFoldRawAttributeValue("objectGUID")), e.GetEqualFoldAttributeValue("entryUUID"), strings.ToLower(e.DN),
	)
}

// toPersonEntry converts an LDAP entry to a person's fields, further e-mail addresses and account status at now. It leaves the manager
// unset.
func toPersonEntry(e *ldap.Entry, now time.Time) people.Entry {
	entry := people.Entry{ID: entryID(e), Texts: map[string]string{}, Disabled: isInactive(e, now)}
	for field, names := range attributes {
		for _, name := range names {
			entry.Texts[field] = cmp.Or(entry.Texts[field], strings.TrimSpace(strings.ToValidUTF8(e.GetEqualFoldAttributeValue(name), "")))
		}
	}
	for _, address := range slices.Concat(e.GetEqualFoldAttributeValues("mail"), e.GetEqualFoldAttributeValues("proxyAddresses")) {
		address = strings.TrimPrefix(strings.ToLower(address), "smtp:")
		if !strings.Contains(address, ":") && !strings.EqualFold(address, entry.Texts[identity.FieldEmail]) {
			entry.OtherEmails = append(entry.OtherEmails, address)
		}
	}
	return entry
}
