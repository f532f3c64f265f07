package scenario

import (
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"holdfast/app/api"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/backend/web"
)

// commands lists every subcommand of the program.
var commands = []string{
	"init",
	"serve",
	"node",
	"service",
	"invite",
	"join",
	"members",
	"devices",
	"import",
	"export",
	"bundle",
	"sla",
	"status",
	"doctor",
	"audit",
	"backup",
	"backups",
	"restore",
	"recover",
	"rejoin",
	"recovery",
	"recovery-key",
	"runbook",
	"version",
	"openapi",
}

func TestEveryCommandHasHelp(t *testing.T) {
	t.Parallel()
	overview := mustRun(t, "--help")
	for _, command := range commands {
		if !strings.Contains(overview, "\n  "+command+" ") {
			t.Errorf("holdfast --help does not name %s", command)
		}
		help := mustRun(t, command, "--help")
		for _, part := range []string{"Usage:", "holdfast " + command, "--data", "--json"} {
			if !strings.Contains(help, part) {
				t.Errorf("%s --help does not say %q", command, part)
			}
		}
	}
}

func TestWrongCommandLines(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "data")
	for _, args := range [][]string{
		{"frobnicate"}, {"status", "--nonsense"}, {"status", "superfluous"}, {"init"}, {"init", "--site", "LYO", "--name", "Lyon"},
		{"join"}, {"import"}, {"import", "incidents.csv", "--answer", "dates"}, {"export"}, {"node"}, {"node", "--bootstrap"},
		{"invite", "--hours", "many"},
		{"node", "--bootstrap", "--cluster", "Lyon", "--site", "LYO", "--language", "fr"},
		{"bundle", "frobnicate"}, {"bundle", "export"}, {"bundle", "import"}, {"bundle", "inspect"},
		{"bundle", "export", "x", "--part-size", "many"}, {"bundle", "export", "x", "--part-size", "1MB"},
		{"bundle", "export", "x", "--commits", "some"},
	} {
		end := runHoldfast(t, append(args, "--data", folder)...)
		if end.code != 2 || end.stdout != "" || !strings.Contains(end.stderr, "See holdfast --help.") {
			t.Errorf("holdfast %q ended with %d, %q, %q; want 2 and a hint", args, end.code, end.stdout, end.stderr)
		}
	}
}

func TestVersionAndDescription(t *testing.T) {
	t.Parallel()
	if text := mustRun(t, "version"); !strings.HasPrefix(text, "holdfast ") {
		t.Errorf("version says %q", text)
	}
	if mustRunJSON[map[string]string](t, "version")["version"] == "" {
		t.Error("version --json has no version")
	}
	var description struct {
		OpenAPI string         `json:"openapi"`
		Paths   map[string]any `json:"paths"`
	}
	if err := json.Unmarshal([]byte(mustRun(t, "openapi")), &description); err != nil {
		t.Fatal(err)
	}
	if !strings.HasPrefix(description.OpenAPI, "3.1") || description.Paths[web.Base+"/tickets"] == nil {
		t.Errorf("openapi prints version %q with %d paths", description.OpenAPI, len(description.Paths))
	}
}

func TestSampleTicketsComeWithTheirRelatedRecords(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "data")
	if said := mustRun(
		t, "init", "--data", folder, "--site", "LYO", "--name", "Lyon office", "--person", "Ada Lovelace", "--sample",
	); !strings.Contains(
		said,
		"starter pack",
	) {
		t.Errorf("init says %q", said)
	}
	if records := statusOf(t, folder).Records; records["incident"] == 0 || records["service"] == 0 {
		t.Errorf("the site has %v", records)
	}
}

func TestFirstRunWithStarterPack(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "data")
	args := []string{
		"init", "--data", folder, "--site", "LYO", "--name", "Lyon office", "--person", "Ada Lovelace", "--starter", "--sample",
	}
	setup := mustRunJSON[api.Setup](t, args...)
	if !setup.Ready || setup.Site == nil || setup.Site.Code != "LYO" || setup.Person == nil || setup.Person.Title != "Ada Lovelace" {
		t.Errorf("init says %+v", setup)
	}
	status := statusOf(t, folder)
	for _, kind := range []string{"incident", "service", "article", "team", "person", "site"} {
		if status.Records[kind] == 0 {
			t.Errorf("the starter pack has nothing of kind %s: %v", kind, status.Records)
		}
	}
	if end := runHoldfast(t, args...); end.code != 1 || !strings.Contains(end.stderr, "(conflict: ") {
		t.Errorf("a second site on the folder ended with %d: %s", end.code, end.stderr)
	}
}

