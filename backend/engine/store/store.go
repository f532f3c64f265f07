package store

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/priority"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/engine/record"
)

// Store is one device's durable replica. All methods are safe for concurrent use.
type Store struct {
	router atomic.Pointer[Router] // nil until SetRouter

	cfg    Config
	device record.DeviceID
	lock   *os.File
	blobs  *Blobs

	rewriting sync.Mutex // held during a purge or the installation of a staged import, and acquired before writing

	// writing serializes all database writes. It is acquired before mu.
	writing  sync.Mutex
	broken   bool         // guarded by writing: memory and database may differ; see repairIfBroken
	deferred deferredRows // guarded by writing
	// Rollback detection, guarded by writing; see noteMissingOwnEdit.
	newestAtOpen        clock.Stamp // the newest stamp in the store at Open
	recovering          bool        // the database was replaced and peers have not restored everything yet
	firstMissingOwnEdit clock.Stamp
	rollbackRecorded    bool // a rollback has been recorded since Open

	// mu guards the fields below. It is write-locked while a transaction commits and memory is updated, so a reader that opens its
	// transaction under mu sees both in the same state.
	mu                   sync.RWMutex
	db                   *database
	frontiers            map[record.Space]record.Frontier
	raft                 RaftPosition
	pending              *pendingSet
	views                map[record.ID]*record.State
	recent               recentCache
	revision             uint64
	changes              changeLog
	needsNewIncarnations bool                  // this device must begin new incarnations
	imports              map[record.Space]bool // spaces being imported
	shown                map[record.Space]bool // importing spaces whose records are visible; true if subscribers were notified since Open
	previews             map[record.ID]*previewedRecord
	withdrawn            withdrawnErasures
	retired              []record.Space // spaces in which Append is rejected

	redactions redactions
	retained   []retainedErasure // oldest first
	closed     bool
	calls      sync.WaitGroup // reads in progress

	spaceHintsMu sync.Mutex
	spaceHints   map[record.ID]record.Space // the space in which each record was recently found

	subscribers      *subscriberList
	priority         priority.Gate
	fullScans        scanTracker
	health           healthState
	hybrid           atomic.Pointer[clock.Hybrid]
	diskGuard        *diskGuard // of the database
	journalDiskGuard *diskGuard
	readOnly         atomic.Bool // see ReadOnly

	requests         chan *appendRequest
	trimSignal       chan struct{} // asks the appender to trim the journal
	rotate           atomic.Bool   // asks it to start a new segment first
	isScrubbed       atomic.Bool   // the journal is known to hold nothing of a restricted space that was left
	purgeSignal      chan struct{} // asks purgeLoop to remove erased data from the disk
	purge            purgeState
	chainCheckpoints sync.Map      // the chain hash after each chainCheckpoint
	reissueSignal    chan struct{} // asks the appender to reissue lost edits
	settlements      settlementIndex
	reissueFailed    atomic.Bool // reissuing failed and is retried after the next successful write
	settleRequests   chan chan struct{}
	stop             chan struct{}
	stopped          sync.WaitGroup

	delayed delayedNotifications

	// The fields below belong to the appender goroutine.
	journal  *journal
	ownTails map[record.Space]ownTail
	// actionTails are the ends of the incarnations for client actions and for overtaking imports. They end with the process.
	actionTails map[actionChain]actionTail
}

// Priority returns the gate at which bulk work on this store gives way to requests.
func (s *Store) Priority() *priority.Gate { return &s.priority }

// ownTail identifies the last edit of this device's current incarnation in a space.
type ownTail struct {
	Incarnation record.Incarnation `cbor:"1,keyasint"`
	Sequence    uint64             `cbor:"2,keyasint"`
	Hash        record.Hash        `cbor:"3,keyasint"`
}

// Open opens or creates the store in cfg.Dir, replays the journal and loads the tentative edits. A damaged database is moved aside and
// rebuilt from the journal; Health reports that, and peers supply the rest. Fault codes: in_use, newer_format, wrong_key, corrupt,
// read_only, disk_full.
func Open(ctx context.Context, cfg Config) (*Store, error) {
	if err := cfg.validateAndSetDefaults(); err != nil {
		return nil, err
	}
	if err := cfg.Files.MkdirAll(cfg.Dir, folderMode); err != nil {
		if info, statErr := os.Stat(cfg.Dir); statErr == nil && !info.IsDir() { // Windows reports a file in the way as a missing path.
			err = &os.PathError{Op: "mkdir", Path: cfg.Dir, Err: os.ErrExist}
		}
		return nil, folderFault(err, "store.Open", cfg.Dir)
	}
	lock, err := lockFolder(cfg.Dir)
	if err != nil {
		return nil, err
	}
	s := newStore(cfg, lock)
	start := s.start
	if cfg.ReadOnly {
		start = s.startReadOnly
	}
	if err = checkAccess(&cfg); err == nil {
		err = start(ctx)
	}
	if err != nil {
		s.closeAfterFailedOpen()
		return nil, err
	}
	return s, nil
}

