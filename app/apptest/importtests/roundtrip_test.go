package importtests_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/itsm/catalog"
	financeservice "holdfast/backend/itsm/finance/service"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	relocation "holdfast/backend/itsm/relocation/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

var exportDay = time.Date(2026, 3, 10, 10, 0, 0, 0, time.UTC)

// emptySite founds a site that shares no ids with any other.
func emptySite(t *testing.T, code string) *apptest.App {
	t.Helper()
	options := site.SiteOptions{Name: "Lyon office", Code: code, Person: "Ana", Zone: "Europe/Paris"}
	return apptest.New(t, apptest.Joinable(), apptest.WithSite(options), apptest.FrozenAt(exportDay.Add(time.Minute)))
}

func exportOf(t *testing.T, p *apptest.App) string {
	t.Helper()
	p.Settle(t)
	var export strings.Builder
	if err := p.Imports().Export(t.Context(), &export, true); err != nil {
		t.Fatal(err)
	}
	return export.String()
}

func importWhole(t *testing.T, into *apptest.App, export string) {
	t.Helper()
	if result := into.Import(t, export).Result; result.Failed > 0 {
		t.Errorf("the import rejected %+v", result.Errors)
	}
	into.Settle(t)
	if plan := into.PlanImport(t, export).Plan; len(plan.Create)+plan.Change+plan.Failed > 0 {
		t.Errorf("a second run would create %v, change %d and reject %v", plan.Create, plan.Change, plan.Errors)
	}
}

func withoutLines(export, containing string) string {
	lines := slices.DeleteFunc(strings.Split(export, "\n"), func(line string) bool { return strings.Contains(line, containing) })
	return strings.Join(lines, "\n")
}

// clusterSpecific matches what belongs to the exporting cluster: its devices, and when it assigned a number.
var clusterSpecific = regexp.MustCompile(`,"device":"[0-9a-f]{32}"|,"rule":"number"[^}]*`)

// factsOf returns the parts of an export's records, by kind, id and name. It omits the sites and the founder, which a new site has too.
func factsOf(t *testing.T, export string, founder record.ID) map[string]any {
	t.Helper()
	facts := map[string]any{}
	for raw := range strings.Lines(clusterSpecific.ReplaceAllString(strings.ReplaceAll(export, founder.String(), "founder"), "")) {
		var line map[string]any
		decoder := json.NewDecoder(strings.NewReader(raw))
		decoder.UseNumber()
		if err := decoder.Decode(&line); err != nil {
			t.Fatal(err)
		}
		if line["id"] == "founder" || line["kind"] == "site" {
			continue
		}
		values, _ := line["values"].([]any)
		delete(line, "values")
		name := fmt.Sprint(line["kind"], " ", line["id"], " ")
		for _, value := range values {
			// An import stores a missing risk as an empty one.
			if stored := value.(map[string]any); stored["field"] != "risk" || stored["value"] != nil {
				facts[fmt.Sprint(name, "field ", stored["field"])] = value
			}
		}
		sets, _ := line["members"].(map[string]any)
		for _, set := range sets {
			slices.SortFunc(set.([]any), func(a, b any) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
		}
		for key, part := range line {
			facts[name+key] = part
		}
	}
	return facts
}

func assertSameRecords(t *testing.T, export string, from, into *apptest.App) {
	t.Helper()
	want, got := factsOf(t, export, from.Actor().Person), factsOf(t, exportOf(t, into), into.Actor().Person)
	all := maps.Clone(want)
	maps.Copy(all, got)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if !reflect.DeepEqual(got[name], want[name]) {
			t.Errorf("%s is\n%.900s, want\n%.900s", name, fmt.Sprint(got[name]), fmt.Sprint(want[name]))
		}
	}
}

func moveToBerlin(t *testing.T, p *apptest.App, id string) {
	t.Helper()
	apptest.Post[any](t, p, "/tickets/"+id+"/move", apptest.Fields{"site": "BER"})
	waittest.True(t, "the move to be complete", func() bool { return p.Record(t, id).Text(sitemove.FieldMovedAs) != "" })
}

