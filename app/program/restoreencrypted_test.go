package program

import (
	"os"
	"path/filepath"
	"testing"

	"holdfast/app/device/datafolder"
	"holdfast/app/device/vault"
	"holdfast/app/node/recovery"
	"holdfast/backend/core/diskfile/diskfiletest"
	"holdfast/backend/core/fault"
)

// Whatever folder a backup came from, it can be restored into an encrypted one that leaks no plain text and opens with the passphrase
// and the recovery code.
func TestABackupIsRestoredIntoAnEncryptedFolder(t *testing.T) {
	p, file, key, id := siteWithBackup(t)
	closeProgram(t, p)
	config := silentConfig(filepath.Join(t.TempDir(), "new"))
	if _, err := recovery.Restore(
		t.Context(), ForRecovery(config), recovery.RestoreOptions{File: file, Key: key, Encrypt: true},
	); err == nil {
		t.Fatal("a folder is encrypted with nothing that could open it")
	}
	if _, err := os.Stat(config.Data); err == nil {
		t.Error("the restore that was refused left something behind")
	}
	config.Keys = datafolder.Keys{Passphrase: passphrase}
	done, err := recovery.Restore(t.Context(), ForRecovery(config), recovery.RestoreOptions{File: file, Key: key, Encrypt: true})
	if err != nil || done.Recovery == "" {
		t.Fatalf("%+v, %v", done, err)
	}
	if found := diskfiletest.FilesContaining(t, filepath.Join(config.Data, "store"), secret); len(found) > 0 {
		t.Errorf("%v hold the ticket in the clear", found)
	}
	if p, err := openWith(t, silentConfig(config.Data)); !fault.Is(err, vault.PassphraseMissing) {
		if err == nil {
			closeProgram(t, p)
		}
		t.Errorf("it opens without its passphrase: %v", err)
	}
	for _, keys := range []datafolder.Keys{{Passphrase: passphrase}, {Passphrase: passphrase, Recovery: done.Recovery}} {
		config.Keys = keys
		p, err := openWith(t, config)
		if err != nil {
			t.Fatal(err)
		}
		waitCommitted(t, p)
		if state, err := p.site.store.Committed(id); err != nil || state == nil || state.Shown("title").AsText() != secret {
			t.Errorf("what the backup held is not there: %+v, %v", state, err)
		}
		closeProgram(t, p)
	}
}
