package module_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/directory/directorytest"
	directoryservice "holdfast/backend/itsm/directory/service"
	"holdfast/backend/remote/clouddirectory/googletest"
	"holdfast/backend/remote/graph/graphtest"
	"holdfast/backend/site/conflict"
)

// waitForSyncedPeople waits until the people of all directories are as wanted, each with their department, manager and assets.
func waitForSyncedPeople(t *testing.T, p *apptest.App, want string) {
	t.Helper()
	waittest.Equal(t, "the synced people", want, func() string {
		records := p.Desk().CommittedRecords()
		var lines []string
		for _, person := range records.Find(identity.Person, nil) {
			line := person.Text(identity.FieldTitle) + " " + person.Text(identity.FieldDepartment)
			if manager := records.Get(person.Ref(identity.FieldSuperior)); manager != nil {
				line += " under " + manager.Text(identity.FieldTitle)
			}
			for _, device := range records.Referring(asset.Asset, asset.FieldUser, person.ID) {
				line += fmt.Sprintf(" with %s %s", device.Text(asset.FieldClass), device.Text(asset.FieldName))
			}
			if !identity.IsActive(person) {
				line += " left"
			}
			if person.Text(identity.FieldDirectoryID) != "" {
				lines = append(lines, strings.Join(strings.Fields(line), " "))
			}
		}
		slices.Sort(lines)
		return strings.Join(lines, "; ")
	})
	if review := apptest.Get[conflict.ConflictReview](t, p, "/conflicts"); review.Total > 0 {
		t.Errorf("these wait for review: %+v", review)
	}
}

func TestEntraDirectorySyncsPeopleAndGroups(t *testing.T) {
	tenant, p, id := directorytest.ConnectTenant(t)
	tenant.Put(graphtest.Groups, "it", graphtest.Object{"displayName": "IT", "members": []string{"desk"}})
	tenant.Put(graphtest.Groups, "desk", graphtest.Object{"displayName": "Desk", "members": []string{"2"}})
	mapGroups(t, p, id, directoryservice.GroupMapping{Group: "IT", Roles: []string{"technician"}})
	p.WaitForText(t, "/connections", `"gaining":{"count":1,"names":["User 2"]}`)
	waitForSyncedPeople(t, p, "")
	connectiontest.SetFlag(t, p, id, "applies", true)
	waitForAccess(t, p, "user2@x.example: technician")

	tenant.Put(graphtest.Users, "1", graphtest.Object{"displayName": "Renamed", "userPrincipalName": "new@x.example", "department": nil})
	tenant.Put(graphtest.Users, "2", graphtest.Object{"accountEnabled": false})
	tenant.Delete(graphtest.Users, "3")
	connectiontest.RunNow(t, p, id)
	p.WaitForText(t, "/connections", "would deactivate more than 10%")
	p.WaitForText(t, "/connections", `"changedFields":[["department","email","login","`+identity.FieldSuperior+`","title"]]},"runSince":"2`)
	waitForSyncedPeople(t, p, "User 1 Sales under User 3; User 2; User 3")
	p.Set(t, id, "leavers_allowed", 2)
	waitForSyncedPeople(t, p, "Renamed; User 2 left; User 3 left")
	waitForAccess(t, p, "")

	tenant.Put(graphtest.Users, "2", graphtest.Object{"accountEnabled": true})
	tenant.Put(graphtest.Users, "4", directorytest.EntraAccount("Namesake", "user3"))
	connectiontest.RunNow(t, p, id)
	waitForSyncedPeople(t, p, "Namesake; Renamed; User 2; User 3 left")

	manager := p.As(p.Create(t, "person", apptest.Fields{"title": "Max", "roles": []string{"service-manager"}}))
	for field, value := range (apptest.Fields{"tenant": "other.example", "take_over_people": true}) {
		edit := apptest.EditBody(apptest.Fields{"op": "set", "field": field, "value": value})
		manager.AssertRefused(t, "/records/"+id+"/changes", edit, "grant roles")
	}
	p.Set(t, id, "graph_url", tenant.URL+"/elsewhere")
	p.WaitForText(t, "/connections", "Enter the password or secret again")
}