// closeMonthsWithRestrictedCost closes January and February, with an expense that is restricted to a team.
func closeMonthsWithRestrictedCost(t *testing.T, p *apptest.App, team string) {
	t.Helper()
	p.Create(t, "expense", apptest.Fields{
		"title": "Lawyer", "amount": 777, "service": p.CreateLiveService(t, "Payroll"), "paid_on": "2026-01-15T00:00:00Z",
		"restricted_to": team,
	})
	for _, month := range []string{"2026-01", "2026-02"} {
		p.Settle(t)
		apptest.Post[financeservice.MonthEvent](t, p, "/finance/months/"+month+"/close", apptest.Fields{})
	}
}

func assertSameCosts(t *testing.T, from, into *apptest.App) {
	t.Helper()
	for _, month := range []string{"2026-01", "2026-02", "2026-03"} {
		path := "/finance/costs?month=" + month
		want, got := apptest.Get[map[string]any](t, from, path), apptest.Get[map[string]any](t, into, path)
		for _, key := range []string{"total", "adjustments"} {
			if !reflect.DeepEqual(got[key], want[key]) {
				t.Errorf("%s has the %s %.500s, want %v", month, key, fmt.Sprint(got[key]), want[key])
			}
		}
	}
}

func appendEdit(t *testing.T, p *apptest.App, action string, mutations ...record.Mutation) {
	t.Helper()
	draft := record.Draft{Space: record.SiteSpace("LYO"), Author: p.Actor().Person, Action: action, Mutations: mutations}
	if _, err := p.Store().Append(t.Context(), draft); err != nil {
		t.Fatal(err)
	}
	p.WaitCommitted(t)
}

func TestAFullExportGivesTheSameRecordsInAnEmptySite(t *testing.T) {
	testtier.Slow(t)
	options := site.SiteOptions{Name: "Lyon", Code: "LYO", Person: "Ana", Zone: "Europe/Paris", Sample: true, Tickets: 60, Seed: 1}
	from := apptest.New(t, apptest.WithSite(options), apptest.FrozenAt(exportDay))
	team, zoe := joinTeamHR(t, from), from.Create(t, "person", apptest.Fields{"title": "Zoe"})
	from.Create(t, "person", apptest.Fields{"title": "Ana"})
	council := from.Create(t, "team", apptest.Fields{"title": "Works council", "members": []string{zoe}})
	from.Settle(t)
	from.CreateIncident(t, apptest.Fields{"title": "Not exported, so its number is missing", "restricted_to": council})
	secret := from.CreateIncident(t, apptest.Fields{"title": "Dismissal", "restricted_to": team})
	from.Attach(t, secret, "letter.txt", "text/plain", []byte("Dear Ben"))
	from.Create(t, "task", apptest.Fields{"title": "Dismissal letter", "task_for": secret})
	moveToBerlin(t, from, from.ReportIncident(t).String())
	moveToBerlin(t, from, from.CreateIncident(t, apptest.Fields{"title": "Dismissal in Berlin", "restricted_to": team}))
	from.Merge(t, from.ReportIncident(t), from.ReportIncident(t))
	long := from.ReportIncident(t)
	for n := range 60 {
		from.Comment(t, long.String(), "notes", fmt.Sprint(n, strings.Repeat(" long", 4000)))
	}
	appendEdit(t, from, "edit", record.Mutation{Op: record.OpSet, Record: long, Field: "title", Value: record.Text("A concurrent title")})
	from.Clock.Advance(time.Second)
	from.Edit(t, long.String(), apptest.Fields{"op": "archive"})
	apptest.Post[any](t, from, "/finance/months/2026-01/reopen", apptest.Fields{"reason": "A late invoice"})
	closeMonthsWithRestrictedCost(t, from, team)
	export := exportOf(t, from)

	for _, code := range []string{"LYO", "NEW"} {
		into := emptySite(t, code)
		importWhole(t, into, export)
		assertSameRecords(t, export, from, into)
		assertSameCosts(t, from, into)
		if into.Record(t, secret).WasTransferred() {
			t.Error("the restricted ticket was stored unrestricted first")
		}
	}
}

func TestAFullExportKeepsDerivedDatesInAnotherTimeZone(t *testing.T) {
	options := site.SiteOptions{Name: "Lyon", Code: "LYO", Person: "Ana", Zone: "Asia/Tokyo", Sample: true}
	from, into := apptest.New(t, apptest.WithSite(options), apptest.FrozenAt(exportDay)), emptySite(t, "LYO")
	export, deadline := exportOf(t, from), regexp.MustCompile(`"notice_until","value":\d+`)
	importWhole(t, into, export)
	got, want := deadline.FindAllString(exportOf(t, into), -1), deadline.FindAllString(export, -1)
	if len(want) == 0 || !slices.Equal(got, want) {
		t.Errorf("the notice deadlines are %v, want %v", got, want)
	}
}

