package module_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/connection/connectiontest"
	directoryservice "holdfast/backend/itsm/directory/service"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/remote/remotetest"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

// userDN and groupDN return the DNs of the entries of remotetest.
func userDN(login string) string { return "uid=" + login + "," + remotetest.Base }
func groupDN(name string) string { return "cn=" + name + "," + remotetest.Base }

// mapGroups replaces the group mappings of a directory.
func mapGroups(t *testing.T, p *apptest.App, directory string, mappings ...directoryservice.GroupMapping) {
	t.Helper()
	for i := range mappings {
		mappings[i].Roles, mappings[i].Teams = append([]string{}, mappings[i].Roles...), append([]string{}, mappings[i].Teams...)
	}
	body := directoryservice.GroupMappings{Mappings: append([]directoryservice.GroupMapping{}, mappings...)}
	apptest.Call[directoryservice.GroupMappings](t, p, "PUT", "/connections/"+directory+"/groups", body)
	p.WaitCommitted(t)
}

// waitForAccess waits until the people with a login have the wanted roles and teams, written as "user1: technician HR; user2: HR".
func waitForAccess(t *testing.T, p *apptest.App, want string) {
	t.Helper()
	waittest.Equal(t, "the roles and teams", want, func() string {
		records := p.Desk().CommittedRecords()
		var lines []string
		for _, person := range records.Find(identity.Person, nil) {
			held := person.Texts(identity.FieldRoles)
			for _, team := range records.TeamsOf(person.ID) {
				held = append(held, team.Text(identity.FieldTitle))
			}
			if login := person.Text(identity.FieldLogin); strings.HasPrefix(login, "user") && len(held) > 0 {
				lines = append(lines, login+": "+strings.Join(held, " "))
			}
		}
		slices.Sort(lines)
		return strings.Join(lines, "; ")
	})
}

// assertGrantsAreNamed checks that the recent activity and a person's history name the members and roles that directory groups gave.
func assertGrantsAreNamed(t *testing.T, p *apptest.App, person string) {
	t.Helper()
	p.Settle(t)
	for path, want := range map[string][]string{
		"/history?limit=200": {"Technician", "User 1", "User 5"}, "/records/" + person + "/history": {"Technician"},
	} {
		var shown []string
		for _, change := range apptest.Get[site.History](t, p, path).Changes {
			if change.Field == identity.FieldDirectoryGrants {
				shown = append(shown, change.ToDisplay.String())
			}
		}
		if slices.Sort(shown); !slices.Equal(slices.Compact(shown), want) {
			t.Errorf("%s shows the grants %q, want %q", path, shown, want)
		}
	}
}

// assertListedInTeam checks that the people list names a team for the one person who is in it without it being their primary team.
func assertListedInTeam(t *testing.T, p *apptest.App, person, team string) {
	t.Helper()
	var shown []string
	for _, row := range apptest.Get[site.RecordList](t, p, "/records?kind=person&view=all&fields=-").Records {
		for _, other := range row.OtherTeams {
			shown = append(shown, row.Title+": "+other.Title)
		}
	}
	if want := person + ": " + team; !slices.Equal(shown, []string{want}) {
		t.Errorf("the people list shows %q, want %q", shown, want)
	}
}

