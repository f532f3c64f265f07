package scenario

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/testinput"
	"holdfast/backend/engine/identity"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/site"
)

// The size of the public incident log, and of the generated one.
const (
	loggedTickets = 890
	loggedSteps   = 5998
)

// generateIncidentLog writes a ServiceNow event log in which every incident has several steps, and returns its path.
func generateIncidentLog(t *testing.T) string {
	t.Helper()
	log := []byte("number,incident_state,sys_mod_count,caller_id,opened_by,opened_at,sys_updated_by,sys_updated_at,contact_type," +
		"location,category,subcategory,u_symptom,impact,urgency,priority,assignment_group,assigned_to,closed_code\n")
	states := []string{"New", "Active", "Awaiting Vendor", "Active", "Active", "Resolved", "Closed"}
	for incident := range loggedTickets {
		for step := 0; step*loggedTickets+incident < loggedSteps; step++ {
			log = fmt.Appendf(log, "INC%07d,%s,%d,Caller %d,Ann,01-03-2016 08:00,Bob,01-03-2016 1%[3]d:00,Phone,Lyon,Mail,Box,Symptom %[1]d,"+
				"2 - Medium,2 - Medium,3 - Moderate,Desk,?,?\n", incident, states[step], step, incident%100)
		}
	}
	file := filepath.Join(t.TempDir(), "log.csv")
	writeFile(t, file, log)
	return file
}

//holdfast:exhaustive
func TestImportIncidentLog(t *testing.T) {
	incidentLog := testinput.Shared(t, "data/incident_event_log.csv")
	t.Parallel()
	folder := initSite(t, "LYO", "Ada Lovelace")
	before := statusOf(t, folder)
	plan := importLog(t, folder, incidentLog, "--dry-run").Plan
	if plan == nil || plan.Create["incident"] != loggedTickets || plan.Steps != loggedSteps || len(plan.Errors) != 0 {
		t.Fatalf("the dry run says %+v, want %d incidents with %d steps", plan, loggedTickets, loggedSteps)
	}
	if after := statusOf(t, folder); fmt.Sprint(after.Records) != fmt.Sprint(before.Records) || after.Waiting != before.Waiting {
		t.Errorf("the dry run changed something: %v, before %v", after.Records, before.Records)
	}
	began := time.Now()
	result := importLog(t, folder, incidentLog).Result
	t.Logf("imported in %v, the start of the program included", time.Since(began))
	if fmt.Sprint(result.Create) != fmt.Sprint(plan.Create) || result.Steps != loggedSteps || len(result.Errors) != 0 {
		t.Errorf("the import did %+v, the dry run had announced %+v", result, plan)
	}
	numbered := 0
	for line := range strings.Lines(mustRun(t, "export", "-", "--data", folder)) {
		if strings.Contains(line, `"kind":"incident"`) && strings.Contains(line, `"field":"number"`) {
			numbered++
		}
	}
	if numbered != loggedTickets {
		t.Errorf("%d of %d incidents have a number in an export right behind the import", numbered, loggedTickets)
	}
	d := newDesktop("desktop", folder)
	d.start(t)
	checkImported(t, d, result)
	checkIncident(t, d)
	spaces, _, err := d.frontiers()
	if err != nil {
		t.Fatal(err)
	}
	again := importLog(t, folder, incidentLog).Result
	if len(again.Create) != 0 || again.Change != 0 || again.Steps != 0 {
		t.Errorf("the second import did %+v", again)
	}
	if now, waiting, err := d.frontiers(); err != nil || waiting != 0 || fmt.Sprint(now) != fmt.Sprint(spaces) {
		t.Errorf("the second import led from %v to %v (%v)", spaces, now, err)
	}
	t.Run("an export brought into an empty site gives the same records", func(t *testing.T) { testExport(t, folder) })
}

