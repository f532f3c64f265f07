package recordtests_test

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/automation"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site/configedit"
	"holdfast/backend/site/configsync"
)

const folderMigration = "folder-migration"

func taggingRule(tag string) string {
	return "label: " + tag + "\nwhen: [created]\nthen:\n  tags: [" + tag + "]\n"
}

func dashboardFile(label string) string {
	return "label: " + label + "\nperiod: 30d\ntiles: [{figure: created}]\n"
}

func configurationOf(p *apptest.App) *configsync.Service {
	return p.Parts().Config.(*configsync.Service)
}

// commitVerbatim commits files at exactly their paths, as 0.4 and git do. An empty text deletes a file.
func commitVerbatim(t *testing.T, p *apptest.App, files config.Tree, parents ...config.Hash) config.Hash {
	t.Helper()
	var edits []config.FileEdit
	for _, file := range slices.Sorted(maps.Keys(files)) { // The former folders come last, so that no other edit removes their files.
		edits = append(edits, config.FileEdit{Path: file, Content: files[file], Remove: files[file] == ""})
	}
	info := config.CommitInfo{Author: "Ana", Email: p.Actor().Person.String(), At: p.Clock.Now(), Message: "Edit"}
	commit, err := configurationOf(p).Repository().Commit(t.Context(), parents, edits, info)
	if err != nil {
		t.Fatal(err)
	}
	return commit
}

