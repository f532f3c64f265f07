package recordtests_test

import (
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/site/configedit"
)

func TestTheDraftReportsOnlyRemovalsThatRecordsUse(t *testing.T) {
	p := apptest.New(t)
	const fields, workflow = "fields/incident.yaml", "workflows/incident.yaml"
	p.PublishFile(t, fields, `kinds: [incident]
fields:
  - {key: room, label: Room, type: text}
  - {key: floor, label: Floor, type: text}
`)
	p.CreateIncident(t, nil)
	withRoom := p.CreateIncident(t, apptest.Fields{"own_room": "2.14"})
	p.Create(t, "request", apptest.Fields{"title": "Monitor", "caller_name": "Eva", "channel": "phone"})
	if got := apptest.Get[configedit.ConfigRemovals](t, p, "/config/removals"); len(got.Fields)+len(got.Statuses) > 0 {
		t.Fatalf("an unchanged draft removes %+v", got)
	}

	newKeys := strings.NewReplacer(": room", ": office", ": floor", ": storey", ": new\n", ": logged\n", ": cancelled\n", ": dropped\n")
	for _, path := range []string{fields, workflow, "mappings/servicenow-log.yaml"} {
		file, err := p.Services().Config.File(t.Context(), path, "")
		if err != nil {
			t.Fatal(err)
		}
		if _, err := p.Parts().Config.Edit(t.Context(), path, newKeys.Replace(file.Text), file.Commit); err != nil {
			t.Fatal(err)
		}
	}
	got := apptest.Get[configedit.ConfigRemovals](t, p, "/config/removals")
	if len(got.Statuses) != 1 || got.Statuses[0].Label != "New" || got.Statuses[0].Records != 2 {
		t.Errorf("the removed statuses are %+v, want New with two incidents", got.Statuses)
	}
	if len(got.Fields) != 1 || got.Fields[0].Label != "Room" || got.Fields[0].Records != 1 || got.Fields[0].Examples[0].ID != withRoom {
		t.Errorf("the removed fields are %+v, want Room with one incident", got.Fields)
	}
}
