//holdfast:serial

package module_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/connection/connectiontest"
	directoryservice "holdfast/backend/itsm/directory/service"
	"holdfast/backend/remote/remotetest"
)

func TestNobodyTakesAGroupsRoleByEnteringAMembersAddress(t *testing.T) {
	apptest.Parallel(t)
	server := remotetest.StartLDAP(t, 1,
		remotetest.Account("user1", "User 1", "user1@northlake.example"), remotetest.Account("user2", "User 2", "user2@northlake.example"),
		remotetest.Group("groupOfNames", "admins", "member: "+userDN("user1")),
		remotetest.Group("groupOfNames", "desk", "member: "+userDN("user2")),
	)
	p := apptest.New(t, apptest.Frozen())
	manager := p.Create(t, "person", apptest.Fields{"title": "Max", "roles": []string{"service-manager"}})
	p.As(manager).Set(t, manager, "email", "user1@northlake.example")
	p.As(manager).Create(t, "person", apptest.Fields{"title": "Colleague", "email": "user2@northlake.example"})
	id := connectiontest.Connect(t, p, "directory", apptest.Fields{
		"url": "ldap://" + server.Address, "account": remotetest.Reader, "search_base": remotetest.Base,
	})
	mapGroups(t, p, id,
		directoryservice.GroupMapping{Group: "admins", Roles: []string{"administrator"}},
		directoryservice.GroupMapping{Group: "desk", Roles: []string{"technician"}},
	)
	p.Set(t, id, "applies", true)
	waitForAccess(t, p, "user2: technician")
	p.WaitForText(t, "/connections", "Holdfast: Max (user1@northlake.example)")

	p.Set(t, manager, "login", "user1") // an administrator confirms that the account is his
	p.Set(t, id, "leavers_allowed", 2)  // an edit of the directory starts a run
	waitForAccess(t, p, "user1: administrator service-manager; user2: technician")
}
