package module_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/directory/directorytest"
)

func TestDirectorySyncImportsPeopleAndDetectsLeavers(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	known := p.Create(t, "person", apptest.Fields{"title": "Seven", "email": "USER7@northlake.example"})
	p.Create(t, "asset", apptest.Fields{"name": "Her laptop", "class": "laptop", "user": known})
	id, everybody := directorytest.ConnectDirectory(t, p, 520), p.Tables().For("person")
	p.WaitForText(t, "/connections", `"read":520,"new":{"count":519`)
	if everybody.Len() != 2 {
		t.Fatalf("a dry run leaves %d people", everybody.Len())
	}
	p.Set(t, id, "search_filter", "uid=user7*")
	p.Set(t, id, "applies", true)
	p.WaitForText(t, "/connections", `"applied":true`)
	p.Set(t, id, "search_filter", "uid=nobody")
	p.WaitForText(t, "/connections", "would deactivate more than 10%")
	p.Set(t, id, "search_filter", "(&(uid=user7*)(!(uid=user7)))")
	p.WaitForText(t, "/tickets", "Leaver: User 7")
	p.WaitCommitted(t)
	checklists := p.Desk().Records().Find("request", nil)
	if tasks, _ := p.Desk().Tasks(checklists[0].ID); everybody.Len() != 12 || len(checklists) != 1 || len(tasks) != 4 ||
		len(record.LinksOf(checklists[0])) != 1 {
		t.Errorf("%d people, %d checklists with %d tasks", everybody.Len(), len(checklists), len(tasks))
	}
}