// submitVerbatim saves the publication of a commit in place of the version in force.
func submitVerbatim(t *testing.T, p *apptest.App, commit config.Hash) {
	t.Helper()
	service := configurationOf(p)
	from := service.InForce().Commit
	pack, err := service.Repository().Pack(t.Context(), []config.Hash{from}, []config.Hash{commit})
	if err == nil {
		_, err = p.Desk().Publish(t.Context(), p.Actor(), string(from), string(commit), pack)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// publishVerbatim publishes files at exactly their paths, with further parents if it stands for a merge.
func publishVerbatim(t *testing.T, p *apptest.App, files config.Tree, merged ...config.Hash) config.Hash {
	t.Helper()
	commit := commitVerbatim(t, p, files, append([]config.Hash{configurationOf(p).InForce().Commit}, merged...)...)
	submitVerbatim(t, p, commit)
	waittest.Equal(t, "the version in force", string(commit), configurationOf(p).Commit)
	return commit
}

func setDraft(t *testing.T, p *apptest.App, commit config.Hash) {
	t.Helper()
	if err := configurationOf(p).Repository().SetHead(config.Draft, commit); err != nil {
		t.Fatal(err)
	}
}

// migrateFolders runs the job, and returns the paths that the resulting version changes, each with the kind of change.
func migrateFolders(t *testing.T, leader *apptest.App) (changes []string) {
	t.Helper()
	before := configurationOf(leader).Commit()
	leader.RunJobs(t, folderMigration)
	configurationOf(leader).Follow(t.Context())
	diffs, err := configurationOf(leader).Diff(t.Context(), before, config.Main)
	if err != nil {
		t.Fatal(err)
	}
	for _, diff := range diffs {
		changes = append(changes, diff.Path+" "+diff.Status)
	}
	return changes
}

// ruleLabels returns the labels of the rules in force, in their order.
func ruleLabels(p *apptest.App) string {
	var labels []string
	for _, rule := range p.Desk().Rulebook().Automation {
		labels = append(labels, rule.Label)
	}
	return strings.Join(labels, " ")
}

func TestMovedRulesKeepTheirOrderKeysAndRuns(t *testing.T) {
	ana := apptest.New(t, apptest.Frozen())
	publishVerbatim(t, ana, config.Tree{
		"automation/m.yaml": taggingRule("first"), "automation/z.yaml": taggingRule("second"), "chat-rules/m.yaml": taggingRule("third"),
		"chat-rules/a.yaml":     "label: quiet\nwhen: [quiet]\nafter: 2 hours\nthen:\n  note: Still open\n",
		"dashboards/board.yaml": dashboardFile("Hidden"), "extended-dashboards/board.yaml": dashboardFile("Shown"),
	})
	id := ana.CreateIncident(t, nil)
	failureOfRun(t, ana, id, 3)
	ana.Clock.Advance(3 * time.Hour)
	ana.RunJobs(t, "follow-up", "timed-transitions")
	failureOfRun(t, ana, id, 4)
	want := []string{
		"automation/a.chat-rule.yaml added", "automation/m.chat-rule.yaml added", "chat-rules/a.yaml removed", "chat-rules/m.yaml removed",
		"dashboards/board.yaml changed", "extended-dashboards/board.yaml removed",
	}
	if got := migrateFolders(t, ana); !slices.Equal(got, want) {
		t.Fatalf("the migration changes %q", got)
	}
	if again := migrateFolders(t, ana); len(again) > 0 {
		t.Errorf("a second migration changes %q", again)
	}
	if got := ruleLabels(ana); got != "first second quiet third" {
		t.Errorf("the rules are %s", got)
	}
	ana.RunJobs(t)
	var keys []string
	for _, item := range ana.CommittedRecord(t, id).Fields[automation.Field].Items {
		if run := automation.DecodeRun(item.ID, item.Value); run.Completes == (record.ID{}) {
			keys = append(keys, run.Rule)
		}
	}
	if slices.Sort(keys); !slices.Equal(keys, []string{"chat-rules/a", "chat-rules/m", "m", "z"}) {
		t.Errorf("the runs are %q", keys)
	}
	if failure := failureOfRun(t, ana, ana.CreateIncident(t, nil), 3); failure != "" {
		t.Errorf("a moved rule fails: %s", failure)
	}
	apptest.AssertContains(t, ana.Body(t, "/dashboards"), "Shown")
	apptest.AssertOmits(t, ana.Body(t, "/dashboards"), "Hidden")
	apptest.AssertContains(t, ana.Body(t, "/config/log"), "Move all rules to automation/")
	apptest.AssertOmits(t, ana.Body(t, "/config"), "chat-rules/", "extended-dashboards/")
}

func TestAMovedRuleKeepsItsPublisherAndConfirmation(t *testing.T) {
	ana, manager, _ := managedOffice(t)
	confirmed, limited := taggingRule("confirmed"), taggingRule("limited")
	publishVerbatim(t, manager, config.Tree{"chat-rules/a.yaml": confirmed, "chat-rules/b.yaml": limited})
	awaitConfigurationOf(t, ana, manager)
	complaint := apptest.Fields{"restricted_to": ana.CreateTeam(t, "HR", ana)}
	failureOfRun(t, ana, ana.CreateIncident(t, complaint), 2)
	ana.Settle(t)
	storedKey := fmt.Sprintf("chat-rules/a.yaml %x", sha256.Sum256([]byte(confirmed)))
	apptest.Post[any](t, ana, automationReview, apptest.Fields{"key": storedKey})
	if moves := migrateFolders(t, ana); len(moves) != 4 {
		t.Fatalf("the migration changes %q", moves)
	}
	if person, _ := ana.Desk().Rulebook().Publisher("automation/b.chat-rule.yaml"); person != manager.Actor().Person {
		t.Errorf("the publisher is %s", person)
	}
	id := ana.CreateIncident(t, complaint)
	failureOfRun(t, ana, id, 2)
	if tags := ana.CommittedRecord(t, id).Texts("tags"); !slices.Equal(tags, []string{"confirmed"}) {
		t.Errorf("the restricted ticket has the tags %q", tags)
	}
}

func TestDraftsAndOfflinePublicationsFollowTheMove(t *testing.T) {
	for name, isSubmitted := range map[string]bool{"a draft": false, "an offline publication": true} {
		t.Run(name, func(t *testing.T) {
			ana, manager, _ := managedOffice(t)
			base := publishVerbatim(t, ana, config.Tree{"chat-rules/a.yaml": taggingRule("old"), "chat-rules/b.yaml": taggingRule("gone")})
			awaitConfigurationOf(t, manager, ana)
			manager.GoOffline(t)
			configurationOf(manager).Follow(t.Context())
			draft := commitVerbatim(t, manager, config.Tree{
				"chat-rules/a.yaml": taggingRule("edited"), "chat-rules/b.yaml": "", "chat-rules/c.yaml": taggingRule("added"),
			}, base)
			setDraft(t, manager, draft)
			if isSubmitted {
				submitVerbatim(t, manager, draft)
			}
			migrateFolders(t, ana)
			manager.GoOnline(t)
			if !isSubmitted {
				awaitConfigurationOf(t, manager, ana)
				manager.Publish(t)
			}
			waittest.Equal(t, "the rules", "edited added", func() string { return ruleLabels(ana) })
			if left := migrateFolders(t, ana); len(left) > 0 {
				t.Errorf("the publication has written to a former folder: %q", left)
			}
		})
	}
}

func TestFormerPathsAndVersionsKeepWorkingAfterTheMove(t *testing.T) {
	ana := apptest.New(t)
	publishVerbatim(t, ana, config.Tree{"chat-rules/a.yaml": taggingRule("one")})
	second := publishVerbatim(t, ana, config.Tree{"chat-rules/a.yaml": taggingRule("two")})
	migrateFolders(t, ana)
	expect := func(labels string, moves int) {
		t.Helper()
		if got := migrateFolders(t, ana); len(got) != moves || ruleLabels(ana) != labels {
			t.Fatalf("the rules are %q after the migration of %q, want %q", ruleLabels(ana), got, labels)
		}
	}
	for _, commit := range []string{configurationOf(ana).Commit(), string(second)} {
		if _, err := configurationOf(ana).Revert(t.Context(), commit); err != nil {
			t.Fatal(err)
		}
	}
	ana.Publish(t)
	expect("one", 0)
	ana.PublishFile(t, "chat-rules/a.yaml", taggingRule("script"))
	expect("script", 0)
	publishVerbatim(t, ana, config.Tree{"chat-rules/a.yaml": taggingRule("git")})
	expect("git", 2)
}

func TestNothingThatAnOutdatedNodeCannotReadIsPublished(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable())
	publishVerbatim(t, ana, config.Tree{"chat-rules/a.yaml": taggingRule("a")})
	ana.AddOutdatedNode(t)
	ana.PublishFile(t, "automation/b.yaml", taggingRule("b"))
	if moves := migrateFolders(t, ana); len(moves) > 0 || ruleLabels(ana) != "b a" {
		t.Errorf("the rules are %q after the migration of %q", ruleLabels(ana), moves)
	}
	service := configurationOf(ana)
	for file, text := range map[string]string{
		"automation/b.yaml":           taggingRule("b") + "  chat: [{channel: Operations, text: Hello}]\n",
		"automation/a.chat-rule.yaml": taggingRule("edited"),
		"dashboards/board.yaml":       dashboardFile("Board"),
	} {
		if _, err := service.Edit(t.Context(), file, text, ana.DraftCommit(t, file)); err != nil {
			t.Fatal(err)
		}
		if _, err := service.Publish(t.Context(), "Try it"); !fault.Is(err, fault.NewerFormat) {
			t.Errorf("publishing %s gives %v", file, err)
		}
		if err := service.Discard(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	board := metrics.Dashboard{Key: "board", Label: "Board", Roles: []string{}, Period: "30d", Tiles: []metrics.Tile{{Figure: "created"}}}
	apptest.AssertContains(t, ana.Request(t, http.MethodPut, "/dashboards/board", board).Body.String(), "version 0.5")
	if status := apptest.Get[configedit.ConfigStatus](t, ana, "/config"); status.Draft.Changed > 0 {
		t.Errorf("the refused dashboard is left in the draft: %+v", status.Draft)
	}
}