// TestCommandsWithAndWithoutARunningProgram runs the same commands on a closed data folder and on one that is being served.
func TestCommandsWithAndWithoutARunningProgram(t *testing.T) {
	t.Parallel()
	folder := initSite(t, "LYO", "Ada Lovelace", "--starter", "--sample")
	alone := runEachCommand(t, folder)
	d := newDesktop("desktop", folder)
	d.start(t)
	served := runEachCommand(t, folder)
	if fmt.Sprint(alone) != fmt.Sprint(served) {
		t.Errorf("commands say %v of a folder that nobody has open and %v of one that is served", alone, served)
	}
	made := d.create(t, map[string]any{"title": "Made while the program runs"})
	found := false
	for _, line := range readExport(t, folder) {
		found = found || line["id"] == made.ID
	}
	if !found {
		t.Error("an export does not have what the running program just made")
	}
	if code := d.running.stop(t); code != 0 {
		t.Errorf("the program ended with %d when it was asked to", code)
	}
	if now := statusOf(t, folder).Records["incident"]; now != alone["incident"]+1 {
		t.Errorf("there are %d incidents after the program ended, want %d", now, alone["incident"]+1)
	}
}

// runEachCommand runs each command once and returns the record counts.
func runEachCommand(t *testing.T, folder string) map[string]int {
	t.Helper()
	status := statusOf(t, folder)
	// A background job may just have saved an edit.
	ending, isHealthy := map[string]string{"up_to_date": ".", "sharing": "Syncing…"}[status.State]
	if !isHealthy || !status.Embedded || len(status.Spaces) < 2 || !strings.HasSuffix(status.Sentence.String(), ending) {
		t.Errorf("status says %+v", status.SyncStatus)
	}
	for _, space := range status.Spaces {
		if space.Generation == "" || space.Commit == "" || len(space.Digest) != 64 {
			t.Errorf("status says of a space %+v", space)
		}
	}
	if text := mustRun(t, "status", "--data", folder); !strings.Contains(text, "SPACE") || !strings.Contains(text, "Incidents") {
		t.Errorf("status prints %q", text)
	}
	members := mustRunJSON[site.Members](t, "members", "--data", folder).Members
	if len(members) != 1 || !members[0].Voter {
		t.Errorf("members are %+v, want this device alone", members)
	}
	invite := mustRunJSON[operations.Invite](t, "invite", "--data", folder, "--role", "desktop")
	if invite.Text == "" || len(invite.Addresses) == 0 || invite.Role != "desktop" {
		t.Errorf("the invite is %+v", invite)
	}
	for _, check := range mustRunJSON[operations.DoctorReport](t, "doctor", "--data", folder).Checks {
		if !check.OK {
			t.Errorf("the doctor finds %s: %s", check.Name, check.Sentence)
		}
	}
	if lines := readExport(t, folder); len(lines) == 0 || !strings.HasPrefix(mustRun(t, "export", "--data", folder, "-"), `{"format":`) {
		t.Errorf("the export has %d lines", len(lines))
	}
	if again := importLog(t, folder, generateIncidentLog(t), "--dry-run"); again.Plan.Steps != loggedSteps {
		t.Errorf("a dry run says %+v", again.Plan)
	}
	return status.Records
}

func TestSecondProgramOnOneFolder(t *testing.T) {
	t.Parallel()
	folder := initSite(t, "LYO", "Ada Lovelace")
	first := newDesktop("first", folder)
	first.start(t)
	id := first.create(t, map[string]any{"title": "Made before the second one"}).ID
	for _, args := range [][]string{
		{"serve", "--data", folder, "--listen", "127.0.0.1:0", "--peers", "127.0.0.1:0"},
		{"node", "--data", folder, "--listen", "127.0.0.1:0"},
	} {
		expectFailure(t, "in_use", args...)
	}
	if !first.hasRecord(id) {
		t.Error("the first program no longer shows its ticket")
	}
	first.addComment(t, id, "note", "Still here")
	if notes := mustRun(t, "status", "--data", folder); !strings.Contains(notes, "Incidents") {
		t.Error("commands no longer reach the first program")
	}
}

// This checks the list that the People screen shows.
func TestPeopleAreListedWithTheirRolesAndSites(t *testing.T) {
	t.Parallel()
	d := newDesktop("desktop", initSite(t, "LYO", "Ada Lovelace"))
	d.start(t)
	var made site.RecordView
	d.call(
		t,
		"POST",
		"/records/person",
		map[string]any{"fields": map[string]any{"title": "Blaise Pascal", "site": "PAR", "roles": []string{"technician", "service-owner"}}},
		&made,
	)
	var people map[string]string
	await(t, "two people are listed", syncTimeout, func() bool { // Lists lag behind the store.
		people = map[string]string{}
		for _, row := range d.list(t, "/people") {
			slices.Sort(row.Roles)
			people[row.Title] = row.Site + ": " + strings.Join(row.Roles, ", ")
		}
		return len(people) == 2
	})
	want := map[string]string{"Ada Lovelace": "LYO: Administrator", "Blaise Pascal": "PAR: Service owner, Technician"}
	if !maps.Equal(people, want) {
		t.Errorf("the list shows %v, want %v", people, want)
	}
}