func TestAnImportedChangeIsNotAssessedAgain(t *testing.T) {
	from, into := emptySite(t, "LYO"), emptySite(t, "LYO")
	service := from.Create(t, "service", apptest.Fields{"title": "Payroll"})
	id := from.Create(t, "change", apptest.Fields{"title": "Upgrade", "type": "normal", "services": []string{service}, "outage": true})
	from.Settle(t)
	from.Edit(t, service, apptest.Fields{"op": "set", "field": catalog.FieldContinuityClass, "value": "critical"})
	export := exportOf(t, from)
	importWhole(t, into, withoutLines(export, `"kind":"change"`))
	importWhole(t, into, export)
	if risk := into.Record(t, id).Text("risk"); risk != "" {
		t.Errorf("the import gave the change the risk %q", risk)
	}
	into.Edit(t, id, apptest.Fields{"op": "set", "field": "title", "value": "Upgrade the database"})
	into.WaitForField(t, id, "risk", "high")
}

func TestClosedMonthsFollowATeamThatExistsAlready(t *testing.T) {
	from, into, other := emptySite(t, "LYO"), emptySite(t, "LYO"), emptySite(t, "LYO")
	closeMonthsWithRestrictedCost(t, from, joinTeamHR(t, from))
	export := exportOf(t, from)
	into.CreateTeam(t, "HR")
	importWhole(t, into, export)
	assertSameCosts(t, from, into)

	apptest.Post[financeservice.MonthEvent](t, other, "/finance/months/2026-01/close", apptest.Fields{})
	apptest.AssertContains(t, fmt.Sprint(other.Import(t, export).Result.Errors), "closed months of its own")
	apptest.Post[financeservice.MonthEvent](t, other, "/finance/months/2026-02/close", apptest.Fields{})
}

func TestAConvertedTicketSurvivesAnExportAndAMove(t *testing.T) {
	from, into := emptySite(t, "LYO"), emptySite(t, "LYO")
	from.Create(t, "site", apptest.Fields{"title": "Berlin", "code": "BER"})
	id := from.CreateIncident(t, nil)
	from.Comment(t, id, "replies", "In stock")
	request := apptest.Post[struct{ ID string }](t, from, "/tickets/"+id+"/convert", apptest.Fields{"kind": "request"}).ID
	from.Settle(t)
	importWhole(t, into, exportOf(t, from))
	into.Settle(t)
	apptest.AssertContains(t, into.Body(t, "/tickets/"+request), "convertedFrom", "In stock")
	moveToBerlin(t, from, request)
	from.Settle(t)
	apptest.AssertContains(t, from.Body(t, "/tickets/"+from.Services().RecordByNumber("REQ-BER-00001").ID.String()), "In stock")
}

func TestAnImportedMoveIsNotCarriedOutAgain(t *testing.T) {
	from := emptySite(t, "LYO")
	from.Create(t, "site", apptest.Fields{"title": "Berlin", "code": "BER"})
	id := from.ReportIncident(t)
	from.Settle(t)
	moveToBerlin(t, from, id.String())
	export := exportOf(t, from)
	unfinished := regexp.MustCompile(`\{"field":"moved_as"[^}]*\},`).ReplaceAllString(export, "")
	for name, file := range map[string]string{
		"both tickets in one site": withoutLines(export, `"kind":"site"`),
		"only the old ticket":      withoutLines(export, "moved_from"),
		"not forwarded yet":        unfinished,
		"not arrived yet":          withoutLines(unfinished, "moved_from"),
	} {
		into := emptySite(t, "LYO")
		importWhole(t, into, file)
		drafts, err := relocation.MoveEdits(into.Desk(), into.Store(), id, true)
		const incident = `"kind":"incident"`
		got, want := strings.Count(exportOf(t, into), incident), strings.Count(file, incident)
		if got != want || len(drafts) > 0 || err != nil {
			t.Errorf("%s: %d tickets, want %d; the leader proposes %d edits (%v)", name, got, want, len(drafts), err)
		}
	}
}

