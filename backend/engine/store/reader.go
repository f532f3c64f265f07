package store

import (
	"context"
	"maps"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"

	"holdfast/backend/engine/record"
)

// reader is a consistent read-only snapshot of the database.
type reader struct {
	store *Store
	db    *database
	txn   *readTxn
}

// reader opens a consistent read-only view of the current database, which the caller must close.
func (s *Store) reader() (*reader, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.readerLocked()
}

// readerLocked opens a read transaction on the database, which the caller must close, or fails if the store is closed. The caller holds
// mu, and so sees memory and database at the same instant.
func (s *Store) readerLocked() (*reader, error) {
	if s.closed {
		return nil, errClosed
	}
	return s.readerOf(s.db), nil
}

// readerOf opens a read-only view of db, which must be open. Until the caller closes the view, neither db nor the store can finish
// closing.
func (s *Store) readerOf(db *database) *reader {
	s.calls.Add(1)
	db.users.Add(1)
	return &reader{s, db, db.beginRead()}
}

// close ends the read transaction and releases the database and the store.
func (r *reader) close() {
	r.txn.Discard()
	r.db.users.Done()
	r.store.calls.Done()
}

// get returns a copy of a row's value, or nil if there is none. op names the operation in the fault for a read error.
func (r *reader) get(op string, key []byte) ([]byte, error) {
	raw, err := get(r.txn, key)
	return raw, r.db.readFault(err, op)
}

// state reads a committed record of a space; nil when there is none.
func (r *reader) state(space record.Space, id record.ID) (*record.State, error) {
	raw, err := r.get("store.Committed", recordKey(famState, space, id))
	if err != nil || raw == nil {
		return nil, err
	}
	return record.DecodeState(raw)
}

// spaceHintsMax limits the cache of the spaces in which records were found. The cache is cleared when it is full.
const spaceHintsMax = 1 << 16

// spacesLocked returns the spaces that readers may see, starting with the one in which id was last found. The caller holds mu.
func (s *Store) spacesLocked(id record.ID) []record.Space {
	spaces := slices.AppendSeq(make([]record.Space, 0, len(s.frontiers)+len(s.shown)), maps.Keys(s.shown))
	for space := range s.frontiers {
		if !s.imports[space] {
			spaces = append(spaces, space)
		}
	}
	slices.Sort(spaces)
	s.spaceHintsMu.Lock()
	hint, found := s.spaceHints[id]
	s.spaceHintsMu.Unlock()
	if at := slices.Index(spaces, hint); found && at > 0 {
		spaces[0], spaces[at] = spaces[at], spaces[0]
	}
	return spaces
}

// setSpaceHint remembers the space in which a record was found, so that the next lookup tries it first. It empties the cache when it is
// full.
func (s *Store) setSpaceHint(id record.ID, space record.Space) {
	s.spaceHintsMu.Lock()
	defer s.spaceHintsMu.Unlock()
	if len(s.spaceHints) >= spaceHintsMax {
		clear(s.spaceHints)
	}
	s.spaceHints[id] = space
}

// findCommitted searches the spaces in order for a committed record and returns its current copy, or nil if there is none. If a record
// that was never restricted is not in the first space, it remembers its space as a hint for the next lookup.
func (s *Store) findCommitted(r *reader, spaces []record.Space, id record.ID) (*record.State, error) {
	for i, space := range spaces {
		state, err := r.state(space, id)
		if err != nil {
			return nil, err
		}
		if state != nil && state.MayHaveCopies() {
			return r.currentCopy(spaces, state)
		}
		if state != nil {
			if i > 0 {
				s.setSpaceHint(id, space)
			}
			return state, nil
		}
	}
	return nil, nil
}

// parallel calls f for 0 … n-1 on all cores and returns the first error. It uses fewer goroutines for small n.
func parallel(ctx context.Context, n int, f func(i int) error) error {
	workers := min(runtime.GOMAXPROCS(0), n/16+1)
	var next atomic.Int64
	var failed atomic.Pointer[error]
	work := func() {
		for {
			i := int(next.Add(1)) - 1
			if i >= n || failed.Load() != nil {
				return
			}
			err := ctx.Err()
			if err == nil {
				err = f(i)
			}
			if err != nil {
				failed.CompareAndSwap(nil, &err)
				return
			}
		}
	}
	var running sync.WaitGroup
	for range workers - 1 {
		running.Go(work)
	}
	work()
	running.Wait()
	if err := failed.Load(); err != nil {
		return *err
	}
	return nil
}
