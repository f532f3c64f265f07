package configtest_test

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/goccy/go-yaml"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/testtier"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/priority"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm"
	"holdfast/backend/service/sla"
)

func starter(t testing.TB) config.Tree {
	t.Helper()
	tree, err := config.Starter()
	if err != nil {
		t.Fatal(err)
	}
	return tree
}

func load(t testing.TB, tree config.Tree) *config.Configuration {
	t.Helper()
	made, problems := itsm.ConfigSchema().Load(tree)
	if len(problems) > 0 {
		t.Fatalf("problems %+v", problems)
	}
	return made
}

func TestStarterWorkflows(t *testing.T) {
	made := load(t, starter(t))
	states := map[string]string{
		"incident": "new assigned in_progress on_hold resolved closed cancelled",
		"request":  "new awaiting_approval approved in_fulfilment on_hold fulfilled closed cancelled rejected",
	}
	for kind, want := range states {
		var keys []string
		for _, s := range made.Workflows[kind].States() {
			keys = append(keys, s.Key)
		}
		if got := strings.Join(keys, " "); got != want {
			t.Errorf("%s: %s", kind, got)
		}
	}
	incident := made.Workflows["incident"]
	if got := incident.Required("in_progress", "resolved"); !slices.Equal(got, []string{"service", "resolution_code", "resolution_text"}) {
		t.Errorf("resolving needs %v", got)
	}
	if got := incident.Required("", incident.Initial()); !slices.Equal(got, []string{"title", "caller", "channel"}) {
		t.Errorf("a new incident needs %v", got)
	}
	if incident.Phase("on_hold") != workflow.Paused || incident.Allowed("closed", "in_progress") == nil ||
		incident.Allowed("new", "resolved") == nil {
		t.Error("the life cycle of incidents is not the agreed one")
	}
	if made.Workflows["request"].MayTake("awaiting_approval", "approved", []string{"technician"}) {
		t.Error("a technician approves requests")
	}
}

// Checks the transitions that the starter workflows allow and those that they forbid.
func TestRequestAndIncidentTransitions(t *testing.T) {
	made := load(t, starter(t))
	for _, c := range []struct {
		kind, from, to string
		required       []string // in addition to what the ticket has; nil if the transition is refused
	}{
		{"request", "new", "awaiting_approval", []string{}},
		{"request", "new", "in_fulfilment", []string{"team"}},
		{"request", "awaiting_approval", "approved", []string{}},
		{"request", "awaiting_approval", "rejected", []string{"reject_reason"}},
		{"request", "awaiting_approval", "in_fulfilment", nil},
		{"request", "rejected", "new", []string{}},
		{"request", "rejected", "approved", nil},
		{"request", "approved", "cancelled", []string{"cancel_reason"}},
		{"request", "in_fulfilment", "on_hold", []string{"hold_reason"}},
		{"request", "in_fulfilment", "cancelled", []string{"cancel_reason"}},
		{"request", "fulfilled", "cancelled", nil},
		{"request", "in_fulfilment", "fulfilled", []string{"resolution_text"}},
		{"request", "fulfilled", "closed", []string{}},
		{"request", "closed", "in_fulfilment", nil},
		{"incident", "new", "assigned", []string{"team", "assignee"}},
		{"incident", "in_progress", "on_hold", []string{"hold_reason"}},
		{"incident", "in_progress", "cancelled", []string{"cancel_reason"}},
		{"incident", "resolved", "in_progress", []string{}},
		{"incident", "resolved", "cancelled", nil},
		{"incident", "closed", "in_progress", nil},
	} {
		machine := made.Workflows[c.kind]
		err := machine.Allowed(c.from, c.to)
		if (err == nil) != (c.required != nil) {
			t.Errorf("%s from %s to %s: %v", c.kind, c.from, c.to, err)
			continue
		}
		for _, field := range c.required {
			if !slices.Contains(machine.Required(c.from, c.to), field) {
				t.Errorf("%s from %s to %s does not ask for %s", c.kind, c.from, c.to, field)
			}
		}
	}
	for kind, closing := range map[string]string{"incident": "resolved", "request": "fulfilled"} {
		if made.Workflows[kind].Phase(closing) != workflow.Resolved {
			t.Errorf("%s: the clock does not stop in %s", kind, closing)
		}
	}
}

