package program

import (
	"os"
	"path/filepath"
	"testing"

	"holdfast/app/recovery"
)

// What a recovery and a return set aside holds what people typed, as the store does: an administrator who has the data removed means that too.
func TestNothingThatWasTypedStaysBehindAWipe(t *testing.T) {
	folder := t.TempDir()
	p := founded(t, folder)
	key, err := p.Services().Sync.RecoveryKey(t.Context(), false)
	if err != nil {
		t.Fatal(err)
	}
	typing(t, p, report(t, p), "title", secret)
	shutAt(t, p)
	if _, err := recovery.Recover(t.Context(), ForRecovery(quietly(folder)), recovery.RecoverOptions{Key: key}); err != nil {
		t.Fatal(err)
	}
	joinedAgain := filepath.Join(folder, recovery.FolderAsidePrefix+"20260101T000000.000", "store")
	if err := os.CopyFS(joinedAgain, os.DirFS(filepath.Join(folder, "store"))); err != nil {
		t.Fatal(err)
	}
	if found := saying(t, folder); len(found) < 4 {
		t.Fatalf("the ticket stands in %v only: this test would not notice", found)
	}
	p = openAt(t, folder)
	defer shutAt(t, p)
	p.wipe()
	if found := saying(t, folder); len(found) > 0 {
		t.Errorf("the ticket still stands in %v", found)
	}
	if p.Services() != nil || p.Wiped() == "" {
		t.Errorf("the device says of the wipe %q", p.Wiped())
	}
}
