package projection

import (
	"context"
	"os"
	"slices"
	"sync/atomic"

	"holdfast/app/api"
	"holdfast/app/broadcast"
	"holdfast/app/storewatch"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/store"
)

// indexed is what the feed knows of the search index.
type indexed struct {
	next     milestone
	unmarked atomic.Int64 // documents put since the index was marked last
	filling  atomic.Int32 // refills that are under way or have failed: no other mark holds
}

// indexNote says what the index holds: what this version of the program makes of the records at a position.
type indexNote struct {
	Version  string         `cbor:"1,keyasint"`
	Position store.Position `cbor:"2,keyasint"`
	Records  int            `cbor:"3,keyasint"`
}

// indexBatch is how many documents are handed to the index at once.
const indexBatch = 1000

// indexAhead is how many documents the index may be ahead of its mark while changes come: so many the next start reads again after a kill.
const indexAhead = 2000

// loadIndex takes into the index what changed since its mark, or else everything.
func (f *Feed) loadIndex(ctx context.Context) error {
	ids, told, err := f.UnindexedRecords(ctx)
	if err != nil {
		return err
	}
	if !told {
		f.RebuildIndex()
		return nil
	}
	for batch := range slices.Chunk(ids, indexBatch) {
		states, gone, err := f.views(batch)
		if err != nil {
			return err
		}
		f.putDocuments(states, gone)
	}
	return nil
}

// UnindexedRecords gives the records that changed since the index was marked; false where all may have.
func (f *Feed) UnindexedRecords(ctx context.Context) ([]record.ID, bool, error) {
	var note indexNote
	if f.index.Fresh() || record.Decode([]byte(f.index.Mark()), &note) != nil || note.Version != f.version {
		return nil, false, nil
	}
	return f.store.Since(ctx, note.Position, sinceMost(note.Records))
}

// RebuildIndex has the index made anew of all records, in the background: what changes meanwhile is put beside it.
func (f *Feed) RebuildIndex() {
	f.indexed.filling.Add(1)
	f.log.Info("the search index is filled anew")
	f.refills.Go(func() {
		position, _ := f.store.Position()
		err := f.index.Refill(f.markAt(position), func(put func(...search.Document)) error {
			batch := make([]search.Document, 0, indexBatch)
			err := f.store.EachView(f.life, func(state *record.State) error {
				if batch = append(batch, f.desk.Document(state)); len(batch) == indexBatch {
					put(batch...)
					batch = batch[:0]
				}
				return nil
			})
			put(batch...)
			return err
		})
		if err == nil {
			f.indexed.filling.Add(-1)
			// What was searched for meanwhile lacks records, and windows keep what they were answered until something changes.
			f.changes.Send(api.ChangeEvent{IDs: []string{}, Kinds: []string{broadcast.AllKinds}})
		} else if f.life.Err() == nil {
			f.log.Error("the search index lacks records until the next start", "error", err)
		}
	})
}

// markAt gives the index's mark for a position.
func (f *Feed) markAt(position store.Position) string {
	raw, err := record.Encode(indexNote{f.version, position, f.tables.Len()})
	if err != nil {
		return "" // it is filled anew at the next start
	}
	return string(raw)
}

func (f *Feed) putDocuments(states []*record.State, gone []record.ID) {
	documents := make([]search.Document, 0, len(states)+len(gone))
	for _, state := range states {
		documents = append(documents, f.desk.Document(state))
	}
	for _, id := range gone {
		documents = append(documents, search.Document{ID: id, Gone: true})
	}
	f.index.Put(documents...)
	f.indexed.unmarked.Add(int64(len(documents)))
}

// markIndex notes in the index how far it has come, if more than so many documents were put since. It is false where that has to be tried again.
func (f *Feed) markIndex(ahead int) bool {
	if int(f.indexed.unmarked.Load()) <= ahead || f.indexed.filling.Load() > 0 {
		return true
	}
	position, reached := f.indexed.next.reached(f)
	if !reached {
		return false
	}
	f.index.SetMark(f.markAt(position))
	f.indexed.unmarked.Store(0)
	return true
}

// FlushIndex waits until the index has all that was put, and its mark, on the disk.
func (f *Feed) FlushIndex(ctx context.Context) {
	f.refills.Wait()
	if err := f.index.Settle(ctx); err != nil {
		f.log.Warn("a part of the search index is made anew at the next start", "error", err)
	}
}

// purgedIndex is the name under which the store keeps how many redactions the search index has followed.
const purgedIndex = "purged/index"

// OpenIndex opens the search index in c.Dir. An index that may still hold erased text is removed first.
func OpenIndex(ctx context.Context, s *store.Store, c search.Config) (*search.Index, error) {
	if err := freshIndex(ctx, s, c.Dir); err != nil {
		return nil, err
	}
	return search.Open(c)
}

// freshIndex removes a search index that may still hold words of what was removed for good.
func freshIndex(ctx context.Context, s *store.Store, folder string) error {
	count := s.Redactions()
	if done, err := storewatch.Progress(s, purgedIndex); err != nil || done == count {
		return err
	}
	if err := os.RemoveAll(folder); err != nil {
		return fault.Wrap(
			err,
			fault.ReadOnly,
			"program.freshIndex",
			"The search index may hold what was removed for good and could not be removed. Delete "+folder+" yourself; it is made anew at the next start.",
		)
	}
	return storewatch.SetProgress(ctx, s, purgedIndex, count)
}
