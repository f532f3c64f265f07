package apptest

import (
	"testing"

	"holdfast/backend/engine/config"
	"holdfast/backend/site/configedit"
)

// PublishFile writes a file of the configuration and publishes the draft. It fails the test if the draft has errors or is not
// published.
func (a *App) PublishFile(t testing.TB, name, text string) {
	t.Helper()
	edited, err := a.Parts().Config.Edit(t.Context(), name, text, a.DraftCommit(t, name))
	if err != nil || len(edited.Problems) > 0 {
		t.Fatalf("editing %s: %v, %+v", name, err, edited.Problems)
	}
	if got := a.Publish(t); got.State != "published" {
		t.Fatalf("the publication is %s", got.State)
	}
}

// AllowSelfApproval turns off the separation of duties, for a test in which one person approves and carries out the same work.
func (a *App) AllowSelfApproval(t testing.TB) {
	t.Helper()
	a.PublishFile(t, config.FileDuties, "change_approval: false\naccess_grants: false\nshared_approver: true\n")
}

// Publish submits the configuration draft for publication and returns the outcome. Errors in the draft and merge conflicts do not fail the
// test; the result's state reports them.
func (a *App) Publish(t testing.TB) configedit.Publication {
	t.Helper()
	publication, err := a.Parts().Config.Publish(t.Context(), "Try it")
	if err != nil {
		t.Fatal(err)
	}
	return publication
}

// DraftCommit returns the commit that an edit of a file in the draft must name as its base. It is empty if the file does not exist yet.
func (a *App) DraftCommit(t testing.TB, name string) string {
	file, err := a.Services().Config.File(t.Context(), name, "")
	if err != nil {
		return ""
	}
	return file.Commit
}
