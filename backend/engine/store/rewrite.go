package store

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"runtime"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/priority"
)

// A rewrite catches up with the writers until a round has had at most finalRowsMax rows, and only then makes them wait for the rest. After
// catchUpRoundsMax rounds it does so in any case, because they are writing faster than it can copy.
const (
	finalRowsMax     = 200
	catchUpRoundsMax = 20
)

// errDatabaseReplaced ends a rewrite whose source is no longer the current database.
var errDatabaseReplaced = errors.New("the database was replaced during its rewrite")

// rewritePlan says how the copy of a database differs from it, beyond lacking old versions of rows and the erasedCopies.
type rewritePlan struct {
	op        string
	cancelled i18n.Text               // the message if the context ends
	newKey    func(key []byte) []byte // a row's key in the copy, or nil to leave the row out
	prepare   func(*rewrite) error    // runs before the rows are copied, without a lock; it may be nil
	finish    func(*rewrite) error    // copies the last rows and switches to the copy, while the writers wait
}

// rewrite is a copy of the current database that is made while the store keeps writing to it.
type rewrite struct {
	rewritePlan
	store        *Store
	source       *reader // of the current database when the rewrite began
	copier       rowCopier
	isHandedOver bool // the copy is no longer the rewrite's to discard
}

// rewriteDatabase replaces the database with a copy. Writers wait only for the plan's finish. The caller holds rewriting.
func (s *Store) rewriteDatabase(ctx context.Context, plan rewritePlan) error {
	w, folder, err := s.beginRewrite(plan)
	if err != nil {
		return err
	}
	defer w.end()
	fresh, err := openDatabase(&s.cfg, folder)
	if err != nil {
		return errors.Join(err, os.RemoveAll(folder))
	}
	w.copier = rowCopier{fresh: fresh, diskGuard: s.diskGuard}
	if err = w.run(ctx); err != nil && !w.isHandedOver {
		return errors.Join(err, fresh.discard())
	}
	return err
}

// run fills the copy, and blocks the writers to finish it.
func (w *rewrite) run(ctx context.Context) error {
	if w.prepare != nil {
		if err := w.prepare(w); err != nil {
			return err
		}
	}
	if err := w.copyAll(ctx); err != nil {
		return err
	}
	if err := w.catchUp(); err != nil {
		return err
	}
	w.store.writing.Lock()
	defer w.store.writing.Unlock()
	if err := w.checkWanted(ctx); err != nil {
		return err
	}
	return w.finish(w)
}

// beginRewrite opens a view of the current database, starts noting the keys that are written after it, and creates a folder for the copy.
func (s *Store) beginRewrite(plan rewritePlan) (_ *rewrite, folder string, _ error) {
	s.writing.Lock()
	defer s.writing.Unlock()
	if err := s.repairIfBroken(); err != nil {
		return nil, "", err
	}
	if err := checkDiskForBadger(s.cfg.Files, s.cfg.Dir); err != nil {
		return nil, "", err
	}
	folder = filepath.Join(s.cfg.Dir, databasesName, nextDatabase(s.cfg.Dir))
	if err := os.MkdirAll(folder, folderMode); err != nil {
		return nil, "", folderFault(err, plan.op, folder)
	}
	s.db.written = map[string]struct{}{}
	return &rewrite{rewritePlan: plan, store: s, source: s.readerOf(s.db)}, folder, nil
}

// end stops noting written keys, and releases the source.
func (w *rewrite) end() {
	w.store.writing.Lock()
	w.source.db.written = nil
	w.store.writing.Unlock()
	w.source.close()
}

// copyAll copies the rows as they were when the rewrite began, except the erasedCopies.
func (w *rewrite) copyAll(ctx context.Context) error {
	erased, err := erasedCopies(w.source.txn)
	if err != nil {
		return w.source.db.readFault(err, w.op)
	}
	pace := pacer{gate: &w.store.priority}
	var stopped error
	err = scan(w.source.txn, nil, func(key, value []byte) error {
		if pace.step() {
			if stopped = w.checkWanted(ctx); stopped != nil {
				return errStop
			}
		}
		if to := w.newKey(key); to != nil && !erased[string(key)] {
			return w.copier.add(Row{to, append([]byte{}, value...)})
		}
		return nil
	})
	return errors.Join(stopped, w.source.db.readFault(err, w.op))
}

