package program

import (
	"strings"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site/configedit"
)

// appendToDraftFile appends text to one file of p's draft.
func appendToDraftFile(t *testing.T, p *Program, name, text string) {
	t.Helper()
	config := p.Parts().Config
	file, err := config.File(t.Context(), name, "")
	if err != nil {
		t.Fatal(err)
	}
	edited, err := config.Edit(t.Context(), name, file.Text+text, file.Commit)
	if err != nil {
		t.Fatal(err)
	}
	if len(edited.Problems) > 0 {
		t.Fatal(edited.Problems)
	}
}

func publish(t *testing.T, p *Program) configedit.Publication {
	t.Helper()
	publication, err := p.Parts().Config.Publish(t.Context(), "Try it")
	if err != nil {
		t.Fatal(err)
	}
	return publication
}

// makeAdministrator makes the person of other an administrator, and waits until other knows and has p's configuration.
func makeAdministrator(t *testing.T, p, other *Program) {
	t.Helper()
	waitForDraftToFollow(t, other, p)
	person := other.site.actor().Person
	waittest.True(t, "the person to reach the first device", func() bool { return known(p, person) })
	_, err := p.site.desk.Edit(t.Context(), p.site.actor(), desk.Intent{Record: person, Mutations: []record.Mutation{
		{Op: record.OpAdd, Field: identity.FieldRoles, Value: record.Text(membership.RoleAdministrator)},
	}})
	if err != nil {
		t.Fatal(err)
	}
	waittest.For(t, "the administrator role to reach the other device", func() (any, bool) {
		may, err := other.site.desk.May(person, []string{"config.publish"})
		return may, err == nil && may["config.publish"]
	})
}

func known(p *Program, id record.ID) bool {
	state, err := p.site.store.View(id)
	return err == nil && state != nil
}

const (
	category = "  - key: drones\n    label: Drones\n    subcategories: [Rotor]\n"
	runbook  = "\nAsk the pilot first.\n"
)

// A publication moves two branches, and the program may be killed in between. The draft must not then show what others published as its
// own changes.
func TestAStopBetweenTwoBranchesLeavesADraftThatFollows(t *testing.T) {
	folder := t.TempDir()
	p := foundSite(t, folder)
	repository := p.site.config.Repository()
	before, err := repository.Head(config.Draft)
	if err != nil {
		t.Fatal(err)
	}
	appendToDraftFile(t, p, "runbooks/site-cut-off.md", runbook)
	publish(t, p)
	waittest.For(t, "the draft to follow the publication", func() (any, bool) {
		draft, err := repository.Head(config.Draft)
		return draft, err == nil && draft != before && draft == p.site.config.InForce().Commit
	})
	if err := repository.SetHead(config.Draft, before); err != nil {
		t.Fatal(err)
	}
	closeProgram(t, p)
	p = openAt(t, folder)
	defer closeProgram(t, p)
	status, err := p.Parts().Config.Status(t.Context())
	if err != nil || status.Draft.Changed != 0 {
		t.Errorf("the draft changes %d files: %v", status.Draft.Changed, err)
	}
}

func TestPublicationsThatMeetAreMerged(t *testing.T) {
	testtier.Slow(t)
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	other := joinDesktop(t, p, t.TempDir())
	defer closeProgram(t, other)
	makeAdministrator(t, p, other)
	if err := other.Parts().Cluster.Pause(); err != nil {
		t.Fatal(err)
	}
	appendToDraftFile(t, other, "runbooks/site-cut-off.md", runbook)
	if got := publish(t, other).State; got != "waiting" {
		t.Errorf("offline, the publication is %s, want waiting", got)
	}
	appendToDraftFile(t, p, "categories.yaml", category)
	if got := publish(t, p).State; got != "published" {
		t.Errorf("the publication is %s, want published", got)
	}
	if err := other.Parts().Cluster.Resume(); err != nil {
		t.Fatal(err)
	}
	both := func(at *Program) func() bool {
		return func() bool {
			tree := at.site.config.InForce().Tree
			return strings.Contains(tree["categories.yaml"], "drones") && strings.Contains(tree["runbooks/site-cut-off.md"], "pilot")
		}
	}
	waittest.True(t, "both publications to be in force", both(p))
	waittest.True(t, "both publications to be in force", both(other))
	commit := p.site.config.InForce().Commit
	if theirs := other.site.config.InForce().Commit; theirs != commit {
		t.Errorf("one desktop is at %s, the other at %s", commit, theirs)
	}
	version, err := p.site.config.Repository().Version(commit)
	if err != nil {
		t.Fatal(err)
	}
	if len(version.Parents) != 2 {
		t.Errorf("the merge has %d parents, want 2", len(version.Parents))
	}
}

