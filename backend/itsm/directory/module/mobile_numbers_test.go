package module_test

import (
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/directory/directorytest"
	"holdfast/backend/remote/graph/graphtest"
	"holdfast/backend/remote/remotetest"
)

// waitForNumbers waits until Eva's phone numbers are as wanted, in the order in which pages use them.
func waitForNumbers(t *testing.T, p *apptest.App, want string) {
	t.Helper()
	waittest.Equal(t, "Eva's numbers", want, func() string {
		for _, person := range p.Desk().Records().Find(identity.Person, nil) {
			if person.Text(identity.FieldTitle) == "Eva" {
				return strings.Join(identity.PhoneNumbers(person), " ")
			}
		}
		return ""
	})
}

func TestLDAPSuppliesMobileNumbers(t *testing.T) {
	apptest.Parallel(t)
	server := remotetest.StartLDAP(t, 1, remotetest.Account("eva", "Eva", "eva@x.example", "telephoneNumber: 100", "mobile: 200"))
	p := apptest.New(t, apptest.Frozen())
	connectiontest.Connect(t, p, "directory", apptest.Fields{
		"url": "ldap://" + server.Address, "account": remotetest.Reader, "search_base": remotetest.Base, "applies": true,
	})
	waitForNumbers(t, p, "200 100")
}

func TestMobileNumbersFollowTheDirectory(t *testing.T) {
	tenant, p, id := directorytest.ConnectTenant(t)
	tenant.Put(graphtest.Users, "1", graphtest.Object{"displayName": "Eva", "businessPhones": []string{"100"}, "mobilePhone": "200"})
	connectiontest.SetFlag(t, p, id, "applies", true)
	waitForNumbers(t, p, "200 100")
	tenant.Put(graphtest.Users, "1", graphtest.Object{"mobilePhone": nil})
	connectiontest.RunNow(t, p, id)
	waitForNumbers(t, p, "100")
}