func importLog(t *testing.T, folder, file string, more ...string) imports.Import {
	t.Helper()
	return mustRunJSON[imports.Import](t, append([]string{"import", "--data", folder, "--as", "servicenow-log", file}, more...)...)
}

func statusOf(t *testing.T, folder string) api.Status {
	t.Helper()
	return mustRunJSON[api.Status](t, "status", "--data", folder)
}

// checkImported counts the records of each kind, and the steps of all incidents in the export.
func checkImported(t *testing.T, d *device, result *imports.ImportPlan) {
	t.Helper()
	records := get[api.Status](t, d, "/status").Records
	if records["incident"] != loggedTickets || d.countIncidents(t) != loggedTickets {
		t.Errorf("there are %d incidents, listed are %d, want %d", records["incident"], d.countIncidents(t), loggedTickets)
	}
	for kind, made := range result.Create {
		if records[kind] < made {
			t.Errorf("%d records of kind %s were made and %d are there", made, kind, records[kind])
		}
	}
	if steps := countSteps(readExport(t, d.folder)); steps != loggedSteps {
		t.Errorf("the incidents' histories have %d steps, want %d", steps, loggedSteps)
	}
	titles := map[string]string{}
	for _, list := range []string{"/people", "/teams"} {
		for _, row := range d.list(t, list) {
			if other, twice := titles[list+row.Title]; twice {
				t.Errorf("%s was made twice: %s and %s", row.Title, other, row.ID)
			}
			titles[list+row.Title] = row.ID
		}
	}
	checkDenseNumbers(t, d, "LYO")
}

// countSteps counts the steps of all incidents in an export.
func countSteps(lines []map[string]any) int {
	steps := 0
	for _, line := range lines {
		items, _ := line["items"].(map[string]any)
		work, _ := items["work"].([]any)
		steps += len(work)
	}
	return steps
}

// checkIncident checks one incident in detail: its four rows become four steps, each with its author and time.
func checkIncident(t *testing.T, d *device) {
	t.Helper()
	var id string
	// A search index that the import had no time to save is rebuilt in the background.
	await(t, "INC0000045 is found by its symptom", syncTimeout, func() bool {
		for _, hit := range get[site.Page](t, d, "/tickets?view=all&q="+url.QueryEscape("Symptom 72")+"&limit=200").Rows {
			view := d.ticket(t, hit.ID)
			if source, _ := fieldOf(t, &view.RecordView, "source").Value.(map[string]any); source["number"] == "INC0000045" {
				id = hit.ID
				if source["made_sla"] != true {
					t.Errorf("the source's made_sla is kept as %v", source["made_sla"])
				}
			}
		}
		return id != ""
	})
	view := d.ticket(t, id)
	if view.Status.Key != "closed" || view.CreatedAt.UTC().Format("02-01-2006 15:04") != "29-02-2016 01:16" {
		t.Errorf("INC0000045 is %s and was created at %v", view.Status.Key, view.CreatedAt)
	}
	var moments []string
	for _, change := range get[site.History](t, d, "/records/"+id+"/history").Changes {
		if change.Field != "status" {
			continue
		}
		who := ""
		if change.By != nil {
			who = change.By.Title
		}
		moments = append(moments, fmt.Sprintf("%v at %s by %s", change.To, change.At.UTC().Format("02-01-2006 15:04"), who))
	}
	want := []string{
		"new at 29-02-2016 01:23 by Updated by 21", "resolved at 29-02-2016 08:53 by Updated by 642",
		"closed at 05-03-2016 12:00 by Updated by 908",
	}
	if !slices.Equal(moments, want) {
		t.Errorf("INC0000045 went through %q, want %q", moments, want)
	}
}

// readExport returns the site's export, one object per line.
func readExport(t *testing.T, folder string) []map[string]any {
	t.Helper()
	file := filepath.Join(t.TempDir(), "export.jsonl")
	mustRun(t, "export", "--data", folder, file)
	var lines []map[string]any
	for raw := range bytes.Lines(readFile(t, file)) {
		var line map[string]any
		if err := json.Unmarshal(raw, &line); err != nil {
			t.Fatalf("a line of the export is no JSON: %v", err)
		}
		lines = append(lines, line)
	}
	return lines
}