// In a large file, the leader sees a request or a grant long before its tasks.
func TestImportedRequestsAndGrantsKeepTheirTasks(t *testing.T) {
	options := site.SiteOptions{Name: "Lyon", Code: "LYO", Person: "Ana", Starter: true}
	from, into := apptest.New(t, apptest.WithSite(options), apptest.FrozenAt(exportDay)), emptySite(t, "LYO")
	request := apptest.Post[site.RecordView](t, from, "/forms/laptop/request", apptest.Fields{
		"service": from.CreateLiveService(t, "Computers"), "answers": apptest.Fields{"reason": "new", "model": "standard"},
	}).ID
	waittest.Contains(t, "the export", `"kind":"task"`, func() string { return exportOf(t, from) })
	grant, right := uuid.New(), uuid.MustParse(from.Create(t, "access_right", apptest.Fields{"title": "Payroll"}))
	if _, err := from.Store().Append(t.Context(), record.Draft{
		Space: record.Organisation, Author: from.Actor().Person, Action: "import", Mutations: []record.Mutation{
			{Op: record.OpCreate, Record: grant, Kind: governance.KindGrant},
			{Op: record.OpSet, Record: grant, Field: governance.FieldRight, Value: record.Ref(right)},
			{Op: record.OpSet, Record: grant, Field: governance.FieldHolder, Value: record.Ref(from.Actor().Person)},
			{Op: record.OpTransition, Record: grant, Field: "status", Value: record.Text(governance.Approved)},
		},
	}); err != nil {
		t.Fatal(err)
	}
	runAccessJob(t, from)
	export := exportOf(t, from)
	apptest.AssertContains(t, export, "Grant: ")

	into.Import(t, withoutLines(export, `"kind":"task"`))
	runAccessJob(t, into)
	if draft, err := ticketservice.Fulfil(into.Desk(), into.Store(), into.Record(t, request)); draft != nil || err != nil {
		t.Errorf("the leader creates the tasks anew (%v)", err)
	}
	importWhole(t, into, export)
	into.Clock.Advance(10 * time.Minute)
	runAccessJob(t, into)
	assertSameRecords(t, export, from, into)
}

func runAccessJob(t *testing.T, p *apptest.App) {
	t.Helper()
	p.Settle(t)
	drafts, err := governanceservice.AccessEdits(p.Desk(), "LYO", p.Clock.Now())
	if err == nil {
		_, err = p.Store().Append(t.Context(), drafts...)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func TestATechnicianGainsNothingByImportingAnExport(t *testing.T) {
	from, site := emptySite(t, "LYO"), emptySite(t, "LYO")
	from.Create(t, "site", apptest.Fields{"title": "Berlin", "code": "BER"})
	team := joinTeamHR(t, from)
	moveToBerlin(t, from, from.ReportIncident(t).String())
	from.Attach(t, from.CreateIncident(t, apptest.Fields{"title": "Dismissal", "restricted_to": team}), "a.txt", "text/plain", []byte("a"))
	from.Create(t, "person", apptest.Fields{"title": "Ben", "roles": []string{"administrator"}})
	closeMonthsWithRestrictedCost(t, from, team)

	ben := site.AddDesktop(t, "Ben")
	result := ben.Import(t, exportOf(t, from)).Result
	if result.Create["incident"] != 2 || result.Create["month_close"]+result.Create["cost_statement"] > 0 {
		t.Errorf("the import created %v and rejected %v", result.Create, result.Errors)
	}
	apptest.AssertOmits(t, exportOf(t, site), "site/BER")
	apptest.AssertOmits(t, fmt.Sprint(site.Record(t, ben.Actor().Person.String()).Texts("roles")), "administrator")

	id := uuid.New()
	creation := record.Mutation{Op: record.OpCreate, Record: id, Kind: "incident"}
	for name, mutations := range map[string][]record.Mutation{
		"write as the system": {creation, {Op: record.OpSet, Record: id, Field: "title", Value: record.Text("Forged"), By: uuid.Max}},
		"start a move": {
			creation, {Op: record.OpSet, Record: id, Field: sitemove.FieldMovedAs},
			{Op: record.OpSet, Record: id, Field: sitemove.FieldMovedTo, Value: sitemove.MovedToValue("BER")},
		},
	} {
		if appendEdit(t, ben, "import", mutations...); site.Has(id) {
			t.Fatalf("a technician's import can %s", name)
		}
	}
}
