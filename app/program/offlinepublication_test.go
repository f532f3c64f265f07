package program

import (
	"strings"
	"testing"

	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/config"
	"holdfast/backend/site/conflict"
)

const (
	tableRunbook    = "runbooks/site-cut-off.md"
	overlappingRows = "<<<<<<< overlap\n| Switch | Wait 60 s |\n| Switch | Wait 90 s |\n>>>>>>> overlap\n"
)

// replaceInRunbook replaces a passage of the runbook in p's draft.
func replaceInRunbook(t *testing.T, p *Program, old, new string) {
	t.Helper()
	file, err := p.Services().Config.File(t.Context(), tableRunbook, "")
	if err == nil {
		_, err = p.Parts().Config.Edit(t.Context(), tableRunbook, strings.Replace(file.Text, old, new, 1), file.Commit)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func inForce(p *Program) string { return p.site.config.InForce().Tree[tableRunbook] }

// overtakeBen lets Ben work offline on a runbook's table while Tess publishes a correction of its last row, and then reconnects him.
func overtakeBen(t *testing.T, work func(ben *Program)) (tess, ben *Program) {
	t.Helper()
	tess = foundSite(t, t.TempDir())
	t.Cleanup(func() { closeProgram(t, tess) })
	appendToDraftFile(t, tess, tableRunbook, "\n| Phase | Actions |\n| --- | --- |\n| Prepare | Save the log |\n| Switch | Wait 30 s |\n")
	publish(t, tess)
	ben = joinDesktop(t, tess, t.TempDir())
	t.Cleanup(func() { closeProgram(t, ben) })
	makeAdministrator(t, tess, ben)
	if err := ben.Parts().Cluster.Pause(); err != nil {
		t.Fatal(err)
	}
	work(ben)
	replaceInRunbook(t, tess, "Wait 30 s", "Wait 90 s")
	publish(t, tess)
	if err := ben.Parts().Cluster.Resume(); err != nil {
		t.Fatal(err)
	}
	return tess, ben
}

func TestAnOfflineEditOfTheNextRowIsMergedAndPublished(t *testing.T) {
	t.Parallel()
	tess, ben := overtakeBen(t, func(ben *Program) {
		replaceInRunbook(t, ben, "Save the log", "Print the log")
		publish(t, ben)
	})
	for _, at := range []*Program{tess, ben} {
		waittest.True(t, "both rows to be published", func() bool {
			return strings.HasSuffix(inForce(at), "| Prepare | Print the log |\n| Switch | Wait 90 s |\n")
		})
	}
	waittest.True(t, "no conflict to remain", func() bool {
		actions, err := ben.Services().Parked().Open(t.Context())
		return err == nil && len(actions) == 0
	})
}

func TestTheAuthorIsToldOfAnOfflinePublicationThatIsNotApplied(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ old, published, unpublished, state, rows string }{
		"the same row": {"Wait 30 s", "Wait 60 s", "", "conflict", overlappingRows},
		"a later edit": {"Save the log", "Print the log", "Burn the log", "published", "Burn the log |\n| Switch | Wait 90 s |\n"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tess, ben := overtakeBen(t, func(ben *Program) {
				replaceInRunbook(t, ben, c.old, c.published)
				publish(t, ben)
				if c.unpublished != "" {
					replaceInRunbook(t, ben, c.published, c.unpublished)
				}
			})
			waitForConfiguration(t, ben, tess.site.config.Commit())
			waitCommitted(t, ben)
			ben.site.config.Follow(t.Context())
			v := ben.Services()
			_, actions, err := conflict.Open(t.Context(), conflict.For(v))
			if err != nil || len(actions) != 1 {
				t.Fatalf("Ben has %d sync conflicts, want 1: %v", len(actions), err)
			}
			card, err := conflict.OpenActionView(t.Context(), conflict.For(v), actions[0])
			if err != nil || !card.Mine || !strings.Contains(card.Options.Refusal.String(), "publish it again under Configuration") {
				t.Errorf("the conflict does not say what to do: %+v, %v", card.Options, err)
			}
			if got := card.Reason.Sentence.String(); !strings.Contains(got, "changes “"+config.NameOf(tableRunbook, inForce(ben))+"”") {
				t.Errorf("the conflict does not name the runbook: %s", got)
			}
			if status, err := ben.Parts().Config.Status(t.Context()); err != nil || !status.Draft.Overtaken {
				t.Errorf("the draft's status is %+v, %v", status.Draft, err)
			}
			if got := publish(t, ben).State; got != c.state {
				t.Errorf("publishing again gives %s, want %s", got, c.state)
			}
			if file, err := v.Config.File(t.Context(), tableRunbook, ""); err != nil || !strings.HasSuffix(file.Text, c.rows) {
				t.Errorf("the draft is %q, %v", file.Text, err)
			}
			if actions, err := v.Parked().Open(t.Context()); err != nil || len(actions) != 0 {
				t.Errorf("%d sync conflicts remain: %v", len(actions), err)
			}
		})
	}
}

