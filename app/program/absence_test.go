//holdfast:serial

package program

import (
	"fmt"
	"log/slog"
	"sync/atomic"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/app/device/prefs"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// openLater opens a program whose clock runs ahead by what has passed.
func openLater(t *testing.T, folder string, passed *atomic.Int64) *Program {
	t.Helper()
	wall := func() time.Time { return time.Now().Add(time.Duration(passed.Load())) }
	p, err := openWith(t, Config{Data: folder, Version: "test", Listen: "127.0.0.1:0", Wall: wall, Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func saveTickets(t *testing.T, p *Program, count int) []record.EditID {
	t.Helper()
	ids, err := p.currentSite().store.Append(t.Context(), ticketDrafts(t, 0, count, p.currentSite().actor().Person)...)
	if err != nil {
		t.Fatal(err)
	}
	return ids
}

// TestADeviceThatWasAwayFor400DaysLosesNothing is scenario 14 on whole programs: certificates have expired, the node keeps its log for
// 30 days, and 300 edits wait on the desktop.
func TestADeviceThatWasAwayFor400DaysLosesNothing(t *testing.T) {
	t.Parallel()
	var passed atomic.Int64
	open := func(folder string) *Program { return openLater(t, folder, &passed) }
	home, away := t.TempDir(), t.TempDir()
	p := open(home)
	defer func() { closeProgram(t, p) }()
	if err := p.Prefs().Update(func(s *prefs.Settings) { s.KeepLogDays = 30 }); err != nil {
		t.Fatal(err)
	}
	if _, err := p.CreateSite(t.Context(), site.SiteOptions{
		Name: "Lyon office", Code: "LYO", Person: "Ana", BerlinCalendar: true,
	}); err != nil {
		t.Fatal(err)
	}
	invite, err := p.Parts().Cluster.Invite(t.Context(), operations.InviteRequest{Role: "desktop", Hours: 1})
	if err != nil {
		t.Fatal(err)
	}
	other := open(away)
	defer func() { closeProgram(t, other) }()
	if _, err := other.Join(t.Context(), api.JoinOptions{Invite: invite.Text, Person: "Ben"}); err != nil {
		t.Fatal(err)
	}
	lyon := record.SiteSpace("LYO")
	save := func(at *Program, count int) []record.EditID { return saveTickets(t, at, count) }
	save(p, 10)
	waittest.For(t, "commit 10 on the other device", func() (any, bool) {
		commit := other.currentSite().store.Frontier(lyon).Commit
		return commit, commit >= 10
	})
	if err := other.Parts().Cluster.Pause(); err != nil {
		t.Fatal(err)
	}
	waiting := save(other, 300)
	stood := other.currentSite().store.Frontier(lyon).Commit
	closeProgram(t, other)
	save(p, 100)
	waitCommitted(t, p)
	closeProgram(t, p)

	passed.Store(int64(400 * 24 * time.Hour))
	p = open(home)
	waittest.For(t, "the log to be trimmed", func() (any, bool) {
		start, err := p.currentSite().store.LogStart(lyon)
		return start, err == nil && start > stood+1
	})
	other = open(away)
	if got := other.currentSite().store.PendingCount(); got != 300 {
		t.Fatalf("%d edits wait, want 300", got)
	}
	if err := other.Parts().Cluster.Resume(); err != nil {
		t.Fatal(err)
	}
	waittest.For(t, "the device to catch up", func() (any, bool) {
		s := other.currentSite().store
		return fmt.Sprintf("%d tentative edits, frontier %+v", s.PendingCount(), s.Frontier(lyon)), s.PendingCount() == 0 &&
			s.Frontier(lyon).Commit > stood && s.Frontier(lyon) == p.currentSite().store.Frontier(lyon)
	})
	for _, id := range waiting {
		if outcome, decided := other.currentSite().store.Outcome(id); !decided || outcome.Result != record.Applied {
			t.Fatalf("the edit %s came to %v", id, outcome)
		}
	}
	if findings, err := other.currentSite().store.Verify(t.Context()); err != nil || len(findings) > 0 {
		t.Error(findings, err)
	}
}
