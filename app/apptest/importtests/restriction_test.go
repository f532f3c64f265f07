package importtests_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/site"
)

// joinTeamHR creates the team HR with the site's own person as its member, and returns its id.
func joinTeamHR(t *testing.T, p *apptest.App) string {
	t.Helper()
	team := p.Create(t, "team", apptest.Fields{"title": "HR", "members": []string{p.Actor().Person.String()}})
	p.Settle(t)
	return team
}

// onlyRestrictedIncident returns the id of the one incident that is restricted to a team.
func onlyRestrictedIncident(t *testing.T, p *apptest.App, team string) string {
	t.Helper()
	path := "/records?kind=incident&filter=restricted_to:" + team
	p.WaitForText(t, path, `"total":1`)
	return apptest.Get[site.RecordList](t, p, path).Records[0].ID
}

func TestATableRestrictsRecordsButNeverLiftsARestriction(t *testing.T) {
	p := apptest.New(t)
	team := joinTeamHR(t, p)
	const headings = "Number,Title,Restricted to\n"
	result := p.ImportTable(
		t, "incident", headings+"T1,Dismissal,HR\nT2,Lawsuit,Legal\nT3,Printer jams,\n", imports.ImportCorrections{},
	).Result
	if result.Create["incident"] != 2 || result.Create["team"] != 0 || result.Failed != 1 {
		t.Fatalf("the import gave %+v", result)
	}
	apptest.AssertContains(t, fmt.Sprint(result.Errors), "Legal", "not a known team")
	id := onlyRestrictedIncident(t, p, team)
	if plan := p.ImportTable(t, "incident", headings+"T1,Dismissal of Ben,\n", imports.ImportCorrections{}).Plan; plan.Change != 1 {
		t.Fatalf("the second import plans %+v", plan)
	}
	p.WaitForField(t, id, "title", "Dismissal of Ben")
	if state := p.Record(t, id); state.Space.Team().String() != team || state.Ref("restricted_to").String() != team {
		t.Errorf("the record is in %s and restricted to %s", state.Space, state.Ref("restricted_to"))
	}

	exported, _ := p.ExportTable(t, "kind=incident&columns=number&columns=title")
	other := apptest.New(t)
	otherTeam := joinTeamHR(t, other)
	other.ImportTable(t, "incident", exported, imports.ImportCorrections{})
	onlyRestrictedIncident(t, other, otherTeam)
}

func TestAFullExportKeepsRestrictions(t *testing.T) {
	from := apptest.New(t)
	team := joinTeamHR(t, from)
	id := from.CreateIncident(t, apptest.Fields{"title": "Dismissal", "restricted_to": team})
	from.WaitForText(t, "/records/"+id, `"number":"`)
	var export bytes.Buffer
	if err := from.Imports().Export(t.Context(), &export, false); err != nil {
		t.Fatal(err)
	}
	apptest.AssertOmits(t, export.String(), `"placement"`, `"envelopes"`, `"placeholder"`)

	into := apptest.New(t)
	lines := strings.Split(export.String(), "\n")
	withoutTeam := slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return strings.Contains(line, `"kind":"team"`) })
	apptest.AssertContains(t, fmt.Sprint(into.PlanImport(t, strings.Join(withoutTeam, "\n")).Plan.Errors), "Import the team first")
	if result := into.Import(t, export.String()).Result; result.Failed > 0 {
		t.Fatalf("the import refused %+v", result.Errors)
	}
	state, err := into.Store().View(from.Record(t, id).ID)
	if err != nil || state == nil || state.Space.Team().String() != team {
		t.Errorf("the imported record is %+v (%v)", state, err)
	}
}