// newStore returns a store with its channels and disk guards. Nothing is opened until start.
func newStore(cfg Config, lock *os.File) *Store {
	s := &Store{
		cfg:            cfg,
		device:         cfg.Device.ID(),
		lock:           lock,
		subscribers:    newSubscriberList(),
		requests:       make(chan *appendRequest, appendQueue),
		trimSignal:     make(chan struct{}, 1),
		reissueSignal:  make(chan struct{}, 1),
		purgeSignal:    make(chan struct{}, 1),
		settleRequests: make(chan chan struct{}),
		stop:           make(chan struct{}),
	}
	s.diskGuard = s.newDiskGuard(databaseReserveBytes)
	s.journalDiskGuard = s.newDiskGuard(journalReserveBytes)
	s.blobs = &Blobs{store: s, diskGuard: s.newDiskGuard(blobReserveBytes)}
	return s
}

// newDiskGuard returns a guard that refuses writes which would leave fewer than reserve bytes free on the store's disk.
func (s *Store) newDiskGuard(reserve uint64) *diskGuard {
	return &diskGuard{files: s.cfg.Files, dir: s.cfg.Dir, reserve: reserve, readOnly: &s.readOnly}
}

// Blobs returns the store of attached files.
func (s *Store) Blobs() *Blobs { return s.blobs }

// start checks the folder, opens the database and blobs, replays the journal and starts the background goroutines. A damaged database is
// replaced, its readable commits are replayed unless Config.Rebuild is set, and the store is marked as recovering. On error the caller must
// call closeAfterFailedOpen.
func (s *Store) start(ctx context.Context) error {
	if err := checkFormat(s.cfg.Dir); err != nil {
		return err
	}
	if err := checkDiskForBadger(s.cfg.Files, s.cfg.Dir); err != nil {
		return err
	}
	clean, err := takeCleanMarker(s.cfg.Dir)
	if err != nil {
		return err
	}
	damaged, err := s.openCurrent()
	if err != nil {
		return err
	}
	if damaged != nil {
		defer damaged.close()
	}
	if err := s.blobs.initialize(); err != nil { // only now, after the database has verified the key
		return err
	}
	if err := s.load(); err != nil {
		return err
	}
	if err := s.replayJournal(ctx, clean); err != nil {
		return err
	}
	if damaged != nil && !s.cfg.Rebuild {
		damaged.replayCommits(ctx)
	}
	if s.health.rebuilt != "" {
		if err := s.SetMeta(ctx, incompleteName, []byte(filepath.Base(s.health.rebuilt))); err != nil {
			return err
		}
	}
	damagedPath, err := s.Incomplete()
	if err != nil {
		return err
	}
	s.health.rebuilt = damagedPath
	s.recovering = damagedPath != "" || s.cfg.Rebuild
	if err := endSalvage(s.cfg.Dir); err != nil {
		return err
	}
	if err := s.countOverlookedRows(ctx); err != nil {
		s.cfg.Log.Warn("the database could not be checked for remains of restricted records; the next start will retry", "error", err)
	}
	s.health.folderWarning = networkWarning(s.cfg.Dir)
	wakeup.Signal(s.reissueSignal)
	s.stopped.Go(s.appendLoop)
	if !s.cfg.IsTemporary {
		s.stopped.Go(s.purgeLoop)
	}
	s.schedulePurge()
	return nil
}

// openCurrent opens the active database into s.db. If it is damaged or Config.Rebuild is set, it is replaced by a new one and returned for
// salvaging; the result is nil otherwise, or if it cannot be opened at all. An interrupted salvage starts over.
func (s *Store) openCurrent() (damaged *salvage, err error) {
	name, err := currentDatabase(s.cfg.Dir)
	if err != nil {
		return nil, err
	}
	aside, err := interruptedSalvage(s.cfg.Dir)
	if err != nil {
		return nil, err
	}
	if aside != "" {
		return s.replaceDamaged(aside)
	}
	if err := removeStaleDatabases(s.cfg.Dir, name); err != nil {
		return nil, folderFault(err, "store.Open", s.cfg.Dir)
	}
	folder := filepath.Join(s.cfg.Dir, databasesName, name)
	if !s.cfg.Rebuild {
		err = s.openWithKey(folder)
		if !fault.Is(err, fault.Corrupt) {
			return nil, err
		}
		s.cfg.Log.Error("the database is damaged and is being quarantined", "folder", folder, "error", err)
	}
	aside = name + damagedMark + s.cfg.Wall().UTC().Format("20060102T150405")
	if err := beginSalvage(s.cfg.Dir, aside); err != nil {
		return nil, err
	}
	if err := diskfile.Rename(folder, filepath.Join(s.cfg.Dir, databasesName, aside)); err != nil {
		return nil, folderFault(err, "store.Open", folder)
	}
	return s.replaceDamaged(aside)
}

