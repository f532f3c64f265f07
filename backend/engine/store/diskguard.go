package store

import (
	"sync"
	"sync/atomic"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// diskGuard refuses writes before the disk is full. Badger writes through memory maps, where a full disk kills the process, and it
// keeps compacting after the last write. As space runs out, blobs are refused first, then database writes, and the journal last.
type diskGuard struct {
	files   FileSystem
	dir     string
	reserve uint64 // bytes that stay free
	full    atomic.Bool

	mu   sync.Mutex
	left int64 // bytes that may be written before free space is checked again
}

const (
	closeReserveBytes      = 5 * memTableBytes // what Badger may have to flush from memory on Close
	openReserveBytes       = 48 << 20          // below this the database is not opened
	journalReserveBytes    = 96 << 20          // what running compactions may still need
	databaseReserveBytes   = 128 << 20         // leaves room for local saves after all other writes are refused
	blobReserveBytes       = 160 << 20
	diskCheckIntervalBytes = 4 << 20 // bytes written between two checks of free space
)

// check returns fault.DiskFull if writing bytes would use up the reserve, and records the result for Health. It asks the file system
// only once every diskCheckIntervalBytes.
func (g *diskGuard) check(bytes int) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.left -= int64(bytes); g.left > 0 || bytes == 0 {
		return nil
	}
	free, err := g.files.FreeBytes(g.dir)
	if err != nil {
		return nil // unknown free space does not mean that the disk is full
	}
	full := free < g.reserve+uint64(2*bytes)
	g.full.Store(full)
	if full {
		return errDiskFull(g.dir)
	}
	g.left = diskCheckIntervalBytes
	return nil
}

// checkDiskForOpen fails if there is too little free space for Badger to compact its tables.
func checkDiskForOpen(files FileSystem, dir string) error {
	if free, err := files.FreeBytes(dir); err == nil && free < openReserveBytes {
		return errDiskFull(dir)
	}
	return nil
}

// checkDiskForClose fails if there is too little free space for Badger to flush its memtables.
func checkDiskForClose(files FileSystem, dir string) error {
	if free, err := files.FreeBytes(dir); err == nil && free < closeReserveBytes {
		return fault.New(
			fault.DiskFull,
			"store.Close",
			i18n.T(
				"store.diskFullAtClose",
				"The disk that holds {{.folder}} is full, so the database was left as it is. No saved data was lost. Free some space, then start Holdfast again.",
				"folder", dir,
			),
		)
	}
	return nil
}

func errDiskFull(dir string) error {
	return fault.New(
		fault.DiskFull, "store",
		i18n.T(
			"store.diskNearlyFull",
			"The disk that holds {{.folder}} is nearly full. Free some space, then try again. No saved data was lost.", "folder", dir,
		),
	)
}