// The German starter differs only in the texts that people read.
func TestTheGermanStarterHasTheSameRules(t *testing.T) {
	tree, err := config.StarterIn(i18n.For("de"))
	if err != nil {
		t.Fatal(err)
	}
	load(t, tree)
	english := starter(t)
	if len(tree) != len(english) {
		t.Errorf("%d files in German, %d in English", len(tree), len(english))
	}
	alike := []string{
		"calendars/always.yaml", "sla/standard.yaml", "classes/laptop.yaml", "classes/tablet.yaml", "classes/server.yaml",
		"classes/cluster.yaml",
	}
	for file, text := range english {
		if tree[file] == text && !strings.HasPrefix(file, "mappings/") && !slices.Contains(alike, file) {
			t.Errorf("%s is in English", file)
		}
		if strings.HasSuffix(file, ".yaml") {
			if want, got := rulesOf(t, text), rulesOf(t, tree[file]); !reflect.DeepEqual(got, want) {
				t.Errorf("%s says otherwise in German:\n%v\nwant\n%v", file, got, want)
			}
		}
	}
}

// rulesOf returns the content of a file without its display texts.
func rulesOf(t *testing.T, text string) any {
	t.Helper()
	var file any
	if err := yaml.Unmarshal([]byte(text), &file); err != nil {
		t.Fatal(err)
	}
	return withoutTexts(file)
}

func withoutTexts(value any) any {
	switch value := value.(type) {
	case map[string]any:
		for key, inner := range value {
			switch key {
			case "label", "means", "description", "done", "name", "title", "subcategory", "text", "body", "hold_reason", "hint", "once",
				"monthly", "reply", "part", "reason", "plan", "test_plan", "backout_plan":
				value[key] = "text"
			case "note": // a text in an action, but a flag in a canned response
				if _, isText := inner.(string); isText {
					value[key] = "text"
				}
			case "unit": // two units have German names
				if english, isGerman := map[any]string{"HE": "U", "Zoll": "in"}[inner]; isGerman {
					value[key] = english
				}
			case "subcategories", "tags", "services":
				value[key] = len(inner.([]any))
			default:
				value[key] = withoutTexts(inner)
			}
		}
	case []any:
		for i := range value {
			value[i] = withoutTexts(value[i])
		}
	}
	return value
}

func TestStarterValues(t *testing.T) {
	made := load(t, starter(t))
	if key, ok := made.Priorities.Priority("1", "3"); !ok || key != "3" || made.Priorities.Label("1") != "Critical" {
		t.Errorf("priority %q", key)
	}
	if made.Policy.May([]string{"technician"}, "config.publish").Allowed ||
		!made.Policy.May([]string{"technician"}, "ticket.import").Allowed {
		t.Error("a technician may publish, or may not import")
	}
	policy, promise, ok := made.SLA.Choose("incident", "", "1")
	if !ok || policy.Key != "standard" || promise.Resolution != (sla.Target{Amount: 4, Unit: sla.Hours}) ||
		promise.Calendar.Key() != "always" {
		t.Errorf("promise %+v", promise)
	}
	office := made.Calendars["office"]
	if due, err := sla.Due(
		office, time.Date(2026, 12, 23, 17, 0, 0, 0, office.Zone()), sla.Target{Amount: 5, Unit: sla.Hours}, nil,
	); err != nil ||
		!due.Due.Equal(time.Date(2026, 12, 24, 12, 0, 0, 0, office.Zone())) {
		t.Errorf("due %v, %v", due.Due, err)
	}
	mapping := made.Mappings["servicenow-log"]
	if mapping.DateLayout != "02-01-2006 15:04" || mapping.Missing != "?" || mapping.States["Awaiting Evidence"] != "on_hold" ||
		mapping.Zone != time.UTC {
		t.Errorf("mapping %+v", mapping)
	}
	for _, r := range made.Runbooks {
		if r.Title == "" || !strings.HasPrefix(r.Body, "# ") || r.Minutes == 0 || len(r.Roles) == 0 {
			t.Errorf("runbook %+v", r)
		}
	}
	for field, want := range map[string]int{
		"status": 7, "impact": 3, "priority": 5, "category": 11, "channel": 6, "roles": 9, "hours": 2, "sla": 3, "title": 0,
	} {
		if got := made.Choices("incident", field); len(got) != want {
			t.Errorf("%s: %d choices, want %d: %v", field, len(got), want, got)
		}
	}
}

