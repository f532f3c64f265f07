package store

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// A disk may damage a table while the store is open. A check must report it, whatever the damage is.
func TestDamageToAnOpenDatabaseIsReported(t *testing.T) {
	device := newSigner("a")
	dir := t.TempDir()
	s := openStore(t, configIn(dir, device))
	for range 50 {
		_, err := s.Append(t.Context(), draftOf(newID(), true, "Printer prints blank pages"))
		must(t, err)
	}
	commitAll(t, s)
	must(t, s.Close())
	s = openStore(t, configIn(dir, device))
	tables, err := filepath.Glob(filepath.Join(dir, databasesName, "*", "*.sst"))
	if err != nil || len(tables) == 0 {
		t.Fatalf("there are no tables: %v", err)
	}
	for _, table := range tables {
		raw, err := os.ReadFile(table)
		must(t, err)
		file, err := os.OpenFile(table, os.O_WRONLY, 0)
		must(t, err)
		blocks := regionsOf(raw)
		_, err = file.WriteAt(make([]byte, 64), int64(blocks[1].from))
		must(t, err)
		must(t, file.Close())
	}
	must(t, s.CheckTables())
	if !s.Health().TablesDamaged {
		t.Error("a look at the tables finds nothing")
	}
	found, err := s.Verify(t.Context())
	if err != nil || len(found) == 0 || !strings.Contains(found[0].What.String(), "fails its checksums") {
		t.Errorf("the check says %+v: %v", found, err)
	}
}
