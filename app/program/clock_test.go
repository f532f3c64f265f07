package program

import (
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// waitForSyncStatus waits until the sync status satisfies a condition.
func waitForSyncStatus(t *testing.T, p *Program, condition string, accept func(site.SyncStatus) bool) site.SyncStatus {
	t.Helper()
	return waittest.For(t, condition, func() (site.SyncStatus, bool) {
		status := p.site.cluster.Status()
		return status, accept(status)
	})
}

// clockSkewMessage returns what a device reports about a clock that is off.
func clockSkewMessage(status site.SyncStatus) string {
	at := slices.IndexFunc(status.Peers, func(p site.Peer) bool { return p.Error != nil && p.Error.Code == string(fault.ClockSkewed) })
	if at < 0 {
		return ""
	}
	return status.Peers[at].Error.Sentence.String()
}

// TestAClockThatIsTenYearsOff sets a desktop's clock ten years wrong. It still saves, and reports which clocks disagree. Once the clock
// is right, all its edits sync, with the wrong times flagged and capped.
func TestAClockThatIsTenYearsOff(t *testing.T) {
	for name, off := range map[string]time.Duration{"ahead": 87600 * time.Hour, "behind": -87600 * time.Hour} {
		t.Run(name, func(t *testing.T) { tenYearsOff(t, off) })
	}
}

func tenYearsOff(t *testing.T, off time.Duration) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	clock := &manualClock{}
	clock.now.Store(time.Now().UnixMilli())
	q, err := openWith(t, Config{
		Data: t.TempDir(), Version: "test", Listen: "127.0.0.1:0", Wall: clock.wall, Log: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		t.Fatal(err)
	}
	defer closeProgram(t, q)
	invite, err := p.Parts().Cluster.Invite(t.Context(), operations.InviteRequest{Role: "desktop", Hours: 1})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := q.Join(t.Context(), api.JoinOptions{Invite: invite.Text, Person: "Ben"}); err != nil {
		t.Fatal(err)
	}
	waitForSyncStatus(t, q, "the device to be up to date", func(s site.SyncStatus) bool { return s.State == "up_to_date" })
	sharing := q.Parts().Cluster
	if err := sharing.Pause(); err != nil {
		t.Fatal(err)
	}
	clock.advance(off)
	made := createTentativeTicket(t, q)
	if err := sharing.Resume(); err != nil {
		t.Fatal(err)
	}
	said := clockSkewMessage(waitForSyncStatus(t, q, "a warning about the clock", func(s site.SyncStatus) bool {
		return clockSkewMessage(s) != ""
	}))
	if !strings.Contains(said, clock.wall().Format("2006")) || !strings.Contains(said, "Correct the wrong clock") {
		t.Errorf("the desktop does not say what is wrong and what to do: %s", said)
	}
	if state, err := q.site.store.View(made); err != nil || state == nil || q.site.store.PendingCount() != 1 {
		t.Errorf("the desktop does not keep the ticket: %v, %v", state, err)
	}
	if err := sharing.Pause(); err != nil {
		t.Fatal(err)
	}
	clock.advance(-off)
	if err := sharing.Resume(); err != nil {
		t.Fatal(err)
	}
	waitCommitted(t, q)
	checkSynced(t, p, made, off)
}

// createTentativeTicket creates a ticket without waiting for its commit.
func createTentativeTicket(t testing.TB, p *Program) record.ID {
	t.Helper()
	state, err := p.site.desk.Create(t.Context(), p.site.actor(), ticketOf(p))
	if err != nil {
		t.Fatal(err)
	}
	return state.ID
}

// checkSynced checks the ticket on the other device against what was typed, and that its time is plausible.
func checkSynced(t *testing.T, p *Program, made record.ID, off time.Duration) {
	t.Helper()
	state, err := p.site.store.View(made)
	if err != nil || state == nil || state.Shown("title").AsText() != secret || state.Shown("number").AsText() == "" {
		t.Fatalf("the ticket came as %+v: %v", state, err)
	}
	outcome, ok := p.site.store.Outcome(state.Created.Edit)
	if !ok || outcome.Result != record.Applied {
		t.Fatalf("its outcome is %+v", outcome)
	}
	if ahead := off > 0; outcome.Skewed != ahead || state.Created.When().Time().After(time.Now().Add(time.Hour)) {
		t.Errorf("it was made at %v by what others believe, marked: %v", state.Created.When().Time(), outcome.Skewed)
	}
}
