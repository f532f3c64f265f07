package program

import (
	"os"
	"path/filepath"
	"testing"

	"holdfast/app/recovery"
)

// TestNothingThatWasTypedStaysBehindAWipe checks that a wipe also erases what a recovery or a rejoin has set aside, because that holds
// user data too.
func TestNothingThatWasTypedStaysBehindAWipe(t *testing.T) {
	folder := t.TempDir()
	p := foundSite(t, folder)
	key, err := p.Services().Sync.RecoveryKey(t.Context(), false)
	if err != nil {
		t.Fatal(err)
	}
	saveDraftText(t, p, createTicket(t, p), "title", secret)
	closeProgram(t, p)
	if _, err := recovery.Recover(t.Context(), ForRecovery(silentConfig(folder)), recovery.RecoverOptions{Key: key}); err != nil {
		t.Fatal(err)
	}
	joinedAgain := filepath.Join(folder, recovery.FolderAsidePrefix+"20260101T000000.000", "store")
	if err := os.CopyFS(joinedAgain, os.DirFS(filepath.Join(folder, "store"))); err != nil {
		t.Fatal(err)
	}
	if found := filesLeaking(t, folder); len(found) < 4 {
		t.Fatalf("the ticket stands in %v only: this test would not notice", found)
	}
	p = openAt(t, folder)
	defer closeProgram(t, p)
	p.wipe()
	if found := filesLeaking(t, folder); len(found) > 0 {
		t.Errorf("the ticket still stands in %v", found)
	}
	if p.Services() != nil || p.Wiped().IsZero() {
		t.Errorf("the device says of the wipe %q", p.Wiped())
	}
}