// checkWanted fails if ctx has ended or the source was replaced. The source and the copy may then hold a space that has been left.
func (w *rewrite) checkWanted(ctx context.Context) error {
	w.store.mu.RLock()
	current := w.store.db
	w.store.mu.RUnlock()
	if current != w.source.db {
		return errDatabaseReplaced
	}
	return fault.Wrap(ctx.Err(), fault.Unavailable, w.op, w.cancelled)
}

// catchUp copies the rows that have been written since the rewrite began, in rounds, and makes the copy durable.
func (w *rewrite) catchUp() error {
	for range catchUpRoundsMax {
		if err := w.sync(); err != nil {
			return err
		}
		w.store.writing.Lock()
		keys := w.takeWritten()
		w.store.writing.Unlock()
		if err := w.copyKeys(keys); err != nil || len(keys) <= finalRowsMax {
			return err
		}
	}
	return nil
}

// takeWritten returns the keys that have been written since its last call. The caller holds writing.
func (w *rewrite) takeWritten() map[string]struct{} {
	keys := w.source.db.written
	w.source.db.written = map[string]struct{}{}
	return keys
}

// copyKeys copies the present values of rows, and deletes those that are gone.
func (w *rewrite) copyKeys(keys map[string]struct{}) error {
	return w.source.db.view(w.op, func(txn *readTxn) error {
		for key := range keys {
			to := w.newKey([]byte(key))
			if to == nil {
				continue
			}
			value, err := get(txn, []byte(key))
			if err == nil {
				err = w.copier.add(Row{to, value})
			}
			if err != nil {
				return err
			}
		}
		return w.copier.flush()
	})
}

// sync makes all rows that were given to the copier durable.
func (w *rewrite) sync() error {
	if err := w.copier.flush(); err != nil {
		return err
	}
	return writeFault(w.copier.fresh.Sync(), w.copier.fresh.folder)
}

// switchUnnoticed finishes a rewrite that changes no record, so readers and subscribers see no difference. It copies what was written since
// the last round, adds the last rows and switches to the copy. The caller holds writing.
func (w *rewrite) switchUnnoticed(last ...Row) error {
	s, fresh := w.store, w.copier.fresh
	if err := w.copyKeys(w.takeWritten()); err != nil {
		return err
	}
	if err := fresh.transact(last); err != nil {
		return err
	}
	if err := w.sync(); err != nil {
		return err
	}
	if err := switchDatabase(s.cfg.Dir, filepath.Base(fresh.folder)); err != nil {
		return err
	}
	s.mu.Lock()
	s.db = fresh
	s.mu.Unlock()
	s.discardAfterReaders(w.source.db)
	return nil
}

// install finishes a rewrite that changes records, as installDatabase does. complete adds the last rows. The caller holds writing.
func (w *rewrite) install(complete func() error) error {
	w.isHandedOver = true
	return w.store.installDatabase(w.copier.fresh, func(*database) error {
		if err := w.copyKeys(w.takeWritten()); err != nil {
			return err
		}
		if err := complete(); err != nil {
			return err
		}
		return w.copier.flush()
	})
}

// pacerStepRows is the number of rows that a pacer lets pass at a time, which take a fraction of a millisecond.
const pacerStepRows = 64

// pacer makes a long scan give way to other goroutines. The runtime alone lets it keep a processor for 10 ms at a time, and a save passes
// through several goroutines.
type pacer struct {
	rows int
	gate *priority.Gate // nil if the scan holds a lock that saves need
}

// step counts one row. After each pacerStepRows it yields the processor and returns true.
func (p *pacer) step() bool {
	if p.rows++; p.rows%pacerStepRows != 0 {
		return false
	}
	runtime.Gosched()
	if p.gate != nil {
		<-p.gate.Open()
	}
	return true
}