// Each case changes one file and gives the expected position ("@word" means at that word), message and allowed values.
func TestProblemsNameFileLineAndWhatIsAllowed(t *testing.T) {
	cases := []struct {
		file, old, new string
		place          string
		what, allowed  string
	}{
		{
			"workflows/incident.yaml",
			"    phase: paused",
			"    phase: pausd",
			"@pausd",
			"“phase” must be one of: open, paused, resolved, closed.",
			"open paused resolved closed",
		},
		{"workflows/incident.yaml", "    label: On hold", "    lable: On hold", "", `Fill in “label”, which is required.`, ""},
		{
			"workflows/incident.yaml",
			"    to: assigned\n    label: Assign",
			"    to: assignd\n    label: Assign",
			"",
			`There is no status “assignd”.`,
			"new assigned",
		},
		{
			"workflows/incident.yaml", "  - from: resolved\n    to: closed\n    label: Close\n", "", "",
			`The status “closed” cannot be reached`, "",
		},
		{
			"workflows/request.yaml", "roles: [service-owner,", "roles: [service-ower,", "", `There is no role “service-ower”.`,
			"requester technician",
		},
		{"workflows/request.yaml", "    initial: true\n", "", "3:3", "no initial status", ""},
		{"priorities.yaml", `  - ["2", "3", "4"]`, `  - ["2", "1", "4"]`, "", "would lower the priority here.", ""},
		{"priorities.yaml", `  - ["3", "4", "5"]`, `  - ["3", "4", "6"]`, "", `There is no priority “6”.`, "1 2 3 4 5"},
		{"priorities.yaml", `  - ["3", "4", "5"]`, `  - ["3", "4"]`, "", "Priorities: 2, urgencies: 3", ""},
		{"roles.yaml", `may: ["*"]`, `may: [ticket.edit, ticket.edit`, "", "cannot be read as YAML", ""},
		{"categories.yaml", "  - key: hardware", "  - key: access", "", `“access” is defined twice.`, ""},
		{"choices.yaml", "    - key: email", "    - key: phone", "", `“phone” is defined twice.`, ""},
		{"calendars/office.yaml", "zone: Europe/Berlin", "zone: Europe/Berlim", "2:7", `There is no time zone “Europe/Berlim”`, ""},
		{"calendars/office.yaml", "monday: [08:00-18:00]", "monday: [8-18]", "4:12", `“8-18” is not a time range`, ""},
		{"calendars/office.yaml", "date: 2026-12-24", "date: 2026-02-30", "", `“2026-02-30” is not a date`, ""},
		{"calendars/office.yaml", "to: 12-26", "to: 26-12", "", `“26-12” is not a month and a day`, ""},
		{"sla/standard.yaml", "calendar: office", "calendar: offce", "4:11", `There is no calendar “offce”.`, "always none office"},
		{"sla/standard.yaml", "resolution: 4 hours", "resolution: 4", "", `The target “4” has no unit.`, "minutes hours"},
		{
			"sla/standard.yaml", "resolution: 3 working days", "resolution: 3 days", "", `The target “3 days” has an unknown unit.`,
			"minutes hours",
		},
		{"sla/standard.yaml", `  - priority: "2"`, `  - priority: "7"`, "", `There is no priority “7”.`, "1 2 3 4 5"},
		{"sla/standard.yaml", `  - priority: "2"`, `  - priority: "1"`, "", `The SLA targets for the priority “1” are defined twice.`, ""},
		{"sla/standard.yaml", "default: true", "default: perhaps", "3:10", "“default” must be true or false.", ""},
		{"templates/password-reset.yaml", "category: access", "category: acess", "", `There is no choice “acess”.`, "access hardware"},
		{"mappings/servicenow-log.yaml", "Resolved: resolved", "Resolved: solved", "", `There is no status “solved”.`, "new assigned"},
		{"mappings/servicenow-log.yaml", "DD-MM-YYYY hh:mm", "day first", "", `“day first” is not a date format`, ""},
		{"runbooks/site-cut-off.md", "minutes: 45", "minutes: soon", "5:10", "“minutes” must be a whole number.", ""},
		{"runbooks/site-cut-off.md", "roles: [technician,", "roles: [techie,", "4:9", `There is no role “techie”.`, "requester"},
		{"runbooks/site-cut-off.md", "---\ntitle", "title", "1:1", "A runbook must start with front matter", ""},
	}
	for _, c := range cases {
		t.Run(c.file+" "+c.new, func(t *testing.T) {
			tree := starter(t)
			if strings.Count(tree[c.file], c.old) == 0 {
				t.Fatalf("%s has no %q", c.file, c.old)
			}
			tree[c.file] = strings.Replace(tree[c.file], c.old, c.new, 1)
			if word, marked := strings.CutPrefix(c.place, "@"); marked {
				c.place = positionOf(tree[c.file], word)
			}
			made, problems := itsm.ConfigSchema().Load(tree)
			if made != nil || len(problems) == 0 {
				t.Fatal("it was accepted")
			}
			p := problems[max(
				0, slices.IndexFunc(problems, func(p config.Problem) bool { return strings.Contains(p.What.String(), c.what) }),
			)]
			if p.File != c.file || !strings.Contains(p.What.String(), c.what) ||
				!strings.HasPrefix(strings.Join(p.Allowed, " "), c.allowed) {
				t.Errorf("got %+v", p)
			}
			if got := fmt.Sprintf("%d:%d", p.Line, p.Column); c.place != "" && got != c.place {
				t.Errorf("found at %s, want %s", got, c.place)
			}
			if at := strings.Split(tree[c.file], "\n"); p.Line < 1 || p.Line > len(at) {
				t.Errorf("line %d of %d", p.Line, len(at))
			}
		})
	}
}