func TestDirectoryGroupsGiveRolesAndTeams(t *testing.T) {
	apptest.Parallel(t)
	server := remotetest.StartLDAP(t, 5,
		remotetest.Account("user5", "User 5", "user5@northlake.example", "memberOf: "+groupDN("interns")),
		remotetest.Group("groupOfNames", "it", "member: UID=User1, "+remotetest.Base, "member: "+groupDN("desk")),
		remotetest.Group(
			"groupOfUniqueNames", "desk", "uniqueMember: "+userDN("user2")+"#'01'B", "uniqueMember: "+groupDN("it"),
			"uniqueMember: "+groupDN("unix"),
		),
		remotetest.Group("posixGroup", "unix", "gidNumber: 500", "memberUid: user3"),
		remotetest.Group("group", "interns", "memberOf: "+groupDN("personnel")),
		remotetest.Group("group", "personnel", "member: "+userDN("user1")),
	)
	p := apptest.New(t, apptest.Frozen())
	hr := p.Create(t, "team", apptest.Fields{"title": "HR"})
	p.ImportTable(t, "person", "Name,Email\nUser 5,user5@northlake.example\n", imports.ImportCorrections{})
	one := p.Create(t, "person", apptest.Fields{
		"title": "User 1", "email": "user1@northlake.example", "roles": []string{"technician"}, "team": hr,
	})
	id := connectiontest.Connect(t, p, "directory", apptest.Fields{
		"url": "ldap://" + server.Address, "account": remotetest.Reader, "search_base": remotetest.Base,
	})
	type mapping = directoryservice.GroupMapping
	mapGroups(t, p, id,
		mapping{Group: "IT", Roles: []string{"technician"}}, mapping{Group: groupDN("personnel"), Teams: []string{hr}},
		mapping{Group: "gone", Roles: []string{"finance"}},
	)
	p.WaitForText(t, "/connections", `"gaining":{"count":3,"names":["User 5","User 2","User 3"]},"losing":{"count":0},"missing":["gone"]`)
	p.Set(t, id, "applies", true)
	const all = "user1: technician HR; user2: technician; user3: technician; user5: HR"
	waitForAccess(t, p, all)
	for _, field := range apptest.Get[site.RecordView](t, p, "/records/"+hr).Fields {
		if field.Name == "directory_grants" {
			apptest.AssertContains(t, field.Display, "User 5")
		}
	}
	assertGrantsAreNamed(t, p, one)
	assertListedInTeam(t, p, "User 5", "HR")
	waittest.Equal(t, "the origins of the role and the team", "{true true} {true true}", func() string {
		access := apptest.Get[peopleservice.PersonAccess](t, p, "/people/"+one+"/access")
		return fmt.Sprint(access.Roles[0].AccessOrigin, access.Teams[0].AccessOrigin)
	})

	manager := p.As(p.Create(t, "person", apptest.Fields{"title": "Max", "roles": []string{"service-manager"}}))
	if response := manager.Request(t, "PUT", "/connections/"+id+"/groups", apptest.Fields{"mappings": []any{}}); response.Code != 403 {
		t.Errorf("a service manager's mapping is answered with %d", response.Code)
	}
	for record, field := range map[string]string{id: "search_filter", one: "directory_id"} {
		edit := apptest.EditBody(apptest.Fields{"op": "set", "field": field, "value": "(uid=max)"})
		manager.AssertRefused(t, "/records/"+record+"/changes", edit, "may grant roles")
	}

	mapGroups(t, p, id, mapping{Group: "unix", Roles: []string{"technician"}})
	p.WaitForText(t, "/connections", "would lose a role or a team")
	waitForAccess(t, p, all)
	p.Set(t, id, "leavers_allowed", 5)
	waitForAccess(t, p, "user1: technician HR; user3: technician")
	if review := apptest.Get[conflict.ConflictReview](t, p, "/conflicts"); review.Total > 0 {
		t.Errorf("these wait for review: %+v", review)
	}
}

func TestLeavingAGroupKeepsTheLastAdministrator(t *testing.T) {
	apptest.Parallel(t)
	server := remotetest.StartLDAP(t, 2, remotetest.Group("groupOfNames", "admins", "member: "+userDN("user1")))
	p := apptest.New(t, apptest.Frozen())
	boss := p.Create(t, "person", apptest.Fields{"title": "User 1", "email": "user1@northlake.example"})
	id := connectiontest.Connect(t, p, "directory", apptest.Fields{
		"url": "ldap://" + server.Address, "account": remotetest.Reader, "search_base": remotetest.Base, "applies": true,
	})
	mapGroups(t, p, id, directoryservice.GroupMapping{Group: "admins", Roles: []string{"administrator"}})
	waitForAccess(t, p, "user1: administrator")
	p.CommitEdit(t, p.Actor().Person.String(), apptest.Fields{"op": "remove", "field": "roles", "value": "administrator"})
	mapGroups(t, p.As(boss), id)
	p.WaitForText(t, "/connections", "has left the mapped group but keeps the role")
	waitForAccess(t, p, "user1: administrator")
}
