// Package raftlog stores a Raft node's log and votes in one bbolt file. Writes are durable when a call returns, the file is the same on
// Windows, Linux and macOS, and every read verifies a checksum.
package raftlog

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime/debug"
	"sync"
	"time"

	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

const (
	formatVersion = 1
	// pageBytes is fixed, so that a file may move between machines with different page sizes.
	pageBytes = 4096
	// lockWait covers a predecessor that is just closing the file.
	lockWait = 2 * time.Second
	// tempSuffix marks an incomplete file, which is renamed once it is complete.
	tempSuffix = ".fresh"
	// appendFill packs pages fully: the log only ever grows at its end.
	appendFill = 1.0
	// compactAboveBytes is the size from which Open gives the unused part of a file back to the disk.
	compactAboveBytes = 64 << 20
)

// The names in the file; constants in all but type.
var (
	logBucket    = []byte("log")
	stableBucket = []byte("stable")
	metaBucket   = []byte("meta")
	formatKey    = []byte("format")
)

// Store is a raft.LogStore and raft.StableStore. It is safe for concurrent use; no call returns before the disk has what it wrote.
type Store struct {
	path string
	mu   sync.RWMutex // held for writing while Rewrite changes db
	db   *bbolt.DB
	// closed keeps a late Rewrite from opening and locking the file again.
	closed bool
}

// Open opens or creates the file at path; the folder must exist. A file that has grown far beyond its content is compacted first.
// Errors: fault.InUse (another process has it), fault.Corrupt, fault.NewerFormat, fault.ReadOnly, fault.DiskFull.
func Open(path string) (*Store, error) {
	db, err := openChecked(path)
	if err != nil {
		return nil, wrapError(err, "raftlog.Open", path)
	}
	return &Store{path: path, db: db}, nil
}

// openChecked opens the log for writing after verifying its B+tree, or creating it if it is missing, and compacting it if it is
// wasteful. It fails if the file's format is damaged or newer.
func openChecked(path string) (*bbolt.DB, error) {
	switch err := verify(path); {
	case errors.Is(err, fs.ErrNotExist):
		if err := create(path); err != nil {
			return nil, err
		}
	case err != nil:
		return nil, err
	}
	if err := compactIfWasteful(path); err != nil {
		return nil, err
	}
	db, err := openFile(path)
	if err != nil {
		return nil, err
	}
	if err := checkFormat(db); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return db, nil
}

// Close releases the file. It waits for calls in progress.
func (s *Store) Close() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
	return wrapError(s.db.Close(), "raftlog.Close", s.path)
}

// Rewrite copies the file without its unused pages, so that nothing is left of entries that were deleted. Other calls wait. A crash
// leaves the old file or the new. It fails after Close.
func (s *Store) Rewrite() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return wrapError(bolterrors.ErrDatabaseNotOpen, "raftlog.Rewrite", s.path)
	}
	err := buildAtomically(s.path, func(target *bbolt.DB) error {
		// The source is closed before it is replaced, because Windows cannot replace an open file.
		return errors.Join(bbolt.Compact(target, s.db, compactTransactionBytes), s.db.Close())
	})
	reopened, openErr := openFile(s.path)
	if openErr == nil {
		s.db = reopened
	}
	return wrapError(errors.Join(err, openErr), "raftlog.Rewrite", s.path)
}

// SizeBytes returns the size of the file, for diagnostics.
func (s *Store) SizeBytes() (size int64, err error) {
	err = s.view(func(tx *bbolt.Tx) error { size = tx.Size(); return nil })
	return size, err
}

// openFile opens or creates a bbolt file for writing, without verifying it. A panic in bbolt becomes errDamaged.
func openFile(path string) (db *bbolt.DB, err error) {
	err = catchPanics(func() error {
		db, err = bbolt.Open(path, 0o600, &bbolt.Options{
			Timeout:        lockWait,
			NoFreelistSync: true,
			FreelistType:   bbolt.FreelistMapType,
			PageSize:       pageBytes,
			NoStatistics:   true,
		})
		return err
	})
	return db, err
}

// create creates an empty log atomically.
func create(path string) error {
	return buildAtomically(path, func(db *bbolt.DB) error {
		return db.Update(func(tx *bbolt.Tx) error {
			_, err := tx.CreateBucket(logBucket)
			_, err2 := tx.CreateBucket(stableBucket)
			meta, err3 := tx.CreateBucket(metaBucket)
			if err := errors.Join(err, err2, err3); err != nil {
				return err
			}
			return meta.Put(formatKey, appendChecksum(formatKey, keyOf(formatVersion)))
		})
	})
}

