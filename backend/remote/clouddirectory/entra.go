package clouddirectory

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"golang.org/x/oauth2"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/people"
	"holdfast/backend/remote"
	"holdfast/backend/remote/graph"
)

// The application permissions of Microsoft Graph that the sync needs.
const (
	userPermission   = "User.Read.All"
	groupPermission  = "GroupMember.Read.All"
	devicePermission = "DeviceManagementManagedDevices.Read.All"
)

const (
	usersQuery = "/users/delta?$select=displayName,userPrincipalName,onPremisesSamAccountName,mail,proxyAddresses,businessPhones," +
		"mobilePhone,department,city,officeLocation,accountEnabled,userType,jobTitle,employeeId,companyName,manager"
	groupsQuery = "/groups/delta?$select=displayName,mail,members"
)

type entraUser struct {
	DisplayName, UserPrincipalName, OnPremisesSamAccountName, Mail text
	MobilePhone, Department, City, OfficeLocation, UserType        text
	JobTitle, EmployeeID, CompanyName                              text
	ProxyAddresses, BusinessPhones                                 []string
	AccountEnabled                                                 *bool
}

type entraGroup struct{ DisplayName, Mail text }

// Entra reads a tenant of Microsoft Entra ID.
type Entra struct {
	directory *record.State
	client    *graph.Client
	cache     *EntraCache
}

// OpenEntra prepares to read the tenant that a directory record names. It empties the cache if that is too old or of another tenant.
func OpenEntra(directory *record.State, secret string, cache *EntraCache, now time.Time) (*Entra, error) {
	trust, err := checkedTrust(directory, connection.FieldGraphURL)
	if err != nil {
		return nil, err
	}
	signIn, service := connection.MicrosoftURLs(directory)
	service = strings.TrimSuffix(service, "/v1.0")
	base, err := remote.ParseServiceURL(service)
	if err != nil {
		return nil, err
	}
	tenant, client := setting(directory, connection.FieldTenant), setting(directory, connection.FieldClient)
	if source := [3]string{service, tenant, client}; cache.source != source || now.Sub(cache.since) >= cacheLifetime {
		*cache = EntraCache{source: source, since: now}
	}
	fetchToken := func(ctx context.Context) (*oauth2.Token, error) {
		return remote.GraphTokenSource(signIn, service, tenant, client, secret)(trust.Context(ctx))
	}
	return &Entra{directory, graph.NewClient(base, trust.KeepAliveClient(), fetchToken), cache}, nil
}

// Close closes the open connections.
func (e *Entra) Close() error {
	e.client.CloseIdleConnections()
	return nil
}

// Read returns the accounts, and the members of the named groups. It never returns a partial result.
func (e *Entra) Read(ctx context.Context, groups []string) (people.Listing, error) {
	return readListing(ctx, e, e.directory, groups)
}

func (e *Entra) accounts(ctx context.Context) ([]account, error) {
	if err := e.cache.users.refresh(ctx, e.client, usersQuery); err != nil {
		return nil, microsoftFault(err, userPermission)
	}
	accounts, hasStatus := entraAccounts(e.cache.users.objects)
	if len(accounts) > 0 && !hasStatus { // a basic profile does not say who is disabled
		e.cache.users.link = ""
		return nil, fault.New(fault.Forbidden, op, permissionMissing(userPermission))
	}
	return accounts, nil
}

// entraAccounts converts the users that are not deleted. hasStatus reports whether any of them says if it is enabled.
func entraAccounts(users map[string]*object[entraUser]) (accounts []account, hasStatus bool) {
	users = maps.Clone(users)
	maps.DeleteFunc(users, func(_ string, user *object[entraUser]) bool {
		return user.isDeleted || user.properties.UserPrincipalName == ""
	})
	holders := map[string]int{}
	for _, user := range users {
		holders[strings.ToLower(string(user.properties.OnPremisesSamAccountName))]++
	}
	for id, user := range users {
		a := user.properties.account(id)
		// Inventory agents report this name. It is unique only within one domain of Active Directory.
		if login := string(user.properties.OnPremisesSamAccountName); login != "" && holders[strings.ToLower(login)] == 1 {
			a.Texts[identity.FieldLogin] = login
		}
		for manager := range user.related {
			if users[manager] != nil {
				a.Superior = manager
			}
		}
		accounts, hasStatus = append(accounts, a), hasStatus || user.properties.AccountEnabled != nil
	}
	return accounts, hasStatus
}

// account converts a user, except for the manager.
func (u *entraUser) account(id string) account {
	address, login := string(u.Mail), string(u.UserPrincipalName)
	if strings.Contains(login, "#EXT#") {
		login = cmp.Or(address, login)
	} else if !strings.Contains(strings.ToLower(login), ".onmicrosoft.") {
		address = cmp.Or(address, login) // mail is empty if the mailbox is not in Exchange
	}
	entry := people.Entry{
		ID: id, Disabled: u.AccountEnabled != nil && !*u.AccountEnabled, Office: string(u.OfficeLocation),
		Texts: map[string]string{
			identity.FieldTitle: string(u.DisplayName), identity.FieldLogin: login, identity.FieldEmail: address,
			identity.FieldDepartment: string(u.Department), identity.FieldSite: string(u.City),
			identity.FieldPhone:       cmp.Or(cmp.Or(u.BusinessPhones...), string(u.MobilePhone)),
			identity.FieldMobilePhone: string(u.MobilePhone),
			identity.FieldJobTitle:    string(u.JobTitle), identity.FieldEmployeeNumber: string(u.EmployeeID),
			identity.FieldCompany: string(u.CompanyName),
		},
	}
	for _, proxy := range u.ProxyAddresses {
		if alias, isEmail := strings.CutPrefix(strings.ToLower(proxy), "smtp:"); isEmail {
			entry.OtherEmails = append(entry.OtherEmails, alias)
		}
	}
	return account{Entry: entry, isGuest: strings.EqualFold(string(u.UserType), "Guest")}
}

func (e *Entra) groups(ctx context.Context) (map[string]group, error) {
	if err := e.cache.groups.refresh(ctx, e.client, groupsQuery); err != nil {
		return nil, microsoftFault(err, groupPermission)
	}
	groups := map[string]group{}
	for id, g := range e.cache.groups.objects {
		if !g.isDeleted {
			groups[id] = group{string(g.properties.DisplayName), []string{string(g.properties.Mail)}}
		}
	}
	return groups, nil
}

func (e *Entra) members(_ context.Context, group string) ([]string, error) {
	return slices.Collect(maps.Keys(e.cache.groups.objects[group].related)), nil
}
