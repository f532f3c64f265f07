package store

import (
	"context"
	"maps"
	"runtime"
	"sync"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// Committed returns a record's committed state, or nil, nil if it has none. Of several copies of a restricted record it returns the current
// one, which is a placeholder if this device lacks the team's space.
func (s *Store) Committed(id record.ID) (*record.State, error) {
	s.mu.RLock()
	if state := s.recent.find(id); state != nil && !s.closed {
		s.mu.RUnlock()
		return state, nil
	}
	spaces := s.spacesLocked(id)
	r, err := s.readerLocked()
	s.mu.RUnlock()
	if err != nil {
		return nil, err
	}
	defer r.close()
	return s.findCommitted(r, spaces, id)
}

// CommittedIn returns a record's committed state in one space, even if that is not its current copy, or nil, nil if the space has none.
func (s *Store) CommittedIn(space record.Space, id record.ID) (*record.State, error) {
	s.mu.RLock()
	_, known := s.frontiers[space]
	_, shown := s.shown[space]
	r, err := s.readerLocked()
	s.mu.RUnlock()
	if err != nil {
		return nil, err
	}
	defer r.close()
	if !known && !shown {
		return nil, nil
	}
	return r.state(space, id)
}

// viewsMax limits the cached views of records with tentative edits. The cache is cleared when it is full.
const viewsMax = 10_000

// View returns a record, or its preview, with the tentative edits folded in, and caches that result; nil, nil for an unknown record. The
// state is shared: never change it.
func (s *Store) View(id record.ID) (*record.State, error) {
	s.mu.RLock()
	if cached := s.views[id]; cached != nil && !s.closed {
		s.mu.RUnlock()
		return cached, nil
	}
	tentative, preview, revision := s.pending.records[id], s.previews[id], s.revision
	committed, withdrawn := s.recent.find(id), s.withdrawn
	if committed != nil && len(tentative) == 0 && preview == nil && !s.closed {
		s.mu.RUnlock()
		return withdrawn.hide(committed), nil
	}
	spaces := s.spacesLocked(id)
	r, err := s.readerLocked()
	s.mu.RUnlock()
	if err != nil {
		return nil, err
	}
	defer r.close()
	if committed == nil {
		committed, err = s.findCommitted(r, spaces, id)
		s.cacheCurrentCopy(r, committed, revision)
	}
	if err == nil {
		committed, err = preview.remainingCopy(r, spaces, committed)
	}
	base, tentative := preview.overlay(committed, tentative)
	if err != nil || len(tentative) == 0 {
		return withdrawn.hide(base), err
	}
	view := withdrawn.hide(fold(id, base, tentative))
	s.cacheView(id, view, revision)
	return view, nil
}

// cacheView caches a record's state with its tentative edits applied. It does nothing if the store has changed since revision, at which
// view was read.
func (s *Store) cacheView(id record.ID, view *record.State, revision uint64) {
	if view == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.revision != revision {
		return
	}
	if len(s.views) >= viewsMax {
		clear(s.views)
	}
	s.views[id] = view
}

// fold returns a record with its tentative edits applied, or committed itself if there are none.
func fold(id record.ID, committed *record.State, tentative []*record.Edit) *record.State {
	if len(tentative) == 0 {
		return committed
	}
	return record.Fold(id, committed, tentative)
}

// scanBatchRows is the number of rows that a goroutine decodes at a time.
const scanBatchRows = 256

// scanReadAhead is the number of batches read and decoded ahead of yield, to keep the cores busy.
const scanReadAhead = 16

// EachView calls yield with the view of every record as of one instant, in no particular order, and stops at the first error. It leaves
// out placeholders. Decoding runs on all cores; yield runs on the caller's goroutine.
func (s *Store) EachView(ctx context.Context, yield func(*record.State) error) error {
	return s.EachViewOrPlaceholder(ctx, func(state *record.State) error {
		if state.IsPlaceholder() {
			return nil
		}
		return yield(state)
	})
}

// EachViewOrPlaceholder is like EachView, but also yields the placeholders of the restricted records that this device does not hold.
func (s *Store) EachViewOrPlaceholder(ctx context.Context, yield func(*record.State) error) error {
	s.mu.RLock()
	spaces := s.spacesLocked(record.ID{})
	tentative := make(map[record.ID][]*record.Edit, len(s.pending.records))
	maps.Copy(tentative, s.pending.records)
	previews, withdrawn := maps.Clone(s.previews), s.withdrawn
	r, err := s.readerLocked()
	s.mu.RUnlock()
	if err != nil {
		return err
	}
	defer r.close()
	s.fullScans.begin()
	defer s.fullScans.end()
	w := &viewScan{reader: r, spaces: spaces, tentative: tentative, previews: previews, stop: make(chan struct{})}
	return w.run(ctx, func(view *record.State) error { return yield(withdrawn.hide(view)) })
}

// viewScan is one call of EachView: one goroutine reads rows, several decode them, and the caller's goroutine yields them.
type viewScan struct {
	reader    *reader
	spaces    []record.Space
	tentative map[record.ID][]*record.Edit   // read only
	previews  map[record.ID]*previewedRecord // read only
	stop      chan struct{}

	mu       sync.Mutex
	err      error
	folded   map[record.ID]bool // records with tentative edits that turned out to be committed
	rows     chan []Row
	states   chan []*record.State
	stopOnce sync.Once
}

// run starts the reader and the decoders and yields the committed records, then the previews, then the records that are only tentative.
// It returns the first error.
func (s *viewScan) run(ctx context.Context, yield func(*record.State) error) error {
	s.rows, s.states = make(chan []Row, scanReadAhead), make(chan []*record.State, scanReadAhead)
	s.folded = map[record.ID]bool{}
	var decoders, all sync.WaitGroup
	all.Go(s.readRows)
	for range runtime.GOMAXPROCS(0) {
		decoders.Go(s.decodeRows)
	}
	all.Go(func() { decoders.Wait(); close(s.states) })
	for batch := range s.states {
		for _, state := range batch {
			if s.firstError() == nil {
				s.fail(yieldState(ctx, yield, state))
			}
		}
	}
	all.Wait()
	if s.firstError() == nil {
		s.fail(s.yieldPreviews(ctx, yield))
	}
	if s.firstError() == nil {
		s.fail(s.yieldUncommitted(yield))
	}
	return s.firstError()
}

// yieldState calls yield unless state is nil or ctx is done.
func yieldState(ctx context.Context, yield func(*record.State) error, state *record.State) error {
	if err := ctx.Err(); err != nil || state == nil {
		return err
	}
	return yield(state)
}

// fail records the scan's first error and stops its goroutines. It ignores nil.
func (s *viewScan) fail(err error) {
	if err == nil {
		return
	}
	s.mu.Lock()
	if s.err == nil {
		s.err = err
	}
	s.mu.Unlock()
	s.stopOnce.Do(func() { close(s.stop) })
}

// firstError returns the first error that occurred in this concurrent scan of all records, or nil.
func (s *viewScan) firstError() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.err
}