// openWithKey opens a database with the configured key, distinguishing a wrong key from a damaged key registry. It repairs the registry
// from its backup if it can, and writes KEYCHECK if that is missing.
func (s *Store) openWithKey(folder string) error {
	keyVerified, err := verifyKey(s.cfg.Dir, s.cfg.Key)
	if err != nil {
		return err
	}
	if keyVerified {
		message, err := repairRegistry(folder, s.cfg.Key)
		if err != nil {
			return err
		}
		if !message.IsZero() {
			s.health.openRepairs = append(s.health.openRepairs, message)
		}
	}
	s.db, err = openDatabase(&s.cfg, folder)
	if err == nil && !keyVerified {
		err = writeKeyCheck(s.cfg.Dir, s.cfg.Key)
	}
	return classifyKeyFault(err, keyVerified, folder)
}

// replaceDamaged switches to a new database with the local rows of the one that was renamed to asideName. A replacement left by an earlier
// attempt is deleted. It returns the damaged database for further salvaging, or nil if that is too damaged to open.
func (s *Store) replaceDamaged(asideName string) (*salvage, error) {
	aside := filepath.Join(s.cfg.Dir, databasesName, asideName)
	fresh := nextDatabase(s.cfg.Dir)
	if err := switchDatabase(s.cfg.Dir, fresh); err != nil {
		return nil, err
	}
	if err := removeStaleDatabases(s.cfg.Dir, fresh); err != nil {
		return nil, folderFault(err, "store.Open", s.cfg.Dir)
	}
	s.health.rebuilt = aside
	var err error
	if s.db, err = openDatabase(&s.cfg, filepath.Join(s.cfg.Dir, databasesName, fresh)); err != nil {
		return nil, err
	}
	damaged, err := s.openSalvage(aside)
	if damaged == nil {
		return nil, err
	}
	return damaged, damaged.copyLocalRows(s.db)
}

// Close waits for running calls, records a clean shutdown and unlocks the folder. Later calls fail as unavailable. On a full disk it
// fails as disk_full: nothing is lost, but the folder stays locked until the process exits.
func (s *Store) Close() error {
	s.mu.Lock()
	if s.closed {
		s.mu.Unlock()
		return nil
	}
	s.closed = true
	s.mu.Unlock()
	close(s.stop)
	s.stopped.Wait()
	s.writing.Lock()
	defer s.writing.Unlock()
	s.subscribers.close()
	s.calls.Wait()
	return s.shutDown()
}

// shutDown flushes the deferred rows, closes the journal and the database, and unlocks the folder. It writes the clean marker only if
// all of that succeeded. On a full disk the database stays open and the folder locked.
func (s *Store) shutDown() error {
	if s.db.readOnly {
		s.db.users.Wait()
		return errors.Join(s.db.Close(), s.lock.Close())
	}
	size := s.journal.lastSegmentBytes()
	err := errors.Join(s.flushDeferred(), s.journal.close())
	s.db.users.Wait()
	if full := checkDiskForClose(s.cfg.Files, s.cfg.Dir); full != nil {
		return errors.Join(full, err) // Badger is still using the folder, so keep the lock
	}
	if dbErr := s.db.Close(); errors.Is(dbErr, errCompactionPaused) {
		return errors.Join(dbErr, err)
	} else if dbErr != nil {
		err = errors.Join(err, writeFault(dbErr, s.db.folder))
	}
	if backupErr := backUpRegistry(s.db.folder); backupErr != nil {
		s.cfg.Log.Warn("the backup copy of the database keys could not be updated", "error", backupErr)
	}
	if err == nil {
		s.dropEndedIncarnations()
		err = writeCleanMarker(s.cfg.Dir, s.ownTails, size)
	}
	if lockErr := s.lock.Close(); err == nil {
		err = lockErr
	}
	return err
}

// closeAfterFailedOpen closes whatever start had opened, without writing a clean marker.
func (s *Store) closeAfterFailedOpen() {
	if s.journal != nil {
		s.journal.close()
	}
	if s.db != nil {
		if !s.db.readOnly && checkDiskForClose(s.cfg.Files, s.cfg.Dir) != nil {
			return // as in shutDown
		}
		if errors.Is(s.db.Close(), errCompactionPaused) {
			return
		}
	}
	s.lock.Close()
}

var errClosed = fault.New(
	fault.Unavailable, "store", i18n.T("store.closing", "Holdfast is shutting down. Everything saved so far is safe."),
)
