package store

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/dgraph-io/badger/v4"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
)

const (
	// compactionReserveBytes is the free space below which compactions pause. It covers the tables that are written at the same time.
	compactionReserveBytes = 32 << 20
	// compactionRetryInterval is how often a paused compaction measures the disk.
	compactionRetryInterval = 250 * time.Millisecond
	// tableBuiltMessage is part of the debug message that a compaction logs after building a table in memory, just before it writes the
	// file. TestACompactionOnAFullDiskLosesNothing fails if a new Badger release changes that.
	tableBuiltMessage = "LOG Compact. Added"
	// probeName is the empty file that tests for a free inode. Badger ignores one that a crash has left, and the next test removes it.
	probeName = "probe"
)

// Compile-time checks: while a compaction lacks space, writes and Store.Close are refused, so that they do not wait for it.
const (
	_ = uint(badgerReserveBytes - compactionReserveBytes)
	_ = uint(closeReserveBytes - compactionReserveBytes)
)

// compactionGate pauses Badger's compactions while the disk has no room for their next table. Writing it would kill the process, and
// if its file cannot even be created, Badger ignores the error and drops the table's rows. The gate is a logger because Badger has no
// other hook there. A paused compaction holds no lock that readers need.
type compactionGate struct {
	badger.Logger
	folder string
	mu     sync.Mutex // compactions run in several goroutines, of which one measures and logs
	paused atomic.Bool
}

// Debugf drops the message. If it announces a compaction's next table, Debugf returns only once there is room for that.
func (g *compactionGate) Debugf(format string, _ ...any) {
	if !strings.Contains(format, tableBuiltMessage) {
		return
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if hasRoomForTable(g.folder) {
		return
	}
	g.paused.Store(true)
	defer g.paused.Store(false)
	g.Warningf("compaction is paused because the disk is full")
	for !hasRoomForTable(g.folder) {
		time.Sleep(compactionRetryInterval)
	}
	g.Warningf("compaction has resumed")
}

// errCompactionPaused is the cause of an error from closing a database whose compaction waits for room. Badger is then still using the
// folder, and finishes closing once there is room.
var errCompactionPaused = errors.New("a compaction is paused")

// closeUnlessPaused closes db, but stops waiting with errCompactionPaused if a compaction stays paused. Badger cannot cancel one safely.
func (g *compactionGate) closeUnlessPaused(db *badger.DB) error {
	if db.Opts().ReadOnly || db.Opts().NumCompactors == 0 {
		return db.Close() // nothing can pause, and a damaged database must panic in the goroutine that recovers
	}
	closed := make(chan error, 1)
	go func() { closed <- db.Close() }()
	for {
		select {
		case err := <-closed:
			return err
		case <-time.After(2 * compactionRetryInterval): // long enough for a compaction to notice space that was freed just before
			if g.paused.Load() {
				return fault.Wrap(errCompactionPaused, fault.DiskFull, "store.Close", diskFullAtClose(g.folder))
			}
		}
	}
}

// hasRoomForTable reports whether the folder's disk has compactionReserveBytes free and accepts a new file, which it does not once it
// has run out of inodes. Like Badger, it uses the real disk instead of Config.Files. Other errors do not mean that the disk is full.
func hasRoomForTable(folder string) bool {
	if free, _, err := DiskSpace(folder); err == nil && free < compactionReserveBytes {
		return false
	}
	probe, err := os.OpenFile(filepath.Join(folder, probeName), os.O_WRONLY|os.O_CREATE, fileMode)
	if err == nil {
		err = errors.Join(probe.Close(), os.Remove(probe.Name()))
	}
	return err == nil || diskfile.Code(err) != fault.DiskFull
}