// positionOf returns the line and column of the first occurrence of a word.
func positionOf(content, word string) string {
	before, _, _ := strings.Cut(content, word)
	return fmt.Sprintf("%d:%d", strings.Count(before, "\n")+1, len(before)-strings.LastIndexByte(before, '\n'))
}

// An unknown name may come from a newer release. It is ignored with a notice, and the configuration stays valid.
func TestUnknownNamesAreNotices(t *testing.T) {
	for _, c := range []struct{ file, old, new, what, allowed string }{
		{
			"workflows/incident.yaml", "    label: On hold", "    label: On hold\n    colour: red",
			`“colour” is not recognised here and is ignored.`, "key label phase initial required",
		},
		{
			"workflows/incident.yaml", "    required: [hold_reason]", "    required: [hold_reasn]",
			`There is no field “hold_reasn”. It is ignored.`, "number former_numbers title",
		},
		{
			"roles.yaml", "may: [ticket.create]", "may: [ticket.create, rocket.launch]",
			`There is no permission “rocket.launch”, so this entry grants nothing.`, "ticket.create",
		},
		{"templates/password-reset.yaml", "  title: Cannot", "  titel: Cannot", `There is no field “titel”. It is ignored.`, ""},
		{"calendars/office.yml", "", "x: y\n", "This file name is not recognised, so the file is ignored.", "calendars/*.yaml"},
	} {
		tree := starter(t)
		tree[c.file] = strings.Replace(tree[c.file], c.old, c.new, 1)
		made := load(t, tree)
		if len(made.Notices) != 1 {
			t.Fatalf("%s: %+v", c.new, made.Notices)
		}
		if p := made.Notices[0]; p.File != c.file || p.What.String() != c.what ||
			!strings.HasPrefix(strings.Join(p.Allowed, " "), c.allowed) {
			t.Errorf("%s: %+v", c.new, p)
		}
	}
}

