package recordtests_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/site"
)

// withTeamHR returns a site whose own person is outside the team HR, the same site as a member sees it, and the team's id.
func withTeamHR(t *testing.T) (outsider, member *apptest.App, team string) {
	t.Helper()
	outsider = apptest.New(t)
	hanna := outsider.Create(t, "person", apptest.Fields{"title": "Hanna", "active": true, "roles": []string{"technician"}})
	team = outsider.Create(t, "team", apptest.Fields{"title": "HR", "members": []string{hanna}})
	outsider.Settle(t)
	return outsider, outsider.As(hanna), team
}

// waitForNumber returns the number of a record once the reader can see it.
func waitForNumber(t *testing.T, reader *apptest.App, id string) string {
	t.Helper()
	reader.Settle(t)
	reader.WaitForText(t, "/records/"+id, `"number":"`)
	return *apptest.Get[site.RecordView](t, reader, "/records/"+id).Number
}

func TestMembersSeeTheTeamOfARestrictedRecord(t *testing.T) {
	outsider, member, team := withTeamHR(t)
	member.CreateIncident(t, apptest.Fields{"title": "Printer jams"})
	_, before := member.ExportTable(t, "kind=incident")
	id := member.CreateIncident(t, apptest.Fields{"title": "Dismissal", "restricted_to": team})
	number := waitForNumber(t, member, id)
	for _, path := range []string{
		"/records/" + id, "/tickets/" + id, "/tickets", "/records?kind=incident&filter=restricted_to:" + team, "/search?q=Dismissal",
	} {
		member.WaitForText(t, path, `"restrictedTo":{"id":"`+team+`","title":"HR"`)
		apptest.AssertOmits(t, member.Body(t, path), `"placeholder"`, `"placement"`, `"envelopes"`, `"newer"`)
	}
	apptest.AssertOmits(t, member.Body(t, "/kinds")+member.Body(t, "/records/"+id+"/history"), `"placement"`, `"envelopes"`)
	apptest.AssertOmits(t, member.Body(t, "/history"), `"placement"`, `"placeholder"`)
	apptest.AssertContains(t, member.PDFText(t, "/records/"+id+"/paper", number+" Dismissal"), "Restricted to HR")
	apptest.AssertContains(t, member.Body(t, "/sync"), `restricted to HR"`)
	if _, after := member.ExportTable(t, "kind=incident"); !slices.Equal(after[0], append(before[0], "Restricted to")) {
		t.Errorf("the columns were %q and are now %q", before[0], after[0])
	}
	readers := apptest.Get[site.TeamReaders](t, outsider, "/teams/"+team+"/readers")
	if len(readers.Members) != 1 || readers.Members[0].Title != "Hanna" || readers.IsMember {
		t.Errorf("for an outsider, the readers are %+v", readers)
	}
	if !apptest.Get[site.TeamReaders](t, member, "/teams/"+team+"/readers").IsMember {
		t.Error("a member is told that they are none")
	}
}

func TestOutsidersSeeOnlyTheNumberOfARestrictedRecord(t *testing.T) {
	outsider, member, team := withTeamHR(t)
	id := outsider.CreateIncident(t, apptest.Fields{"title": "Dismissal"})
	number := waitForNumber(t, outsider, id)
	other := outsider.CreateIncident(t, apptest.Fields{
		"title": "Return the laptop", "description": "See " + number, "links": []apptest.Fields{{"as": "relates_to", "to": id}},
	})
	restrict := apptest.EditBody(apptest.Fields{"op": "set", "field": "restricted_to", "value": team})
	saved := apptest.Post[site.RecordView](t, outsider, "/records/"+id+"/changes", restrict)
	if !saved.Placeholder || *saved.Number != number {
		t.Errorf("restricting responds with %+v", saved)
	}
	waitForNumber(t, member, id)
	for path, want := range map[string]string{
		"/records/" + other + "/links":         `"title":"Restricted record"`,
		"/records/" + other + "/history":       "Restricted record " + number,
		"/records/" + other:                    `title=\"Restricted record\"`,
		"/numbers/" + number:                   `"title":"Restricted record"`,
		"/search?q=" + strings.ToLower(number): `"title":"Restricted record"`,
	} {
		outsider.WaitForText(t, path, want)
		apptest.AssertOmits(t, outsider.Body(t, path), "Dismissal", team)
	}
	for _, path := range []string{"/records/" + id, "/tickets/" + id, "/records/" + id + "/history", "/records/" + id + "/paper"} {
		status, body := outsider.Fetch(t, path)
		var failure site.Failure
		if err := json.Unmarshal(body, &failure); err != nil || status != http.StatusForbidden || failure.Code != "restricted" {
			t.Fatalf("%s responds with %d: %s", path, status, body)
		}
		apptest.AssertContains(t, failure.Detail, number)
		if shown := failure.Record; shown.Archived || shown.CreatedBy != nil || !shown.CreatedAt.IsZero() || len(shown.Fields) > 0 {
			t.Errorf("%s reveals %+v", path, shown)
		}
		apptest.AssertOmits(t, string(body), "Dismissal", team)
	}
}

