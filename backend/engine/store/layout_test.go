package store

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
)

// renameDatabaseToTen renames a folder's only database to 10, a name that changes meaning when truncated.
func renameDatabaseToTen(t *testing.T, dir string) {
	t.Helper()
	must(t, os.Rename(filepath.Join(dir, databasesName, "1"), filepath.Join(dir, databasesName, "10")))
	must(t, switchDatabase(dir, "10"))
}

// TestADamagedCurrentFileIsRecovered matters because otherwise the wrong database would be opened as complete and the right one deleted
// as stale.
func TestADamagedCurrentFileIsRecovered(t *testing.T) {
	for how, said := range map[string]string{"emptied": "", "cut": "1", "zeros": "\x00\x00\x00", "missing": "-"} {
		for _, spared := range []bool{true, false} {
			dir, device := t.TempDir(), newSigner("A")
			told := createCommittedStore(t, dir, device)
			renameDatabaseToTen(t, dir)
			path := filepath.Join(dir, currentName)
			if !spared { // left by an older release while a replacement database was being filled
				must(t, os.Remove(path+diskfile.BackupSuffix))
				must(t, os.Mkdir(filepath.Join(dir, databasesName, "11"), folderMode))
			}
			if how == "missing" {
				must(t, os.Remove(path))
			} else {
				must(t, os.WriteFile(path, []byte(said), fileMode))
			}
			s := openStore(t, configIn(dir, device))
			told.check(t, s)
			if commits := s.Frontier(lyon).Commit; commits != 3 || s.Health().Rebuilt != "" || filepath.Base(s.db.folder) != "10" {
				t.Errorf("%s, with a spare: %v: %d commits in %s; %+v", how, spared, commits, s.db.folder, s.Health())
			}
		}
	}
}

func TestADamagedFormatFileKeepsItsVersion(t *testing.T) {
	dir, device := t.TempDir(), newSigner("A")
	told := createCommittedStore(t, dir, device)
	path := filepath.Join(dir, formatName)
	opens := func(when string) {
		t.Helper()
		s := openStore(t, configIn(dir, device))
		told.check(t, s)
		must(t, s.Close())
		if raw, err := os.ReadFile(path); err != nil || string(raw) != "1\n" {
			t.Errorf("%s: it says %q: %v", when, raw, err)
		}
	}
	for _, damaged := range []string{"", "\x00\x00"} {
		must(t, os.WriteFile(path, []byte(damaged), fileMode))
		opens("damaged")
		must(t, os.Remove(path+diskfile.BackupSuffix)) // as older releases leave it
		must(t, os.WriteFile(path, []byte(damaged), fileMode))
		opens("damaged, without a spare")
	}
	// A newer release's format stays newer, even if it was truncated to a number that this release knows.
	must(t, os.WriteFile(path+diskfile.BackupSuffix, []byte("12\n"), fileMode))
	for _, damaged := range []string{"", "1"} {
		must(t, os.WriteFile(path, []byte(damaged), fileMode))
		if _, err := Open(t.Context(), configIn(dir, device)); !fault.Is(err, fault.NewerFormat) {
			t.Errorf("%q: %v", damaged, err)
		}
		if raw, err := os.ReadFile(path); err != nil || string(raw) != damaged {
			t.Errorf("%q became %q: %v", damaged, raw, err)
		}
	}
	must(t, os.WriteFile(path+diskfile.BackupSuffix, nil, fileMode))
	if _, err := Open(t.Context(), configIn(dir, device)); !fault.Is(err, fault.Corrupt) ||
		!strings.Contains(fault.SentenceOf(err), "Restore one of them") {
		t.Errorf("with both damaged: %v", err)
	}
}