// readRows sends the record rows of all spaces to the decoders in batches, and then closes the channel. A read error fails the scan.
func (s *viewScan) readRows() {
	defer close(s.rows)
	var batch []Row
	send := func() error {
		select {
		case s.rows <- batch:
			batch = make([]Row, 0, scanBatchRows)
			return nil
		case <-s.stop:
			return errStop
		}
	}
	for _, space := range s.spaces {
		err := scan(s.reader.txn, spaceKey(famState, space), func(_, value []byte) error {
			batch = append(batch, Row{Value: value})
			if len(batch) < scanBatchRows {
				return nil
			}
			return send()
		})
		if err != nil {
			s.fail(s.reader.db.readFault(err, "store.EachView"))
			return
		}
	}
	if len(batch) > 0 {
		send() // an error only means that another goroutine has failed
	}
}

// decodeRows decodes batches of record rows, applies their tentative edits and passes the views on, until the reader is done.
func (s *viewScan) decodeRows() {
	for batch := range s.rows {
		states := make([]*record.State, 0, len(batch))
		for _, row := range batch {
			state, err := record.DecodeState(row.Value)
			if err != nil {
				s.fail(err)
				continue
			}
			if state.MayHaveCopies() {
				current, err := s.reader.currentCopy(s.spaces, state)
				if s.fail(err); current != state {
					continue
				}
			}
			states = append(states, s.viewOf(state.ID, state))
		}
		select {
		case s.states <- states:
		case <-s.stop:
		}
	}
}

// viewOf returns a record's committed state or its preview with the tentative edits applied, and marks the record as handled.
func (s *viewScan) viewOf(id record.ID, committed *record.State) *record.State {
	edits := s.tentative[id]
	if len(edits) > 0 {
		s.mu.Lock()
		s.folded[id] = true
		s.mu.Unlock()
	}
	committed, err := s.previews[id].remainingCopy(s.reader, s.spaces, committed)
	s.fail(err)
	base, edits := s.previews[id].overlay(committed, edits)
	return fold(id, base, edits)
}

// yieldUncommitted yields the records that exist only as tentative edits.
func (s *viewScan) yieldUncommitted(yield func(*record.State) error) error {
	for id, edits := range s.tentative {
		if s.folded[id] {
			continue
		}
		if state := fold(id, nil, edits); state != nil {
			if err := yield(state); err != nil {
				return err
			}
		}
	}
	return nil
}

// Pending returns at most limit.EntryEdits tentative edits of a space in order of hybrid time, oldest first.
func (s *Store) Pending(space record.Space) []*record.Edit {
	return s.PendingAfter(space, PendingCursor{}, limit.EntryEdits)
}

// PendingAfter returns up to limit tentative edits after a cursor.
func (s *Store) PendingAfter(space record.Space, after PendingCursor, limit int) []*record.Edit {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.pending.after(space, after, limit)
}

// PendingCount counts the tentative edits of all spaces.
func (s *Store) PendingCount() int {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.pending.count
}

// PendingIn counts the tentative edits of a space.
func (s *Store) PendingIn(space record.Space) int {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return len(s.pending.ordered[space])
}

// PendingOf returns the tentative edits that touch a record, by hybrid time.
func (s *Store) PendingOf(id record.ID) []*record.Edit {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return append([]*record.Edit(nil), s.pending.records[id]...)
}