func testExport(t *testing.T, folder string) {
	file := filepath.Join(t.TempDir(), "everything.jsonl")
	mustRun(t, "export", "--data", folder, file)
	empty := initSite(t, "LYO", "Grace Hopper")
	result := mustRunJSON[imports.Import](t, "import", "--data", empty, "--as", "jsonl", file).Result
	if len(result.Errors) != 0 {
		t.Fatalf("the export cannot be read back: %+v", result.Errors[0])
	}
	d := newDesktop("second", empty)
	d.start(t)
	await(t, "the import is agreed", commandTimeout, func() bool {
		_, waiting, err := d.frontiers()
		return err == nil && waiting == 0
	})
	importer := get[site.Me](t, d, "/me").Person.ID
	there := map[any]string{}
	sites := 0
	for _, line := range readExport(t, empty) {
		if line["kind"] == identity.Site {
			sites++
		}
		there[line["id"]] = strings.ReplaceAll(comparableLine(t, line), importer, systemAuthor)
	}
	differing := 0
	for _, line := range readExport(t, folder) {
		if line["kind"] == identity.Site {
			continue // This one exists already.
		}
		want := comparableLine(t, line)
		if got := there[line["id"]]; got != want {
			if differing++; differing <= 3 {
				t.Errorf("%v %v came back as\n%s\nwant\n%s", line["kind"], line["id"], got, want)
			}
		}
	}
	if sites != 1 {
		t.Errorf("the site is there %d times", sites)
	}
	if differing > 0 {
		t.Errorf("%d records came back different", differing)
	}
	t.Logf("%d records came back the same", len(there))
}

// comparableLine returns an export line without what differs between sites: the devices, the importer of records that had no author,
// and the time at which a number was assigned.
func comparableLine(t *testing.T, line map[string]any) string {
	t.Helper()
	dropSiteSpecific(line)
	raw, err := json.Marshal(line)
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}

// systemAuthor is the author that an export names for the system's edits.
const systemAuthor = "00000000-0000-0000-0000-000000000000"

func dropSiteSpecific(value any) {
	switch value := value.(type) {
	case map[string]any:
		delete(value, "device")
		if value["rule"] == "number" {
			delete(value, "at")
			delete(value, "by")
		}
		for _, part := range value {
			dropSiteSpecific(part)
		}
	case []any:
		for _, part := range value {
			dropSiteSpecific(part)
		}
	}
}

// TestImportCutOff kills a running import. The next import must complete it.
func TestImportCutOff(t *testing.T) {
	t.Parallel()
	folder := initSite(t, "LYO", "Ada Lovelace")
	incidentLog := generateIncidentLog(t)
	// The command prints its progress too rarely to tell when to stop it, so it hands the file to a desktop that the test can ask.
	d := newDesktop("desktop", folder)
	d.start(t)
	importing := launch(t, "import", "--data", folder, "--as", "servicenow-log", incidentLog)
	await(t, "the first incidents are imported", startTimeout, func() bool {
		return observe(t, "the incidents", get[api.Status](t, d, "/status").Records["incident"]) > 0
	})
	d.running.kill(t)
	importing.awaitEnd(t)
	t.Logf("%d incidents were in when the import was killed", statusOf(t, folder).Records["incident"])
	importLog(t, folder, incidentLog)
	if records := statusOf(t, folder).Records["incident"]; records != loggedTickets {
		t.Errorf("there are %d incidents after the second import, want %d", records, loggedTickets)
	}
	if steps := countSteps(readExport(t, folder)); steps != loggedSteps {
		t.Errorf("the incidents' histories have %d steps, want %d", steps, loggedSteps)
	}
	if again := importLog(t, folder, incidentLog).Result; len(again.Create) != 0 || again.Change != 0 {
		t.Errorf("a third import did %+v", again)
	}
}