// Publishing twice before either is decided causes no conflict with oneself, whether or not others publish meanwhile.
func TestSeveralPublicationsThatWait(t *testing.T) {
	testtier.Slow(t)
	for name, other := range map[string]string{"nobody else publishes": "", "somebody publishes meanwhile": category} {
		t.Run(name, func(t *testing.T) {
			p := foundSite(t, t.TempDir())
			defer closeProgram(t, p)
			away := joinDesktop(t, p, t.TempDir())
			defer closeProgram(t, away)
			makeAdministrator(t, p, away)
			if err := away.Parts().Cluster.Pause(); err != nil {
				t.Fatal(err)
			}
			for _, line := range []string{"First.\n", "Second.\n"} {
				appendToDraftFile(t, away, "runbooks/site-cut-off.md", line)
				if got := publish(t, away).State; got != "waiting" {
					t.Errorf("offline, the publication is %s, want waiting", got)
				}
			}
			if got := publish(t, away).State; got != "waiting" {
				t.Errorf("what waits and is published once more is %s, want waiting", got)
			}
			if other != "" {
				appendToDraftFile(t, p, "categories.yaml", other)
				publish(t, p)
			}
			if err := away.Parts().Cluster.Resume(); err != nil {
				t.Fatal(err)
			}
			for _, at := range []*Program{p, away} {
				waittest.True(t, "all publications to be in force", func() bool {
					tree := at.site.config.InForce().Tree
					return strings.Contains(tree["runbooks/site-cut-off.md"], "First.\nSecond.\n") &&
						strings.Contains(tree["categories.yaml"], other)
				})
			}
			if left, err := away.site.config.OvertakenPublications(t.Context()); err != nil || len(left) != 0 {
				t.Errorf("%d publications are left behind: %v", len(left), err)
			}
		})
	}
}

func TestTechniciansKeepADraftButDoNotPublish(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	other := joinDesktop(t, p, t.TempDir())
	defer closeProgram(t, other)
	waitForDraftToFollow(t, other, p)
	appendToDraftFile(t, other, "categories.yaml", category)
	_, err := other.Parts().Config.Publish(t.Context(), "Mine")
	if !fault.Is(err, fault.Forbidden) {
		t.Errorf("got %v, want %s", err, fault.Forbidden)
	}
	status, err := other.Parts().Config.Status(t.Context())
	if err != nil || status.Draft.Changed != 1 {
		t.Errorf("%d files of the draft are changed, want 1: %v", status.Draft.Changed, err)
	}
}

func TestWhatDoesNotValidateIsNotPublished(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	config := p.Parts().Config
	file, err := config.File(t.Context(), "roles.yaml", "")
	if err != nil {
		t.Fatal(err)
	}
	edited, err := config.Edit(t.Context(), "roles.yaml", file.Text+"  - key: broken\n", file.Commit)
	if err != nil || len(edited.Problems) == 0 || edited.Problems[0].Line == 0 {
		t.Fatalf("problems %v, %v", edited.Problems, err)
	}
	before := p.site.config.InForce().Commit
	if got := publish(t, p); got.State != "refused" || len(got.Problems) == 0 {
		t.Errorf("the publication is %s with %v, want refused", got.State, got.Problems)
	}
	if p.site.config.InForce().Commit != before {
		t.Error("something else is in force now")
	}
}

func TestPublishedCategoriesAreOffered(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	appendToDraftFile(t, p, "categories.yaml", category)
	if got := publish(t, p).State; got != "published" {
		t.Fatalf("the publication is %s", got)
	}
	offered := false
	for _, choice := range p.Services().Config.Published().Choices("incident", "category") {
		offered = offered || choice.Key == "drones"
	}
	if !offered {
		t.Error("the new category is not offered")
	}
}

// publishConflicting makes two desktops publish different lines at the same place from the same version, the second one offline. It
// returns both publications.
func publishConflicting(t *testing.T, p, other *Program, name string) (first, second configedit.Publication) {
	t.Helper()
	makeAdministrator(t, p, other)
	if err := other.Parts().Cluster.Pause(); err != nil {
		t.Fatal(err)
	}
	appendToDraftFile(t, other, name, "\nBen: ask the pilot first.\n")
	second = publish(t, other)
	appendToDraftFile(t, p, name, "\nAna: ask the tower first.\n")
	first = publish(t, p)
	if first.State != "published" || second.State != "waiting" {
		t.Fatalf("the publications are %s and %s", first.State, second.State)
	}
	if err := other.Parts().Cluster.Resume(); err != nil {
		t.Fatal(err)
	}
	waitForConfiguration(t, other, first.Commit)
	waitCommitted(t, other)
	return first, second
}

