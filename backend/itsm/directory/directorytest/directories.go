// Package directorytest connects a test site to directory servers on loopback.
package directorytest

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/remote/graph/graphtest"
	"holdfast/backend/remote/remotetest"
)

// ConnectTenant starts a tenant with the accounts user1 to user3, and connects a new site to it as a dry run.
func ConnectTenant(t *testing.T, options ...apptest.Option) (tenant *graphtest.Server, p *apptest.App, id string) {
	apptest.Parallel(t)
	tenant = graphtest.Start(t)
	tenant.Configure(func(s *graphtest.Settings) { s.Permissions = []string{graphtest.UserRead, graphtest.GroupRead} })
	for _, n := range []string{"1", "2", "3"} {
		tenant.Put(graphtest.Users, n, EntraAccount("User "+n, "user"+n))
	}
	tenant.Put(graphtest.Users, "1", graphtest.Object{"manager": []string{"3"}, "department": "Sales"})
	p = apptest.New(t, append(options, apptest.Frozen())...)
	return tenant, p, connectiontest.Connect(t, p, "entra_directory", apptest.Fields{
		"tenant": graphtest.Tenant, "client_id": graphtest.ClientID, "sign_in_url": tenant.URL, "graph_url": tenant.URL,
	})
}

func EntraAccount(name, login string) graphtest.Object {
	return graphtest.Object{"displayName": name, "userPrincipalName": login + "@x.example", "accountEnabled": true}
}

func ConnectDirectory(t *testing.T, p *apptest.App, people int) string {
	return connectiontest.Connect(t, p, "directory", apptest.Fields{
		"url": "ldap://" + remotetest.StartLDAP(t, people).Address, "account": remotetest.Reader, "search_base": remotetest.Base,
	})
}