func TestABuiltInWorkflowIsReplacedUnderEitherPath(t *testing.T) {
	place := itsm.ConfigSchema().StoredPath("workflows/problem.yaml")
	if place != "workflows/kinds/problem.yaml" || itsm.ConfigSchema().StoredPath("workflows/incident.yaml") != "workflows/incident.yaml" ||
		itsm.ConfigSchema().StoredPath("sla/x.yaml") != "sla/x.yaml" {
		t.Fatalf("kept at %s", place)
	}
	const cycle = "states:\n  - {key: new, label: Noticed, phase: open, initial: true}\n  - {key: done, label: Done, phase: closed}\ntransitions:\n  - {from: new, to: done, label: End}\n"
	for _, file := range []string{place, "workflows/problem.yaml"} {
		tree := starter(t)
		tree[file] = cycle
		made := load(t, tree)
		if made.Workflows["problem"] == nil || made.Workflows["problem"].Label("new") != "Noticed" || len(made.Notices) != 0 {
			t.Errorf("%s: %+v", file, made.Notices)
		}
	}
}

// Whoever may work on tickets may work on problems too, until a role names them.
func TestALaterKindInheritsItsRightsUntilARoleNamesIt(t *testing.T) {
	tree := starter(t)
	delete(tree, "rights/roles.yaml") // so that problems inherit
	made := load(t, tree)
	if !made.Policy.May([]string{"technician"}, "problem.edit").Allowed || made.Policy.May([]string{"requester"}, "problem.edit").Allowed {
		t.Error("the rights on tickets do not hold for problems")
	}
	tree["rights/problems.yaml"] = "rights:\n  - role: service-manager\n    may: [problem.*]\n"
	made = load(t, tree)
	if made.Policy.May([]string{"technician"}, "problem.edit").Allowed ||
		!made.Policy.May([]string{"service-manager"}, "problem.edit").Allowed ||
		len(made.Notices) != 0 {
		t.Errorf("a role names the kind and nothing changes: %+v", made.Notices)
	}
	delete(tree, "rights/problems.yaml")
	tree["roles.yaml"] = strings.Replace(tree["roles.yaml"], "may: [ticket.create]", "may: [ticket.create, problem.create]", 1)
	made = load(t, tree)
	if len(made.Notices) != 0 || !made.Policy.May([]string{"requester"}, "problem.create").Allowed {
		t.Errorf("roles.yaml does not grant the permission: %+v", made.Notices)
	}
}

func TestSLAOptionsFile(t *testing.T) {
	tree := starter(t)
	tree["levels/standard.yaml"] = "keep_informed: true\nwhen_reopened: begins anew\napproval: 4 hours\n" +
		"agreements:\n  - {team: Network, within: 2 hours, priorities: [\"1\"]}\n"
	_, promise, found := load(t, tree).SLA.Choose("incident", "", "1")
	if !found || !promise.Options.KeepInformed || !promise.Options.RestartOnReopen || promise.Approval.String() != "4 hours" {
		t.Fatalf("promised %+v", promise)
	}
	if agreed, calendar := promise.TargetFor(sla.Agreement, "Network"); agreed.String() != "2 hours" || calendar != nil {
		t.Errorf("the network team has %s", agreed)
	}
	if !slices.Equal(promise.Options.Steps, sla.DefaultReminders()) {
		t.Errorf("steps %v", promise.Options.Steps)
	}
	if _, other, _ := load(t, tree).SLA.Choose("incident", "", "2"); len(other.Agreements) > 0 {
		t.Errorf("of another priority: %+v", other.Agreements)
	}
	tree["levels/standard.yaml"] = "steps:\n  - clock: resolution\n    at: [50%, 75%, 30 minutes before, 2 hours after]\n"
	if _, promise, _ := load(t, tree).SLA.Choose("incident", "", "1"); len(promise.Options.Steps) != 4 {
		t.Errorf("steps %v", promise.Options.Steps)
	}
	tree["levels/standard.yaml"] = "steps:\n  - {clock: resolution, at: [soon]}\nagreements:\n  - {team: Network, within: 2 days}\n"
	if _, problems := itsm.ConfigSchema().Load(tree); len(problems) != 2 || problems[0].Line != 2 || problems[1].Line != 4 {
		t.Errorf("problems %+v", problems)
	}
}

