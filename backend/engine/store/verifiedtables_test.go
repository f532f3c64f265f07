package store

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

// A verified table is not decompressed again while its bytes are unchanged.
func TestAChangedTableIsVerifiedAgain(t *testing.T) {
	folder := t.TempDir()
	path := filepath.Join(folder, "1.sst")
	for _, step := range []struct {
		name, content string
		read          bool
	}{
		{"a new one", "rows", true}, {"the same", "rows", false}, {"a changed byte", "r0ws", true}, {"the same again", "r0ws", false},
		{"a longer one", "r0ws ", true},
	} {
		if err := os.WriteFile(path, []byte(step.content), fileMode); err != nil {
			t.Fatal(err)
		}
		known, read := readVerifiedTables(folder), false
		if err := known.verify(1, path, func() error { read = true; return nil }); err != nil || read != step.read {
			t.Errorf("%s: read %v, want %v: %v", step.name, read, step.read, err)
		}
		if err := known.save(); err != nil {
			t.Fatal(err)
		}
	}
}

func TestADamagedTableIsNeverListedAsVerified(t *testing.T) {
	folder := t.TempDir()
	path := filepath.Join(folder, "1.sst")
	if err := os.WriteFile(path, []byte("rows"), fileMode); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		known := readVerifiedTables(folder)
		if err := known.verify(1, path, func() error { return os.ErrInvalid }); err == nil {
			t.Error("a damaged table is taken for a whole one")
		}
		if err := known.save(); err != nil {
			t.Fatal(err)
		}
	}
}

// New tables are verified while the store is open, so that the next start can skip them.
func TestTablesAreVerifiedWhileTheStoreIsOpen(t *testing.T) {
	s := newStoreOf(t, newSigner("ana"))
	large := make([]byte, memTableBytes/16)
	for n := range byte(20) { // more than a memtable holds
		must(t, s.db.transact([]Row{{[]byte{famRedoRows, n}, large}}))
	}
	for len(s.db.Tables()) == 0 {
		time.Sleep(time.Millisecond)
	}
	must(t, s.VerifyNewTables(t.Context()))
	noted := readVerifiedTables(s.db.folder).previous
	for _, table := range s.db.Tables() {
		if _, known := noted[table.ID]; !known {
			t.Errorf("table %d is not noted as whole", table.ID)
		}
	}
}

// FuzzVerifiedTables reads arbitrary lists of verified tables. At worst, all tables are verified again.
func FuzzVerifiedTables(f *testing.F) {
	f.Add([]byte{})
	f.Fuzz(func(t *testing.T, raw []byte) {
		folder := t.TempDir()
		if err := os.WriteFile(filepath.Join(folder, verifiedTablesName), raw, fileMode); err != nil {
			t.Fatal(err)
		}
		readVerifiedTables(folder)
	})
}
