package store

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/dgraph-io/badger/v4/options"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// salvage recovers what can be verified from a damaged database: metadata, tentative and quarantined edits, and the unbroken start of
// each space's log. The log is applied again from the first commit, which rebuilds records and history. Only whole entries are applied,
// because a node that stopped inside one could never apply the rest of the Raft log. Peers supply whatever is missing. Unreadable data
// is skipped and is never an error.
type salvage struct {
	store *Store
	db    *database
}

// openSalvage prepares the files of a damaged database folder (see prepareForSalvage) and opens it so that its rows can be read. It logs a
// warning and returns nil if the folder is too damaged to open. An inaccessible file is an error, so that the next start salvages it.
func (s *Store) openSalvage(folder string) (*salvage, error) {
	o := databaseOptions(&s.cfg, folder).WithNumCompactors(0).WithChecksumVerificationMode(options.OnBlockRead)
	var db *database
	err := prepareForSalvage(o)
	if err == nil {
		db, err = openBadger(o)
	}
	if err != nil {
		s.cfg.Log.Warn("nothing could be salvaged from the damaged database", "error", err)
		return nil, diskfile.AccessFault(withSystemCause(err, folder), folder)
	}
	return &salvage{store: s, db: db}, nil
}

// copyLocalRows copies the readable rows of localFamilies to a new database.
func (s *salvage) copyLocalRows(fresh *database) error {
	var rows []Row
	for i := range localFamilies {
		err := s.scan([]byte{localFamilies[i]}, func(key, value []byte) error {
			if localFamilies[i] == famTentative {
				if _, err := decodeTentative(value); err != nil {
					return nil
				}
			}
			rows = append(rows, Row{bytes.Clone(key), append([]byte{}, value...)})
			return nil
		})
		if err != nil {
			s.store.cfg.Log.Warn("some rows of the damaged database could not be read", "error", err)
		}
	}
	for batch := range batches(rows, txnBytesMax) {
		if err := fresh.transact(batch); err != nil {
			return err
		}
	}
	return nil
}

// scan calls f for each row with the prefix and converts Badger's panics into errors.
func (s *salvage) scan(prefix []byte, f func(key, value []byte) error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("panic: %v", p)
		}
	}()
	txn := s.db.beginRead()
	defer txn.Discard()
	return scan(txn, prefix, f)
}

// replayCommits applies the unbroken start of each space's damaged log to the new database, and records in the store's health the last
// commit that each space had before the damage. Errors are only logged.
func (s *salvage) replayCommits(ctx context.Context) {
	w := logReplayer{store: s.store, broken: map[record.Space]bool{}, ends: map[record.Space]uint64{}}
	err := s.scan([]byte{famFrontier}, func(_, value []byte) error {
		var f record.Frontier
		if record.Decode(value, &f) == nil {
			w.ends[f.Space] = f.Commit
		}
		return nil
	})
	err = errors.Join(err, s.scan([]byte{famCommit}, func(key, value []byte) error { return w.addRow(ctx, key, value) }))
	s.store.health.commitsBeforeDamage = w.ends
	if err = errors.Join(err, w.finishSpace(ctx)); err != nil {
		s.store.cfg.Log.Warn("part of the damaged commit log could not be read", "error", err)
	}
	s.store.cfg.Log.Info("committed edits were salvaged from the damaged database", "commits", w.applied)
}

// logReplayer groups log rows into entries and applies them, up to the first gap in each space. Commits with the same time belong to
// one entry, or to several that can be applied together. Commits just before a gap are dropped if they may be only part of an entry.
type logReplayer struct {
	store   *Store
	space   record.Space
	next    uint64
	broken  map[record.Space]bool
	ends    map[record.Space]uint64 // each space's last commit, where readable
	entry   record.Entry
	applied int
}

// addRow adds one log row to the current entry, first applying that entry if the row starts another. A commit that is out of sequence,
// unreadable or redacted marks its space as broken without an error: the current entry is discarded and the space's later rows are ignored.
func (r *logReplayer) addRow(ctx context.Context, key, value []byte) error {
	space, rest, ok := splitSpace(key)
	if !ok || len(rest) != 8 {
		return nil
	}
	if space != r.space {
		if err := r.finishSpace(ctx); err != nil {
			return err
		}
		r.space, r.next = space, 1
	}
	var c Commit
	if r.broken[space] || binary.BigEndian.Uint64(rest) != r.next || record.Decode(value, &c) != nil || c.Redacted {
		r.broken[space], r.entry = true, record.Entry{}
		return nil
	}
	if c.Generation != r.entry.Generation || c.Time != r.entry.Time {
		if err := r.flush(ctx); err != nil {
			return err
		}
	}
	if len(r.entry.Edits) == 0 {
		r.entry = record.Entry{Format: record.EntryFormat, Space: space, Generation: c.Generation, EvaluatedAt: r.next - 1, Time: c.Time}
	}
	r.entry.Edits, r.entry.Outcomes = append(r.entry.Edits, c.Sealed), append(r.entry.Outcomes, c.Outcome)
	r.next++
	return nil
}