func TestTimeRangesInFlowMappings(t *testing.T) {
	tree := starter(t)
	tree["calendars/nested.yaml"] = "label: Nested\nzone: UTC\nweek: {monday: [08:00-12:00, 13:00-17:00]}\n" +
		"exceptions:\n  - {date: 2026-12-24, name: Half a day, windows: [08:00-12:00]}\n"
	made, problems := itsm.ConfigSchema().Load(tree)
	if len(problems) > 0 {
		t.Fatal(problems)
	}
	monday := time.Date(2026, 12, 21, 0, 0, 0, 0, time.UTC)
	if open := made.Calendars["nested"].OpenBetween(monday, monday.AddDate(0, 0, 7)); open != 12*time.Hour {
		t.Errorf("open for %s, want 12 hours", open)
	}
}

func TestFilesThatAreMissing(t *testing.T) {
	tree := starter(t)
	tree["surveys/close.yaml"] = "a folder of a newer version"
	load(t, tree)
	delete(tree, "roles.yaml")
	_, problems := itsm.ConfigSchema().Load(tree)
	if len(problems) != 1 || problems[0].File != "roles.yaml" || !strings.Contains(problems[0].What.String(), "The file is missing.") {
		t.Errorf("%+v", problems)
	}
	if made, problems := itsm.ConfigSchema().Load(nil); made != nil || len(problems) != 6 {
		t.Errorf("nothing at all: %+v", problems)
	}
}

func TestTicketDefaults(t *testing.T) {
	tree := starter(t)
	if got := load(t, tree).Priorities.Defaults(); got != (priority.Defaults{Impact: "3", Urgency: "2"}) {
		t.Errorf("of the starter: %+v", got)
	}
	delete(tree, "defaults/tickets.yaml")
	if got := load(t, tree).Priorities.Defaults(); got != (priority.Defaults{Impact: "3", Urgency: "2"}) {
		t.Errorf("of a configuration from before there was the file: %+v", got)
	}
	tree["defaults/tickets.yaml"] = "urgency: \"3\"\n"
	if got := load(t, tree).Priorities.Defaults(); got != (priority.Defaults{Impact: "3", Urgency: "3"}) {
		t.Errorf("of a file that names one: %+v", got)
	}
	tree["defaults/tickets.yaml"] = "urgency: \"3\"\nimpact: high\n"
	_, problems := itsm.ConfigSchema().Load(tree)
	if len(problems) != 1 || problems[0].File != "defaults/tickets.yaml" || problems[0].Line != 2 || len(problems[0].Allowed) != 3 {
		t.Errorf("an impact that there is not: %+v", problems)
	}
}

func TestOnlyOneServiceLevelIsTheDefault(t *testing.T) {
	tree := starter(t)
	tree["sla/critical.yaml"] += "default: true\n"
	_, problems := itsm.ConfigSchema().Load(tree)
	if len(problems) != 1 || problems[0].File != "sla/standard.yaml" ||
		!strings.Contains(problems[0].What.String(), `“critical” already is`) {
		t.Errorf("%+v", problems)
	}
}