// Scenario 29: two devices publish from one base. One swap succeeds; the other device is told that the branch moved, sees the
// difference and resolves it. Both histories reach all devices.
func TestOfTwoPublicationsFromOneBaseOneSucceeds(t *testing.T) {
	t.Parallel()
	const name = "runbooks/site-cut-off.md"
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	other := joinDesktop(t, p, t.TempDir())
	defer closeProgram(t, other)
	first, second := publishConflicting(t, p, other, name)
	again := publish(t, other)
	if again.State != "conflict" || len(again.Conflicts) != 1 || again.Conflicts[0] != name {
		t.Fatalf("the one that was overtaken is told %+v", again)
	}
	if left, err := other.site.config.OvertakenPublications(t.Context()); err != nil || len(left) > 0 {
		t.Fatalf("the unreviewed merge would be resubmitted for %v: %v", left, err)
	}
	diff, err := other.Services().Config.Diff(t.Context(), first.Commit, "")
	if err != nil || len(diff) != 1 || diff[0].Path != name {
		t.Fatalf("what differs is %+v, %v", diff, err)
	}
	said := ""
	for _, line := range diff[0].Lines {
		said += line.Op + line.Text + "\n"
	}
	if !strings.Contains(said, " Ana: ask the tower first.") || !strings.Contains(said, "+Ben: ask the pilot first.") {
		t.Errorf("the difference is\n%s", said)
	}
	last := publish(t, other)
	if last.State != "published" && last.State != "merged" {
		t.Fatalf("settled, it is %+v", last)
	}
	waitForConfiguration(t, p, last.Commit)
	for _, at := range []*Program{p, other} {
		if head, err := at.site.config.Repository().Head(config.Main); err != nil || string(head) != last.Commit {
			t.Errorf("the branch stands at %s, %v", head, err)
		}
		for _, commit := range []string{first.Commit, second.Commit} {
			if above, err := at.site.config.Repository().IsAncestor(config.Hash(commit), config.Hash(last.Commit)); err != nil || !above {
				t.Errorf("%s is not in the history: %v", commit, err)
			}
		}
		if tree := at.site.config.InForce().Tree[name]; !strings.Contains(tree, "Ana: ask") || !strings.Contains(tree, "Ben: ask") {
			t.Errorf("published is %q", tree)
		}
	}
}

// Scenario 30: a runbook that two desktops edited offline is merged on a third one. The merge has both as parents, and all end on it.
func TestAThirdDesktopMergesWhatTwoWrote(t *testing.T) {
	t.Parallel()
	const name = "runbooks/site-cut-off.md"
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	other, third := joinDesktop(t, p, t.TempDir()), joinDesktop(t, p, t.TempDir())
	defer closeProgram(t, other)
	defer closeProgram(t, third)
	makeAdministrator(t, p, third)
	first, second := publishConflicting(t, p, other, name)
	waittest.For(t, "the second publication to arrive", func() (error, bool) {
		_, err := third.site.config.Repository().Version(config.Hash(second.Commit))
		return err, err == nil
	})
	waitForConfiguration(t, third, first.Commit)
	merged, err := third.Parts().Config.Merge(t.Context(), second.Commit)
	if err != nil || merged.State != "conflict" || len(merged.Conflicts) != 1 {
		t.Fatalf("merging gives %+v, %v", merged, err)
	}
	last := publish(t, third)
	if last.State != "published" {
		t.Fatalf("the merge is %+v", last)
	}
	for _, at := range []*Program{p, other, third} {
		waitForConfiguration(t, at, last.Commit)
		version, err := at.site.config.Repository().Version(config.Hash(last.Commit))
		if err != nil || len(version.Parents) != 2 || string(version.Parents[0]) != first.Commit ||
			string(version.Parents[1]) != second.Commit {
			t.Errorf("the merge has the parents %v, want %s and %s: %v", version.Parents, first.Commit, second.Commit, err)
		}
		if text := at.site.config.InForce().Tree[name]; !strings.Contains(text, "Ana: ask") || !strings.Contains(text, "Ben: ask") {
			t.Errorf("published is %q", text)
		}
	}
}

// TestCreatingADraftFileDoesNotOverwriteOne checks that an author who saw no such file cannot overwrite one that somebody created
// meanwhile, or that could not be read.
func TestCreatingADraftFileDoesNotOverwriteOne(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	config := p.Parts().Config
	const name = "runbooks/new.md"
	first, err := config.Edit(t.Context(), name, "---\ntitle: New\n---\n\nFirst.\n", "")
	if err != nil || len(first.Problems) > 0 {
		t.Fatal(first.Problems, err)
	}
	if _, err := config.Edit(t.Context(), name, "---\ntitle: New\n---\n\nSecond.\n", ""); !fault.Is(err, fault.Conflict) {
		t.Errorf("writing over a file that was not seen gives %v", err)
	}
	if file, err := config.File(t.Context(), name, ""); err != nil || !strings.Contains(file.Text, "First.") {
		t.Errorf("the file holds %q, %v", file.Text, err)
	}
}
