package module_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/remote/remotetest"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

func TestADirectoryNamesSharedAddressesAndDeactivatesExpiredAccounts(t *testing.T) {
	apptest.Parallel(t)
	server := remotetest.StartLDAP(t, 1,
		remotetest.Account("eva", "Eva Kern", "eva@northlake.example"),
		remotetest.Account("adm-eva", "Admin account", "eva@northlake.example"),
		remotetest.Account("temp", "Tom Temp", "tom@northlake.example", "accountExpires: 132223104000000000"), // 1 January 2020
		remotetest.Account("intern", "Ida Intern", "ida@northlake.example", "shadowExpire: 18262"),
		remotetest.Account("zero", "Zoe", "zoe@northlake.example", "accountExpires: 0", "shadowExpire: -1"),
		remotetest.Account("never", "Ned", "ned@northlake.example", "accountExpires: 9223372036854775807"),
	)
	p := apptest.New(t, apptest.Frozen())
	eva := p.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@northlake.example"})
	p.Create(t, "person", apptest.Fields{"title": "Tom", "email": "tom@northlake.example"})
	id := connectiontest.Connect(t, p, "directory", apptest.Fields{
		"url": "ldap://" + server.Address, "account": remotetest.Reader, "search_base": remotetest.Base,
	})
	p.WaitForText(t, "/connections",
		`"new":{"count":3,"names":["User 0","Zoe","Ned"]},"changed":{"count":0},"leavers":{"count":1,"names":["Tom"]},"applied":false,`+
			`"conflicts":{"count":1,"names":["Eva Kern (eva, eva@northlake.example) ↔ Admin account (adm-eva, eva@northlake.example)"]}`)
	p.Set(t, id, "applies", true)
	p.WaitForText(t, "/connections", `"applied":true`)
	p.WaitCommitted(t)
	active := map[string]bool{}
	for _, person := range p.Desk().Records().Find(identity.Person, nil) {
		active[person.Text(identity.FieldTitle)] = identity.IsActive(person)
		if person.ID.String() == eva && person.Text(identity.FieldLogin)+person.Text(identity.FieldDirectoryID) != "" {
			t.Errorf("Eva was linked to the account %s", person.Text(identity.FieldLogin))
		}
	}
	if len(active) != 6 || !active["Eva"] || active["Tom"] || !active["Zoe"] || !active["Ned"] {
		t.Errorf("active: %v", active)
	}
}

func TestADirectoryLeavesTheLastAdministratorActive(t *testing.T) {
	apptest.Parallel(t)
	server := remotetest.StartLDAP(t, 1, remotetest.Account("boss", "Boss", "boss@northlake.example", "shadowExpire: 18262"))
	p := apptest.New(t, apptest.Frozen())
	p.Set(t, apptest.Get[site.Me](t, p, "/me").Person.ID, "email", "boss@northlake.example")
	p.WaitCommitted(t)
	connectiontest.Connect(t, p, "directory", apptest.Fields{
		"url": "ldap://" + server.Address, "account": remotetest.Reader, "search_base": remotetest.Base, "applies": true,
	})
	p.WaitForText(t, "/connections", "The last active administrator has left the directory")
	if review := apptest.Get[conflict.ConflictReview](t, p, "/conflicts"); review.Total > 0 {
		t.Errorf("these wait for review: %+v", review)
	}
}