func TestImportSkipsUnreadableRows(t *testing.T) {
	t.Parallel()
	folder := initSite(t, "LYO", "Ada Lovelace")
	lines := strings.SplitAfterN(string(readFile(t, generateIncidentLog(t))), "\n", 6)
	lines[2] = strings.Replace(lines[2], "01-03-2016 11:00", "the day before", 1)
	lines[3] = "INC0000000,Resolved\n"
	file := filepath.Join(t.TempDir(), "log.csv")
	writeFile(t, file, []byte(strings.Join(lines[:5], "")))
	end := runHoldfast(t, "import", "--data", folder, "--json", file) // The format is detected from the headings.
	var x imports.Import
	if err := json.Unmarshal([]byte(end.stdout), &x); err != nil || x.Result == nil || end.code != 1 ||
		!strings.Contains(end.stderr, "Lines that cannot be imported: 2.") {
		t.Fatalf("it ended with %d, want 1 as lines failed (%v): %s", end.code, err, end.stderr)
	}
	result := x.Result
	if result.Create["incident"] != 1 || result.Steps != 2 {
		t.Errorf("the readable rows became %+v, want one incident with two steps", result)
	}
	var bad []int
	for _, problem := range result.Errors {
		bad = append(bad, problem.Line)
		if !strings.HasSuffix(problem.Reason.String(), ".") {
			t.Errorf("the reason for line %d is no sentence: %q", problem.Line, problem.Reason)
		}
	}
	if !slices.Equal(bad, []int{3, 4}) {
		t.Errorf("the unreadable lines are reported as %v, want 3 and 4", bad)
	}
	if end := runHoldfast(t, "import", "--data", folder, "--dry-run", file); end.code != 1 || !strings.Contains(end.stdout, "Line 3: ") {
		t.Errorf("people are not told of line 3, or scripts not that lines failed (%d): %s", end.code, end.stdout)
	}
}

// The table has requesters that the site knows, one that it does not know, and a row without a requester.
func TestTableImportMatchesKnownRequesters(t *testing.T) {
	t.Parallel()
	folder := initSite(t, "LYO", "Ada Lovelace")
	file := filepath.Join(t.TempDir(), "tickets.csv")
	writeFile(
		t,
		file,
		[]byte(
			"title,caller,channel,impact,urgency\nNo tone,ada lovelace,Phone,High,High\nNo light,,Phone,Low,Low\nNo heat,Blaise Pascal,Mail,Low,Low\n",
		),
	)
	args := []string{"import", "--data", folder, "--as", "csv", file}
	if text := mustRun(t, append(args, "--dry-run")...); !strings.Contains(
		text, `Line 2: “ada lovelace” matches the existing record Ada Lovelace (Person)`,
	) ||
		!strings.Contains(text, "1 new record has no value for “Requester”.") {
		t.Errorf("the dry run says %s", text)
	}
	result := mustRunJSON[imports.Import](t, args...).Result
	if result.Create["incident"] != 3 || result.Create["person"] != 1 || len(result.Errors) != 0 {
		t.Fatalf("the import did %+v", result)
	}
	d := newDesktop("desktop", folder)
	d.start(t)
	committedNumbers(t, d)
	for _, row := range d.list(t, "/tickets?view=all") {
		view := d.ticket(t, row.ID)
		caller := fieldOf(t, &view.RecordView, "caller").Value
		if row.Title == "No tone" && (caller != d.person || view.Priority.Key != "1") {
			t.Errorf("%s was called in by %v and has priority %s, want %s and 1", row.Title, caller, view.Priority.Key, d.person)
		}
	}
	if people := d.list(t, "/people"); len(people) != 2 {
		t.Errorf("there are %d people, want Ada and Blaise", len(people))
	}
}
