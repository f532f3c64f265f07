package projection

import (
	"bufio"
	"context"
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"math"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"holdfast/app/scheduler"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// SnapshotFolder lies in the data folder. Its one file holds the lists as they were a while ago, so that a start reads only what changed since. It is derived and
// disposable.
const (
	SnapshotFolder = "lists"
	listsFile      = "rows"
)

// keptLists writes the lists to the disk and reads them back.
type keptLists struct {
	folder string
	key    []byte // of an encrypted data folder
	log    *slog.Logger
	mu     sync.Mutex // held while the file is written or removed
}

// listsNote says what the lists of a file are good for: they are what this version of the program makes of the records at a position by a configuration.
type listsNote struct {
	Version       string                   `cbor:"1,keyasint"`
	Configuration string                   `cbor:"2,keyasint"`
	Position      store.Position           `cbor:"3,keyasint"`
	Records       int                      `cbor:"4,keyasint"`
	Tended        []scheduler.QueuedRecord `cbor:"5,keyasint,omitempty"`
	Looked        []byte                   `cbor:"6,keyasint,omitempty"` // of overdue
}

func (k *keptLists) path() string { return filepath.Join(k.folder, listsFile) }

// tidy removes what a kill left of a file that was being written.
func (k *keptLists) tidy() {
	entries, err := os.ReadDir(k.folder)
	for _, entry := range entries {
		if entry.Name() != listsFile {
			err = errors.Join(err, os.Remove(filepath.Join(k.folder, entry.Name())))
		}
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		k.log.Warn("what an earlier start left of the lists could not be removed", "error", err)
	}
}

// restore fills empty tables from the file, if good says so of its note. A file that is not good is removed: it may hold what was removed for good.
func (k *keptLists) restore(tables *query.Tables, good func(*listsNote) bool) bool {
	k.tidy()
	file, err := os.Open(k.path())
	if errors.Is(err, fs.ErrNotExist) {
		return false
	}
	if err == nil {
		err = tables.Restore(file, k.key, func(raw string) bool {
			var note listsNote
			return record.Decode([]byte(raw), &note) == nil && good(&note)
		})
		err = errors.Join(err, file.Close())
	}
	if err == nil {
		return true
	}
	k.log.Info("the lists are made anew from all records", "reason", err)
	if err := k.discard(); err != nil {
		k.log.Warn("the lists of an earlier start could not be removed", "error", err)
	}
	return false
}

// save writes the file, unless what it is good for is no longer so at the end.
func (k *keptLists) save(tables *query.Tables, note *listsNote, still func() bool) error {
	raw, err := record.Encode(note)
	if err != nil {
		return err
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	if err := os.MkdirAll(k.folder, 0o700); err != nil {
		return err
	}
	return diskfile.Write(k.path(), 0o600, func(to io.Writer) error {
		buffered := bufio.NewWriterSize(to, 1<<20)
		err := errors.Join(tables.Save(buffered, k.key, string(raw)), buffered.Flush())
		if err == nil && !still() {
			err = errOvertaken
		}
		return err
	})
}

// errOvertaken ends the writing of lists that follow from a configuration which is no longer in force.
var errOvertaken = errors.New("another configuration came into force")

// discard removes the file.
func (k *keptLists) discard() error {
	k.mu.Lock()
	defer k.mu.Unlock()
	return os.RemoveAll(k.folder)
}

// restoreLists fills the tables from the disk and brings them up to date. It is false, with empty tables, where all records have to be read.
func (f *Feed) restoreLists(ctx context.Context) (bool, error) {
	var changed []record.ID
	var failed error
	var tended []scheduler.QueuedRecord
	var looked []byte
	restored := f.kept.restore(f.tables, func(note *listsNote) bool {
		if note.Version != f.version || note.Configuration != f.configuration.Commit() {
			return false
		}
		told := false
		changed, told, failed = f.store.Since(ctx, note.Position, sinceMost(note.Records))
		tended, looked = note.Tended, note.Looked
		return told
	})
	if failed != nil || !restored {
		return false, failed
	}
	f.overdue.Restore(looked, f.configuration.Rulebook())
	f.looked.Store(int64(f.overdue.Len()))
	f.tended.Store(int64(len(tended)))
	f.tender.Restore(tended, func(id record.ID) clock.Stamp {
		row, _ := f.tables.Row(id)
		return row.Edited
	})
	f.changed.Store(int64(len(changed)))
	return true, f.renew(ctx, append(changed, f.unsure()...))
}

// tendedMax is how many records to be looked at the file can name. There are more for a moment only.
const tendedMax = 100_000

// sinceMost gives up to how many changes reading what they touched is quicker than reading all records.
func sinceMost(records int) uint64 { return uint64(records/2 + 1000) }

// unsure gives the records whose rows may have to change although nothing was agreed: those with tentative edits, which a power cut can take away, and those
// whose parked edits are not as many as their rows say.
func (f *Feed) unsure() []record.ID {
	ids := f.tables.Having(query.FacetMark, query.MarkPending, query.MarkParked)
	return append(ids, f.parked.all()...)
}

// renewBatch is how many records renew reads at once.
const renewBatch = 1000

// renew brings the rows of records up to date, and those of the tickets that hang on them.
func (f *Feed) renew(ctx context.Context, ids []record.ID) error {
	for batch := range slices.Chunk(ids, renewBatch) {
		if err := ctx.Err(); err != nil {
			return err
		}
		states, gone, err := f.views(batch)
		if err != nil {
			return err
		}
		f.tables.Forget(gone...)
		for _, state := range states {
			f.tender.Add(state)
		}
		f.tables.Refresh(states...)
		if _, err := f.refreshPromised(states); err != nil {
			return err
		}
	}
	return nil
}

// The lists are written anew once enough rows are other than in the file: while the program runs after some quiet, or, when there is none, once so many are
// other that reading them would make the next start slow after a kill; and when it closes. Each is a part of all rows and some more.
var (
	enoughInQuiet = part{100, 100}
	enoughAtWork  = part{4, 5000}
	enoughAtClose = part{500, 20}
)

type part struct{ share, more int }

// quietTime is how long nothing has changed when nobody works.
const quietTime = 15 * time.Second

// DropSnapshot removes the file, which may hold what was removed for good, and has it written anew.
func (f *Feed) DropSnapshot() error {
	f.changed.Store(int64(f.tables.Len()))
	return f.kept.discard()
}

// prove has the database's new tables read while nobody works, which the next start would do otherwise. It ends with the feed.
func (f *Feed) prove(ctx context.Context) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		select {
		case <-f.ending:
			cancel()
		case <-ctx.Done():
		}
	}()
	if err := f.store.Prove(ctx); err != nil && ctx.Err() == nil {
		f.log.Warn("the next start may take longer: the database's new tables could not be looked at", "error", err)
	}
}