// finishSpace applies a space's last entry, but only if the log was read to its end, so that the entry is known to be complete.
func (r *logReplayer) finishSpace(ctx context.Context) error {
	if r.next == 0 || r.ends[r.space] != r.next-1 {
		r.entry = record.Entry{}
	}
	return r.flush(ctx)
}

// flush applies the current entry. If that fails, the rest of the space's log is skipped.
func (r *logReplayer) flush(ctx context.Context) error {
	entry := r.entry
	r.entry = record.Entry{}
	if len(entry.Edits) == 0 || r.broken[entry.Space] {
		return ctx.Err()
	}
	if err := r.raiseGeneration(ctx, entry); err != nil {
		return err
	}
	applied, err := r.store.Apply(ctx, entry, RaftPosition{})
	if err != nil || !applied {
		r.broken[entry.Space] = true
		r.store.cfg.Log.Warn("part of the damaged commit log could not be replayed", "space", string(entry.Space), "error", err)
		return ctx.Err()
	}
	r.applied += len(entry.Edits)
	return ctx.Err()
}

// raiseGeneration moves a space that has commits up to the entry's generation while a damaged database's log is replayed. It applies an
// entry without edits, because the one that began the generation left no row in the log.
func (r *logReplayer) raiseGeneration(ctx context.Context, entry record.Entry) error {
	at := r.store.Frontier(entry.Space)
	if at.Commit == 0 || at.Generation >= entry.Generation {
		return nil
	}
	_, err := r.store.Apply(
		ctx,
		record.Entry{Format: record.EntryFormat, Space: entry.Space, Generation: entry.Generation, EvaluatedAt: at.Commit},
		RaftPosition{},
	)
	return err
}

// close closes the damaged database. Errors and panics are only logged.
func (s *salvage) close() {
	defer func() {
		if p := recover(); p != nil {
			s.store.cfg.Log.Warn("the damaged database could not be closed", "error", fmt.Sprint(p))
		}
	}()
	if err := s.db.Close(); err != nil {
		s.store.cfg.Log.Warn("the damaged database could not be closed", "error", err)
	}
}

// beginSalvage records the name to which a damaged database will be moved, before anything is moved.
func beginSalvage(dir, aside string) error {
	return diskfile.ReplaceWithBackup(filepath.Join(dir, salvageName), []byte(aside+"\n"), fileMode)
}

// interruptedSalvage returns the name of the damaged database whose salvage began but never finished, or "". It reads a marker file in
// dir, and repairs that file from its backup copy if necessary.
func interruptedSalvage(dir string) (string, error) {
	path := filepath.Join(dir, salvageName)
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
		return "", nil // even if the backup copy remains
	}
	aside, err := diskfile.Load(path, fileMode, readSalvage)
	if err != nil {
		return "", err
	}
	if _, err := os.Stat(filepath.Join(dir, databasesName, aside)); errors.Is(err, fs.ErrNotExist) {
		return "", nil // the database was never moved, so it is examined again
	}
	return aside, nil
}

// readSalvage returns the folder name in a SALVAGE file, or a Corrupt fault if the file is truncated or does not name a damaged
// database.
func readSalvage(path string) (string, error) {
	raw, err := os.ReadFile(path)
	if err != nil {
		return "", folderFault(err, "store.Open", filepath.Dir(path))
	}
	name, complete := strings.CutSuffix(string(raw), "\n")
	if number, _, marked := strings.Cut(name, damagedMark); !complete || !marked || filepath.Base(name) != name || number == "" {
		return "", fault.New(
			fault.Corrupt,
			"store.Open",
			i18n.T(
				"store.salvageFileDamaged",
				"The file {{.path}} is damaged: it should name a folder in {{.folder}}. Enter the name of the most recent folder that was moved aside into the file.",
				"path", path, "folder", filepath.Join(filepath.Dir(path), databasesName),
			),
		)
	}
	return name, nil
}

// endSalvage deletes the SALVAGE file and its backup copy, which marks the salvage as complete.
func endSalvage(dir string) error {
	path := filepath.Join(dir, salvageName)
	for _, name := range []string{path, path + diskfile.BackupSuffix} {
		if err := os.Remove(name); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return folderFault(err, "store.Open", dir)
		}
	}
	return nil
}