func TestAnOutsiderCanCreateARestrictedRecord(t *testing.T) {
	outsider, member, team := withTeamHR(t)
	created := apptest.Post[site.RecordView](t, outsider, "/records/incident", apptest.CreateBody(
		"title", "Dismissal", "caller_name", "Eva", "channel", "phone", "restricted_to", team,
	))
	if !created.Placeholder || created.Title != "Restricted record" || created.Provisional == "" || created.RestrictedTo != nil {
		t.Errorf("creating responds with %+v", created)
	}
	waittest.True(t, "the member has the record", func() bool {
		status, _ := member.Fetch(t, "/records/"+created.ID)
		return status == http.StatusOK
	})
	_, body := outsider.Fetch(t, "/records/"+created.ID)
	apptest.AssertContains(t, string(body), `"code":"restricted"`)
}

func TestAFormLearnsTheDefaultRestriction(t *testing.T) {
	p, _, team := withTeamHR(t)
	p.PublishFile(t, "restrictions/defaults.yaml", "kinds:\n  - {kind: contract, team: HR}\n")
	options := apptest.Get[site.RestrictionOptions](t, p, "/restriction?kind=contract")
	if options.Default.ID != team {
		t.Errorf("the options of a contract are %+v", options)
	}
	if options := apptest.Get[site.RestrictionOptions](t, p, "/restriction?kind=incident"); options.Default != nil {
		t.Errorf("an incident is restricted to %+v", options.Default)
	}
}

func TestTheBulkPreviewSaysWhenARestrictionRemovesTheAssignee(t *testing.T) {
	outsider, member, team := withTeamHR(t)
	hanna := apptest.Get[site.TeamReaders](t, member, "/teams/"+team+"/readers").Members[0].ID
	ids := []string{
		outsider.CreateIncident(t, apptest.Fields{"assignee": outsider.Actor().Person}),
		outsider.CreateIncident(t, apptest.Fields{"assignee": hanna}), outsider.CreateIncident(t, apptest.Fields{}),
	}
	preview := apptest.Post[site.BulkEditResult](t, member, "/records/changes", apptest.Fields{
		"records": ids, "dry": true, "changes": []apptest.Fields{{"op": "set", "field": "restricted_to", "value": team}},
	})
	if !slices.ContainsFunc(preview.Fields, func(e site.FieldEffect) bool { return e.Field == "assignee" && e.Replaced == 1 }) {
		t.Errorf("the preview is %+v", preview)
	}
}

func TestAnOutsiderFindsARestrictedNumberAfterARestart(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable())
	id := ana.CreateIncident(t, apptest.Fields{"title": "Dismissal", "restricted_to": ana.CreateTeam(t, "HR", ana)})
	number := waitForNumber(t, ana, id)
	ben := ana.AddDesktop(t, "Ben")
	ben.CatchUpWith(t, ana)
	ben.Stop(t) // with so few records it saves no list snapshot, so the next start reads them all
	ben = ana.OpenFolder(t, ben.DataFolder())
	for _, path := range []string{"/search?q=" + number, "/numbers/" + number} {
		ben.WaitForText(t, path, `"title":"Restricted record"`)
	}
	apptest.AssertOmits(t, ben.Body(t, "/records?kind=incident&view=all")+ben.Body(t, "/history"), id)
}
