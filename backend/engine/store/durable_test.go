package store

import (
	"crypto/rand"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/dgraph-io/badger/v4"
)

// notingDisk is the real disk. It notes which files were synced, and how often.
type notingDisk struct {
	Disk
	mu     sync.Mutex
	synced map[string]int
}

type notingFile struct {
	File
	done func()
}

func (d *notingDisk) OpenFile(name string, flag int, perm fs.FileMode) (File, error) {
	f, err := d.Disk.OpenFile(name, flag, perm)
	if err != nil {
		return nil, err
	}
	return notingFile{f, func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.synced[filepath.Base(name)]++
	}}, nil
}

func (f notingFile) Sync() error {
	err := f.File.Sync()
	f.done()
	return err
}

func (d *notingDisk) count(name string) int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.synced[name]
}

// named gives a folder's files with a suffix, in order.
func named(t *testing.T, folder, suffix string) (names []string) {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(folder, "*"+suffix))
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range paths {
		names = append(names, filepath.Base(path))
	}
	return names
}

// TestSyncCoversWhatIsInNoTableYet: journal and Raft log are trimmed once Sync has returned. A log of Badger that is full, while the table with its rows waits
// to be written, is not among what Badger's own Sync covers.
func TestSyncCoversWhatIsInNoTableYet(t *testing.T) {
	folder, disk := t.TempDir(), &notingDisk{synced: map[string]int{}}
	cfg := configIn(t.TempDir(), newSigner("A"))
	// Two tables are taken in, the next one has to wait until these are joined, which is done by hand. So the rows of the full log behind it are in no table.
	options := databaseOptions(&cfg, folder).WithNumCompactors(0).WithNumLevelZeroTables(1).WithNumLevelZeroTablesStall(2)
	db, err := openBadger(options)
	if err != nil {
		t.Fatal(err)
	}
	db.files = disk
	value, rows := make([]byte, 512<<10), 0
	rand.Read(value)
	for {
		m, err := readManifest(options)
		if err != nil {
			t.Fatal(err)
		}
		if logs := named(t, folder, logSuffix); len(m.tables) == 3 && len(logs) >= 3 {
			break
		} else if len(logs) > 3 { // the tables are on their way
			time.Sleep(time.Millisecond)
			continue
		}
		if err := db.transact([]Row{{fmt.Appendf(nil, "row %03d", rows), value}}); err != nil {
			t.Fatal(err)
		}
		rows++
	}
	for range 20 {
		if err := db.Sync(); err != nil {
			t.Fatal(err)
		}
	}
	after := powerCut(t, folder, disk)
	for waiting := true; waiting; { // closing needs room for the last table
		waiting = len(named(t, folder, logSuffix)) > 1
		if err := db.Flatten(1); err != nil {
			t.Fatal(err)
		}
	}
	if err := db.Close(); err != nil {
		t.Error(err)
	}
	again, err := openBadger(databaseOptions(&cfg, after))
	if err != nil {
		t.Fatal(err)
	}
	defer again.Close()
	lost := 0
	for n := range rows {
		err := again.View(func(txn *badger.Txn) error {
			held, err := get(txn, fmt.Appendf(nil, "row %03d", n))
			if held == nil {
				lost++
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if lost > 0 {
		t.Errorf("%d of %d rows that were synced are lost", lost, rows)
	}
}

// powerCut copies a database as a disk holds it when the power goes. Of the logs it has what was synced: the newest by Badger, the others if disk says so.
func powerCut(t *testing.T, folder string, disk *notingDisk) string {
	t.Helper()
	after := t.TempDir()
	for _, name := range named(t, folder, "") {
		if name == "LOCK" { // Windows lets nobody else read it
			continue
		}
		raw, err := os.ReadFile(filepath.Join(folder, name))
		if err == nil {
			err = os.WriteFile(filepath.Join(after, name), raw, fileMode)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	logs := named(t, folder, logSuffix)
	for _, name := range logs[:len(logs)-1] {
		switch disk.count(name) {
		case 0:
			info, err := os.Stat(filepath.Join(after, name))
			if err == nil {
				err = os.WriteFile(filepath.Join(after, name), make([]byte, info.Size()), fileMode)
			}
			if err != nil {
				t.Fatal(err)
			}
		case 1:
		default:
			t.Errorf("%s was synced %d times, although nobody writes to it", name, disk.count(name))
		}
	}
	return after
}
