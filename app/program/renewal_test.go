package program

import (
	"log/slog"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/sync/enrol"
)

// TestCertificatesAreRenewed opens two devices again when a third of their certificates' time is over: both continue with new ones, at
// once and after another start.
func TestCertificatesAreRenewed(t *testing.T) {
	var ahead atomic.Int64
	wall := func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
	open := func(folder string) *Program {
		p, err := openWith(t, Config{Data: folder, Version: "test", Listen: "127.0.0.1:0", Wall: wall, Log: slog.New(slog.DiscardHandler)})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = p.Close() }) // a second close does nothing
		return p
	}
	folders := []string{filepath.Join(t.TempDir(), "founder"), filepath.Join(t.TempDir(), "desktop")}
	founder, desktop := open(folders[0]), open(folders[1])
	if _, err := founder.CreateSite(t.Context(), site.SiteOptions{Name: "Lyon office", Code: "LYO", Person: "Ana"}); err != nil {
		t.Fatal(err)
	}
	invite, err := founder.Parts().Cluster.Invite(t.Context(), operations.InviteRequest{Role: "desktop", Hours: 1})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := desktop.Join(t.Context(), api.JoinOptions{Invite: invite.Text, Person: "Ben"}); err != nil {
		t.Fatal(err)
	}
	closeProgram(t, desktop)
	closeProgram(t, founder)

	ahead.Store(int64(enrol.CertificateValidity / 2))
	founder, desktop = open(folders[0]), open(folders[1])
	due := wall().Add(enrol.CertificateValidity - time.Hour)
	for _, p := range []*Program{founder, desktop} {
		waitForRenewal(t, p, due)
	}
	identity := desktop.site.replica.Trust.Identity()
	closeProgram(t, desktop)
	if again := open(folders[1]).site.replica.Trust.Identity(); !again.Expires.Equal(identity.Expires) || again.Person != identity.Person {
		t.Errorf("after another start the certificate says %+v, want %+v", again, identity)
	}
}

// waitForRenewal waits until the certificate of p expires later than due.
func waitForRenewal(t *testing.T, p *Program, due time.Time) {
	t.Helper()
	ticker := time.NewTicker(5 * time.Millisecond)
	defer ticker.Stop()
	for end := time.Now().Add(20 * time.Second); !p.site.replica.Trust.Identity().Expires.After(due); <-ticker.C {
		if time.Now().After(end) {
			t.Fatalf("the certificate still expires on %v", p.site.replica.Trust.Identity().Expires)
		}
	}
}

// TestALongAbsentLaptopFindsAMovedNode keeps a laptop away for over a year while its node moves. An invite gives the new address, and
// the laptop's edits sync.
func TestALongAbsentLaptopFindsAMovedNode(t *testing.T) {
	t.Parallel()
	var ahead atomic.Int64
	wall := func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
	open := func(folder, listen string, role Role) *Program {
		p, err := openWith(t, Config{
			Data: folder, Version: "test", Listen: listen, Wall: wall, Role: role, Log: slog.New(slog.DiscardHandler),
		})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = p.Close() })
		return p
	}
	home, away := filepath.Join(t.TempDir(), "node"), filepath.Join(t.TempDir(), "laptop")
	node, laptop := open(home, "127.0.0.1:0", Node), open(away, "127.0.0.1:0", Desktop)
	if _, err := node.CreateSite(t.Context(), site.SiteOptions{Name: "Lyon office", Code: "LYO", Person: "Ana"}); err != nil {
		t.Fatal(err)
	}
	if _, err := laptop.Join(t.Context(), api.JoinOptions{Invite: inviteFor(t, node, "desktop"), Person: "Ben"}); err != nil {
		t.Fatal(err)
	}
	waitCaughtUp(t, laptop, node)
	closeProgram(t, node)
	written := createTentativeTicket(t, laptop)
	closeProgram(t, laptop)

	ahead.Store(int64(enrol.CertificateValidity + 40*24*time.Hour))
	node, laptop = open(home, "127.0.0.2:0", Node), open(away, "127.0.0.1:0", Desktop)
	if _, err := laptop.Join(t.Context(), api.JoinOptions{Invite: inviteFor(t, node, "desktop")}); err != nil {
		t.Fatal(err)
	}
	waitForRecord(t, node, written)
}