func TestEntraDirectoryImportsIntuneDevices(t *testing.T) {
	tenant, p, id := directorytest.ConnectTenant(t)
	for n, user := range map[string]string{"1": "2", "2": "unknown"} {
		tenant.Put(graphtest.Devices, n, graphtest.Object{
			"deviceName": "NB-" + n, "serialNumber": "5CG4" + n, "userId": user, "lastSyncDateTime": p.Clock.Now(),
		})
	}
	p.Set(t, id, "intune_devices", true)
	p.WaitForText(t, "/connections", graphtest.DeviceRead)
	connectiontest.SetFlag(t, p, id, "applies", true)
	waitForSyncedPeople(t, p, "User 1 Sales under User 3; User 2; User 3")
	connectiontest.SetFlag(t, p, id, "applies", false)
	p.WaitForText(t, "/connections", `"new":{"count":0},"changed":{"count":0},"leavers":{"count":0},"applied":false`)
	tenant.Configure(func(s *graphtest.Settings) { s.Permissions = []string{graphtest.UserRead, graphtest.DeviceRead} })
	connectiontest.RunNow(t, p, id)
	p.WaitForText(t, "/connections", `"devices":{"read":2,"new":{"count":2,"names":["NB-1","NB-2"]}`)
	if count := p.Tables().For(asset.Asset).Len(); count > 0 {
		t.Errorf("the dry run created %d assets", count)
	}
	connectiontest.SetFlag(t, p, id, "applies", true)
	p.WaitForText(t, "/connections", `"applied":true`)
	waitForSyncedPeople(t, p, "User 1 Sales under User 3; User 2 with computer NB-1; User 3")
	connectiontest.RunNow(t, p, id)
	p.WaitForText(t, "/connections", `"devices":{"read":2,"new":{"count":0},"changed":{"count":0},"rejected":{"count":0}`)
	tenant.Put(graphtest.Devices, "1", graphtest.Object{"userId": "3"})
	connectiontest.RunNow(t, p, id)
	waitForSyncedPeople(t, p, "User 1 Sales under User 3; User 2; User 3 with computer NB-1")
}

func TestGoogleDirectoryTakesOverOnlyFromAnArchivedDirectory(t *testing.T) {
	workspace := googletest.Start(t)
	_, p, entra := directorytest.ConnectTenant(t)
	connectiontest.SetFlag(t, p, entra, "applies", true)
	p.WaitForText(t, "/connections", `"applied":true`)
	for n, name := range map[string]string{"2": "Bo", "3": "Cy", "4": "Di"} {
		workspace.Put(googletest.Users, n, googletest.Object{
			"primaryEmail": "user" + n + "@x.example", "name": googletest.Object{"fullName": name}, "suspended": n == "3",
		})
	}
	workspace.Put(googletest.ChromeDevices, "c", googletest.Object{"serialNumber": "5CD17", "annotatedUser": "user2@x.example"})
	p.AssertRefused(t, "/records/google_directory", apptest.CreateBody("title", "G", "admin_email", "admin"), "Administrator email")
	id := p.Create(t, "google_directory", apptest.Fields{
		"title": "Google", "admin_email": googletest.Administrator, "sign_in_url": workspace.URL, "admin_api_url": workspace.URL,
		"applies": true, "chromeos_devices": true, "take_over_people": true,
	})
	p.AssertRefused(t, "/connections/"+id+"/secret", apptest.Fields{"secret": "{}"}, "not the JSON key")
	apptest.Post[any](t, p, "/connections/"+id+"/secret", apptest.Fields{"secret": workspace.Key()})
	p.WaitForText(t, "/connections", `"conflicts":{"count":1`)
	connectiontest.RunNow(t, p, entra)
	p.WaitForText(t, "/connections", `"new":{"count":0},"changed":{"count":0},"leavers":{"count":0}`)
	waitForSyncedPeople(t, p, "Di; User 1 Sales under User 3; User 2 with computer 5CD17; User 3")
	p.CommitEdit(t, entra, apptest.Fields{"op": "archive"})
	connectiontest.RunNow(t, p, id)
	waitForSyncedPeople(t, p, "Bo with computer 5CD17; Di; User 1 Sales under User 3; User 3 left")
}

func TestPersonalDataOmitsTheOtherPeopleOfADirectoryRun(t *testing.T) {
	tenant, p, id := directorytest.ConnectTenant(t)
	tenant.Put(graphtest.Users, "4", directorytest.EntraAccount("Eva Kern", "ek"))
	connectiontest.RunNow(t, p, id)
	p.WaitForText(t, "/connections", "Eva Kern")
	found := apptest.Get[struct{ Places []struct{ Text string } }](t, p, "/personal-data?also=Eva+Kern")
	if len(found.Places) != 1 || found.Places[0].Text != "Eva Kern" {
		t.Errorf("found %+v", found.Places)
	}
}