func TestAllProblemsAreReportedAtOnce(t *testing.T) {
	tree := starter(t)
	tree["roles.yaml"] += "  - key: extra\n    label: Extra\n    may: [fly]\n  - key: more\n    lable: More\n    may: []\n"
	tree["priorities.yaml"] = strings.Replace(tree["priorities.yaml"], `  - ["3", "4", "5"]`, `  - ["3", "4", "6"]`, 1)
	tree["sla/request.yaml"] = strings.ReplaceAll(tree["sla/request.yaml"], "1 hour", "1")
	_, problems := itsm.ConfigSchema().Load(tree)
	var places []string
	for _, p := range problems {
		places = append(places, fmt.Sprintf("%s:%d", p.File, p.Line))
	}
	if !slices.IsSorted(places) || len(problems) != 3 {
		t.Errorf("%+v", problems)
	}
}

func TestSchemasDescribeEveryFileOfTheStarter(t *testing.T) {
	for file := range starter(t) {
		if s, ok := itsm.ConfigSchema().Describe(file); !ok || s.Means.IsZero() {
			t.Errorf("%s has no description", file)
		}
	}
	if _, ok := itsm.ConfigSchema().Describe("surveys/x.yaml"); ok {
		t.Error("an unknown file is described")
	}
	if len(itsm.ConfigSchema().Files()) != 43 {
		t.Errorf("%d descriptions", len(itsm.ConfigSchema().Files()))
	}
}

func TestHostileYAMLIsRefusedAtOnce(t *testing.T) {
	bomb := "roles: &a [x, x, x, x, x, x, x, x, x]\n"
	for i := range 9 {
		bomb += fmt.Sprintf("b%d: &b%d [*a, *a, *a, *a, *a, *a, *a, *a]\n", i, i)
	}
	for name, content := range map[string]string{
		"aliases": bomb, "brackets": "roles: " + strings.Repeat("[", 200_000), "brackets on lines": strings.Repeat("[\n", 100_000),
		"dashes": "roles:\n" + strings.Repeat("- ", 900), "questions": strings.Repeat("? ", 900),
		"long":   "roles: " + strings.Repeat("x", 300_000),
		"braces": strings.Repeat("{a: ", 400), "tag": "roles: !!binary aGVsbG8=\n", "tab": "roles:\n\t- key: x\n",
		"two":     "roles: []\n---\nroles: []\n",
		"nothing": "", "comment": "# nothing\n", "null": "roles:\n", "twice": "roles: []\nroles: []\n", "deep": nestedYAML(60),
		"not a map": "- a\n",
	} {
		tree := starter(t)
		tree["roles.yaml"] = content
		start := time.Now()
		made, problems := itsm.ConfigSchema().Load(tree)
		if made != nil || len(problems) == 0 {
			t.Errorf("%s: accepted", name)
		}
		if took := time.Since(start); took > 3*time.Second {
			t.Errorf("%s: took %s", name, took)
		}
	}
}

func nestedYAML(levels int) string {
	var b strings.Builder
	for i := range levels {
		b.WriteString(strings.Repeat(" ", i) + "a:\n")
	}
	return b.String()
}

func FuzzLoad(f *testing.F) {
	testtier.Slow(f)
	original, err := config.Starter()
	if err != nil {
		f.Fatal(err)
	}
	paths := slices.Sorted(maps.Keys(original))
	for i, path := range paths {
		f.Add(uint8(i), original[path])
	}
	f.Add(uint8(0), "a: [\n- ? *b\n")
	f.Fuzz(func(t *testing.T, which uint8, content string) {
		tree := maps.Clone(original)
		path := paths[int(which)%len(paths)]
		tree[path] = content
		made, problems := itsm.ConfigSchema().Load(tree)
		if (made == nil) == (len(problems) == 0) {
			t.Fatalf("neither or both: %v", problems)
		}
		for _, p := range problems {
			if p.File == "" || p.Line < 1 || p.Column < 1 || p.What.IsZero() {
				t.Fatalf("a problem without a place or words: %+v", p)
			}
		}
	})
}