func (f *Feed) outdated(enough part) bool {
	done := max(0, int(f.tended.Load())-f.tender.Len(), f.overdue.Len()-int(f.looked.Load())) // the next start would do it once more
	return int(f.changed.Load())+done > f.tables.Len()/enough.share+enough.more
}

// keep begins to write the lists if enough rows are other than in the file. It is false where it has to be tried again: they do not stand where the store does,
// or are being written.
func (f *Feed) keep(enough part) bool {
	if !f.outdated(enough) {
		return true
	}
	if !f.keeping.TryLock() {
		return false
	}
	tended, told := f.tender.Snapshot()
	looked, still := f.overdue.Snapshot()
	position, reached := f.keepable.reached(f)
	if !told || !still || !reached || len(tended) > tendedMax {
		f.keeping.Unlock()
		return false
	}
	force, changed := f.configuration.Commit(), f.changed.Load()
	note := &listsNote{Version: f.version, Configuration: force, Position: position, Records: f.tables.Len(), Tended: tended, Looked: looked}
	f.done.Go(func() {
		defer f.keeping.Unlock()
		if err := f.kept.save(f.tables, note, func() bool { return f.configuration.Commit() == force }); err != nil {
			f.log.Warn("the lists could not be written; the next start may take longer", "error", err)
			return
		}
		f.changed.Add(-changed)
		f.tended.Store(int64(len(tended)))
		f.looked.Store(int64(len(looked) / scheduler.CheckBytes))
	})
	return true
}

// UnsavedRows returns how many rows may differ from the snapshot on disk.
func (f *Feed) UnsavedRows() int { return int(f.changed.Load()) }

// SaveSnapshot writes the snapshot however few rows have changed, and waits for it. It returns false if it must be called again
// because the lists are behind the store or a snapshot is being written.
func (f *Feed) SaveSnapshot() bool {
	if !f.keep(part{share: 1, more: math.MinInt32}) {
		return false
	}
	f.keeping.Lock()
	defer f.keeping.Unlock()
	return true
}