// buildAtomically fills a temporary file and, once it is durable, renames it to path.
func buildAtomically(path string, fill func(*bbolt.DB) error) error {
	tempPath := path + tempSuffix
	if err := os.RemoveAll(tempPath); err != nil { // what an interrupted build left
		return err
	}
	db, err := openFile(tempPath)
	if err != nil {
		return err
	}
	if err := errors.Join(fill(db), db.Close()); err != nil {
		return errors.Join(err, os.RemoveAll(tempPath))
	}
	if err := diskfile.Rename(tempPath, path); err != nil {
		return err
	}
	return diskfile.SyncFolder(filepath.Dir(path))
}

// checkFormat returns errDamaged if a bucket or the format number is missing or damaged, and fault.NewerFormat if a newer release wrote
// the file.
func checkFormat(db *bbolt.DB) error {
	return db.View(func(tx *bbolt.Tx) error {
		meta := tx.Bucket(metaBucket)
		if meta == nil || tx.Bucket(logBucket) == nil || tx.Bucket(stableBucket) == nil {
			return errDamaged
		}
		stored, err := stripChecksum(formatKey, meta.Get(formatKey))
		if err != nil || len(stored) != keyBytes {
			return errDamaged
		}
		if v := binary.BigEndian.Uint64(stored); v > formatVersion {
			return fault.New(
				fault.NewerFormat,
				"raftlog.Open",
				i18n.T(
					"syncNode.newerLog",
					"This node's log was written by a newer version of Holdfast (format {{.format}}; this version supports {{.supported}}). Start the newer version. Nothing was changed.",
					"format", v, "supported", formatVersion,
				),
			)
		}
		return nil
	})
}

// view runs a read-only transaction and gives its error a code.
func (s *Store) view(read func(*bbolt.Tx) error) error {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.run(s.db.View, read)
}

// update runs a durable write transaction and gives its error a code.
func (s *Store) update(write func(*bbolt.Tx) error) error {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.run(s.db.Update, write)
}

// run calls do in a transaction of transact and gives its error a code.
func (s *Store) run(transact func(func(*bbolt.Tx) error) error, do func(*bbolt.Tx) error) error {
	return wrapError(transact(do), "raftlog", s.path)
}

// catchPanics turns the panics and memory faults that a damaged file causes in bbolt into errDamaged.
func catchPanics(do func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("%w: %v", errDamaged, r)
		}
	}()
	return do()
}

var errDamaged = errors.New("content fails its checks")

// wrapError gives a bbolt or disk error a code and a user-facing message. Errors that already have a code are returned unchanged.
func wrapError(err error, op, path string) error {
	var f *fault.Fault
	switch {
	case err == nil || errors.As(err, &f):
		return err
	case errors.Is(err, bolterrors.ErrTimeout):
		return fault.Wrap(
			err, fault.InUse, op,
			i18n.T(
				"syncNode.logInUse",
				"Another Holdfast process on this computer is using this node's log {{.path}}. Stop it, then try again.", "path", path,
			),
		)
	case errors.Is(err, errDamaged),
		errors.Is(err, bolterrors.ErrInvalid),
		errors.Is(err, bolterrors.ErrChecksum),
		errors.Is(err, bolterrors.ErrVersionMismatch):
		return fault.Wrap(err, fault.Corrupt, op,
			i18n.T(
				"syncNode.logFileDamaged",
				"This node's log {{.path}} is damaged. Remove the node from the cluster and add it again; the other nodes have all committed edits.",
				"path", path,
			))
	}
	code := diskfile.Code(err)
	switch code {
	case fault.DiskFull:
		return fault.Wrap(
			err, code, op,
			i18n.T(
				"syncNode.diskFull", "The disk that holds {{.path}} is full. Free some space; the node will resume automatically.", "path",
				path,
			),
		)
	case fault.ReadOnly:
		return fault.Wrap(
			err, code, op,
			i18n.T("syncNode.logReadOnly", "Holdfast cannot write to {{.path}}. Give this user write permission.", "path", path),
		)
	}
	return fault.Wrap(
		err, code, op, i18n.T("syncNode.logFailed", "This node's log {{.path}} could not be used. Check the disk.", "path", path),
	)
}

// compactIfWasteful compacts the file if it has at least compactAboveBytes and more than half of it is unused.
func compactIfWasteful(path string) error {
	info, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) || (err == nil && info.Size() < compactAboveBytes) {
		return nil
	}
	if err != nil {
		return err
	}
	return compact(path)
}
