package program

import (
	"testing"

	"holdfast/app/api"
	"holdfast/app/remote/remotetest"
	"holdfast/backend/engine/identity"
)

func TestADirectoryNamesSharedAddressesAndDeactivatesExpiredAccounts(t *testing.T) {
	t.Parallel()
	server := remotetest.StartLDAP(t, 1,
		remotetest.Account("eva", "Eva Kern", "eva@northlake.example"),
		remotetest.Account("adm-eva", "Admin account", "eva@northlake.example"),
		remotetest.Account("temp", "Tom Temp", "tom@northlake.example", "accountExpires: 132223104000000000"), // 1 January 2020
		remotetest.Account("intern", "Ida Intern", "ida@northlake.example", "shadowExpire: 18262"),
		remotetest.Account("zero", "Zoe", "zoe@northlake.example", "accountExpires: 0", "shadowExpire: -1"),
		remotetest.Account("never", "Ned", "ned@northlake.example", "accountExpires: 9223372036854775807"),
	)
	p, _ := dated(t)
	eva := made(t, p, "person", facts{"title": "Eva", "email": "eva@northlake.example"})
	made(t, p, "person", facts{"title": "Tom", "email": "tom@northlake.example"})
	id := connect(t, p, "directory", facts{"url": "ldap://" + server.Address, "account": remotetest.Reader, "search_base": remotetest.Base})
	untilSays(t, p, "/connections",
		`"new":{"count":3,"names":["User 0","Zoe","Ned"]},"changed":{"count":0},"leavers":{"count":1,"names":["Tom"]},"applied":false,`+
			`"conflicts":{"count":1,"names":["Eva Kern (eva, eva@northlake.example) ↔ Admin account (adm-eva, eva@northlake.example)"]}`)
	setOn(t, p, id, "applies", true)
	untilSays(t, p, "/connections", `"applied":true`)
	agreed(t, p)
	active := map[string]bool{}
	for _, person := range p.site.desk.Shelf().All(identity.Person, nil) {
		active[person.Text(identity.FieldTitle)] = identity.Works(person)
		if person.ID.String() == eva && person.Text(identity.FieldLogin)+person.Text(identity.FieldDirectoryID) != "" {
			t.Errorf("Eva was linked to the account %s", person.Text(identity.FieldLogin))
		}
	}
	if len(active) != 6 || !active["Eva"] || active["Tom"] || !active["Zoe"] || !active["Ned"] {
		t.Errorf("active: %v", active)
	}
}

func TestADirectoryLeavesTheLastAdministratorActive(t *testing.T) {
	t.Parallel()
	server := remotetest.StartLDAP(t, 1, remotetest.Account("boss", "Boss", "boss@northlake.example", "shadowExpire: 18262"))
	p, _ := dated(t)
	setOn(t, p, asked[api.Me](t, p, "GET", "/me", nil).Person.ID, "email", "boss@northlake.example")
	agreed(t, p)
	connect(t, p, "directory", facts{
		"url": "ldap://" + server.Address, "account": remotetest.Reader, "search_base": remotetest.Base, "applies": true,
	})
	untilSays(t, p, "/connections", "The last active administrator has left the directory")
	if review := asked[api.Review](t, p, "GET", "/conflicts", nil); review.Total > 0 {
		t.Errorf("these wait for review: %+v", review)
	}
}
