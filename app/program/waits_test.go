package program

import (
	"testing"

	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/site/storewatch"
)

// waitCommitted waits until the leader has decided every tentative edit on the device.
func waitCommitted(t testing.TB, p *Program) {
	t.Helper()
	waittest.Equal(t, "the number of tentative edits", 0, p.Store().PendingCount)
}

// waitForRecord waits until a record has arrived on the device.
func waitForRecord(t *testing.T, p *Program, id record.ID) {
	t.Helper()
	waittest.True(t, "record "+id.String()+" to arrive", func() bool { return seen(p, id) })
}

// waitForConfiguration waits until the given commit of the configuration is in force on the device.
func waitForConfiguration(t *testing.T, p *Program, commit string) {
	t.Helper()
	waittest.Equal(t, "the configuration in force", commit, func() string { return string(p.site.config.InForce().Commit) })
}

// waitForDraftToFollow waits until the draft of a device that has just joined starts from the version that the founder published. Until
// then it starts from the first commit, whose files differ.
func waitForDraftToFollow(t *testing.T, joined, founder *Program) {
	t.Helper()
	waittest.For(t, "the draft to follow the published configuration", func() (any, bool) {
		draft, err := joined.site.config.Repository().Head(config.Draft)
		return draft, err == nil && draft == founder.site.config.InForce().Commit
	})
}

// awaitStore checks done after every write to the store, so that a benchmark of latency does not measure a polling interval.
func awaitStore(b *testing.B, p *Program, done func() bool) {
	b.Helper()
	if err := storewatch.Until(b.Context(), p.Store(), func() (bool, error) { return done(), nil }); err != nil {
		b.Fatal(err)
	}
}
