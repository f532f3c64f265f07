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

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/people"
)

// Directory is an LDAP server, signed in to with the directory's own account.
type Directory struct {
	conn         *ldap.Conn
	base, filter string
}

const (
	usualFilter = "(|(objectClass=inetOrgPerson)(&(objectCategory=person)(objectClass=user)))"
	pageEntries = 500
)

// attributes gives where Active Directory and OpenLDAP keep each field; the first that is filled counts.
var attributes = map[string][]string{
	identity.FieldTitle:      {"displayName", "cn"},
	identity.FieldLogin:      {"sAMAccountName", "uid"},
	identity.FieldEmail:      {"mail"},
	identity.FieldPhone:      {"telephoneNumber", "mobile"},
	identity.FieldDepartment: {"department", "ou"},
	identity.FieldSite:       {"l", "physicalDeliveryOfficeName"},
}

// OpenDirectory connects. The connection ends with ctx, or by Close.
func OpenDirectory(ctx context.Context, directory *record.State, password string) (*Directory, error) {
	trust, err := Trusting(directory.Text(connection.FieldCertificate))
	if err != nil {
		return nil, err
	}
	l, err := trust.dial(ctx, directory.Text(connection.FieldURL), "389", "636", "636")
	if err != nil {
		return nil, err
	}
	d := &Directory{ldap.NewConn(l, false), directory.Text(connection.FieldBase), cmp.Or(directory.Text(connection.FieldFilter), usualFilter)}
	if !strings.HasPrefix(d.filter, "(") {
		d.filter = "(" + d.filter + ")"
	}
	d.conn.SetTimeout(patience)
	d.conn.Start()
	if l.upgrade != nil && !l.local {
		err = l.within(patience, func() error { return d.conn.StartTLS(l.upgrade) })
	}
	if err == nil {
		err = d.conn.Bind(directory.Text(connection.FieldUser), password)
	}
	if ldap.IsErrorAnyOf(err, ldap.LDAPResultInvalidCredentials, ldap.LDAPResultInvalidDNSyntax) {
		err = refused(err)
	}
	if err != nil {
		d.Close()
		return nil, Explained(err)
	}
	return d, nil
}

// Close ends the connection.
func (d *Directory) Close() error { return d.conn.Close() }

func (d *Directory) search(filter string) ([]*ldap.Entry, error) {
	wanted := []string{"objectGUID", "entryUUID", "proxyAddresses", "manager"}
	wanted = append(wanted, accountStateAttributes...)
	for _, names := range attributes {
		wanted = append(wanted, names...)
	}
	found, err := d.conn.SearchWithPaging(&ldap.SearchRequest{BaseDN: d.base, Scope: ldap.ScopeWholeSubtree, Filter: filter, Attributes: wanted}, pageEntries)
	if err != nil {
		return nil, fault.Wrap(err, fault.Invalid, op, "The search fails. Check its base and filter, and how many entries the account may read.")
	}
	return found.Entries, nil
}

// People gives all of them as they are at now, or fails: a part would make leavers of the others.
func (d *Directory) People(now time.Time) (entries []people.Entry, err error) {
	found, err := d.search(d.filter)
	ids := map[string]string{}
	for _, one := range found {
		ids[strings.ToLower(one.DN)] = idOf(one)
	}
	for _, one := range found {
		entry := entryOf(one, now)
		entry.Superior = ids[strings.ToLower(one.GetEqualFoldAttributeValue("manager"))]
		entries = append(entries, entry)
	}
	return entries, err
}

// SignIn gives the entry of whoever has a login and a password; nil: nobody. Nothing else can be asked afterwards.
// An address that another enabled account has too is left out, because it does not tell who signed in.
func (d *Directory) SignIn(login, password string, now time.Time) (*people.Entry, error) {
	found, err := d.search(fmt.Sprintf("(&%s(|(uid=%[2]s)(sAMAccountName=%[2]s)(userPrincipalName=%[2]s)(mail=%[2]s)))", d.filter, ldap.EscapeFilter(login)))
	if err != nil || len(found) != 1 || password == "" { // servers say yes to an empty one
		return nil, err
	}
	entry := entryOf(found[0], now)
	if address := entry.Texts[identity.FieldEmail]; address != "" {
		holders, err := d.search(fmt.Sprintf("(&%s(mail=%s))", d.filter, ldap.EscapeFilter(address)))
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(holders, func(other *ldap.Entry) bool { return idOf(other) != entry.ID && !isInactive(other, now) }) {
			delete(entry.Texts, identity.FieldEmail)
		}
	}
	err = d.conn.Bind(found[0].DN, password)
	if entry.Off || ldap.IsErrorWithCode(err, ldap.LDAPResultInvalidCredentials) {
		return nil, nil
	}
	if err != nil {
		return nil, Explained(err)
	}
	return &entry, nil
}

func idOf(e *ldap.Entry) string {
	return cmp.Or(hex.EncodeToString(e.GetEqualFoldRawAttributeValue("objectGUID")), e.GetEqualFoldAttributeValue("entryUUID"), strings.ToLower(e.DN))
}

func entryOf(e *ldap.Entry, now time.Time) people.Entry {
	entry := people.Entry{ID: idOf(e), Texts: map[string]string{}, Off: isInactive(e, now)}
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