func TestTwoVersionsOfARowAreNotPublishedUncorrected(t *testing.T) {
	t.Parallel()
	tess, ben := overtakeBen(t, func(ben *Program) { replaceInRunbook(t, ben, "Wait 30 s", "Wait 60 s") })
	waitForConfiguration(t, ben, tess.site.config.Commit())
	if got := publish(t, ben).State; got != "conflict" {
		t.Fatalf("publishing gives %s", got)
	}
	for _, removed := range []string{"<<<<<<< overlap\n| Switch | Wait 60 s |\n", ">>>>>>> overlap\n"} {
		if got := publish(t, ben); got.State != "refused" || len(got.Problems) != 1 || got.Problems[0].File != tableRunbook {
			t.Fatalf("publishing with %q gives %+v", removed, got)
		}
		replaceInRunbook(t, ben, removed, "")
	}
	replaceInRunbook(t, ben, "Wait 90 s", "Wait 75 s")
	if got := publish(t, ben).State; got != "published" {
		t.Errorf("publishing the corrected row gives %s", got)
	}
}

func TestADraftWhoseChangesWereTakenBackFollowsThePublishedVersion(t *testing.T) {
	t.Parallel()
	_, ben := overtakeBen(t, func(ben *Program) {
		replaceInRunbook(t, ben, "Save the log", "Print the log")
		replaceInRunbook(t, ben, "Print the log", "Save the log")
	})
	waittest.True(t, "the draft to follow", func() bool {
		file, err := ben.Services().Config.File(t.Context(), tableRunbook, "")
		return err == nil && strings.Contains(file.Text, "Wait 90 s")
	})
}

func TestADraftWithChangesOfItsOwnGetsWhatIsPublished(t *testing.T) {
	t.Parallel()
	tess, ben := overtakeBen(t, func(ben *Program) { replaceInRunbook(t, ben, "Save the log", "Print the log") })
	const added = "runbooks/tapes.md"
	waitForConfiguration(t, ben, tess.site.config.Commit())
	if _, err := tess.Parts().Config.Edit(t.Context(), added, "---\ntitle: Tapes\n---\nChange them.\n", ""); err != nil {
		t.Fatal(err)
	}
	publish(t, tess)
	waittest.True(t, "the draft to have the new runbook", func() bool {
		_, err := ben.Services().Config.File(t.Context(), added, "")
		return err == nil
	})
	if status, err := ben.Parts().Config.Status(t.Context()); err != nil || status.Draft.Changed != 1 || len(status.Notices) > 0 {
		t.Errorf("the draft is %+v with the notices %v: %v", status.Draft, status.Notices, err)
	}
	if strings.Contains(inForce(ben), "Print the log") {
		t.Error("the draft was published")
	}
	publish(t, ben)
	waittest.True(t, "both rows to be published", func() bool {
		return strings.HasSuffix(inForce(tess), "| Prepare | Print the log |\n| Switch | Wait 90 s |\n")
	})
}

func TestADraftThatCannotBeMergedNamesTheFileThatWasPublishedSince(t *testing.T) {
	t.Parallel()
	tess, ben := overtakeBen(t, func(ben *Program) { replaceInRunbook(t, ben, "Wait 30 s", "Wait 60 s") })
	waitForConfiguration(t, ben, tess.site.config.Commit())
	status, err := ben.Parts().Config.Status(t.Context())
	if err != nil || len(status.Notices) != 1 || status.Notices[0].File != tableRunbook {
		t.Errorf("the notices are %v: %v", status.Notices, err)
	}
}
