package clouddirectory

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/oauth2"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/directory"
	"holdfast/backend/itsm/people"
)

// Google reads the directory of a Google Workspace account. The Directory API has no delta queries, so it reads complete lists.
type Google struct {
	directory *record.State
	client    *googleClient
}

// OpenGoogle prepares to read the account of the administrator whom a directory record names, with a service account's JSON key.
func OpenGoogle(conn *record.State, keyFile string) (*Google, error) {
	trust, err := checkedTrust(conn, connection.FieldAdminAPIURL)
	if err != nil {
		return nil, err
	}
	signIn, err := ParseGoogleKey(keyFile)
	if err != nil {
		return nil, err
	}
	signIn.Subject = setting(conn, directory.FieldAdministrator)
	signIn.TokenURL = connection.ServiceURL(conn, connection.FieldSignInURL, "https://oauth2.googleapis.com") + "/token"
	return &Google{conn, &googleClient{
		base: connection.ServiceURL(conn, connection.FieldAdminAPIURL, "https://admin.googleapis.com"),
		http: trust.KeepAliveClient(), trust: trust, signIn: signIn, tokens: map[string]*oauth2.Token{},
	}}, nil
}

// Close closes the open connections.
func (g *Google) Close() error {
	g.client.http.CloseIdleConnections()
	return nil
}

// Read returns the accounts, and the members of the named groups. It never returns a partial result.
func (g *Google) Read(ctx context.Context, groups []string) (people.Listing, error) {
	return readListing(ctx, g, g.directory, groups)
}

type googleUser struct {
	ID, PrimaryEmail, OrgUnitPath                          string
	Name                                                   struct{ FullName string }
	Suspended, Archived, IsGuestUser                       bool
	GuestAccountInfo                                       struct{ PrimaryGuestEmail string }
	Aliases, NonEditableAliases                            []string
	Phones, Organizations, Relations, Locations, Addresses []googleDetail
	ExternalIDs                                            []googleDetail
}

// googleDetail is an item of one of a user's lists. Each list uses only some of the properties.
type googleDetail struct {
	Type, Value, Name, Title, Department, BuildingID, Locality string
	Primary                                                    bool
}

// preferred returns the primary item among those of the types, or else the first item of the earliest type. Other types, such as a home
// phone number, are never returned.
func preferred(details []googleDetail, types ...string) (first googleDetail) {
	for _, wanted := range types {
		for _, detail := range details {
			if detail.Type == wanted && detail.Primary {
				return detail
			} else if detail.Type == wanted {
				first = cmp.Or(first, detail)
			}
		}
	}
	return first
}

func (g *Google) accounts(ctx context.Context) ([]account, error) {
	users, err := listAll[googleUser](ctx, g.client, googleList{
		userScope, "/users?customer=my_customer&maxResults=500", "users",
		"id,primaryEmail,orgUnitPath,name,suspended,archived,isGuestUser,guestAccountInfo,aliases,nonEditableAliases,phones," +
			"organizations,relations,locations,addresses,externalIds",
	})
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(users, func(user googleUser) bool { return user.ID == "" }) {
		return nil, googleFault(errMissingID, userScope)
	}
	accounts := googleAccounts(users, setting(g.directory, directory.FieldOrgUnit))
	if len(accounts) > 0 && !slices.ContainsFunc(accounts, func(a account) bool { return !a.isOutsideUnit }) {
		return nil, fault.New(fault.NotFound, op, orgUnitEmpty)
	}
	return accounts, nil
}

// googleAccounts converts users, and marks those who are neither in an organisational unit nor below it. A user who is renamed during the
// listing may appear twice, and counts once.
func googleAccounts(users []googleUser, unit string) (accounts []account) {
	byID, idByAddress := map[string]googleUser{}, map[string]string{}
	for _, user := range users {
		byID[user.ID] = user
		for _, address := range slices.Concat(user.Aliases, user.NonEditableAliases, []string{user.PrimaryEmail}) {
			idByAddress[strings.ToLower(address)] = user.ID
		}
	}
	delete(idByAddress, "")
	asPrefix := func(path string) string { return strings.TrimLeft(strings.ToLower(strings.Trim(path, "/"))+"/", "/") }
	for _, user := range byID {
		entry := user.entry()
		entry.Superior = idByAddress[strings.ToLower(strings.TrimSpace(preferred(user.Relations, "manager").Value))]
		accounts = append(accounts, account{entry, user.IsGuestUser, !strings.HasPrefix(asPrefix(user.OrgUnitPath), asPrefix(unit))})
	}
	return accounts
}

// entry converts a user, except for the manager.
func (u *googleUser) entry() people.Entry {
	address := cmp.Or(u.GuestAccountInfo.PrimaryGuestEmail, u.PrimaryEmail)
	isTestAlias := func(alias string) bool { return strings.HasSuffix(alias, ".test-google-a.com") }
	employer := preferred(u.Organizations, "work", "", "domain_only", "school", "unknown", "custom")
	return people.Entry{
		ID: u.ID, Disabled: u.Suspended || u.Archived, Office: preferred(u.Locations, "desk", "default", "").BuildingID,
		OtherEmails: slices.DeleteFunc(slices.Concat(u.Aliases, u.NonEditableAliases), isTestAlias),
		Texts: map[string]string{
			identity.FieldTitle: u.Name.FullName, identity.FieldLogin: address, identity.FieldEmail: address,
			identity.FieldPhone:      preferred(u.Phones, "work", "work_mobile", "mobile").Value,
			identity.FieldDepartment: employer.Department, identity.FieldJobTitle: employer.Title, identity.FieldCompany: employer.Name,
			identity.FieldEmployeeNumber: preferred(u.ExternalIDs, "organization").Value,
			identity.FieldMobilePhone:    preferred(u.Phones, "work_mobile", "mobile").Value,
			identity.FieldSite:           preferred(u.Addresses, "work").Locality,
		},
	}
}

func (g *Google) groups(ctx context.Context) (map[string]group, error) {
	type googleGroup struct {
		ID, Name, Email string
		Aliases         []string
	}
	listed, err := listAll[googleGroup](ctx, g.client, googleList{
		groupScope, "/groups?customer=my_customer&maxResults=200", "groups", "id,name,email,aliases",
	})
	groups := map[string]group{}
	for _, one := range listed {
		groups[one.ID] = group{one.Name, append(one.Aliases, one.Email)}
	}
	return groups, err
}

func (g *Google) members(ctx context.Context, group string) (ids []string, err error) {
	members, err := listAll[struct{ ID, Type string }](ctx, g.client, googleList{
		groupScope, "/groups/" + url.PathEscape(group) + "/members?maxResults=200", "members", "id,type",
	})
	for _, member := range members {
		if member.Type == "CUSTOMER" {
			member.ID = everybody
		}
		ids = append(ids, member.ID)
	}
	return ids, err
}
