package search

import (
	"context"
	"errors"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// load brings in the shelves, and notes which of their documents are dead because newer ones know better. It is called with mu held, which everybody else waits
// for.
func (x *Index) load(kept *contents) {
	defer x.mu.Unlock()
	for _, number := range kept.Shelves {
		s, err := openShelf(x.config.Dir, number, x.config.Key)
		if err != nil {
			x.empty(err)
			return
		}
		for _, older := range x.older {
			for _, id := range s.ids {
				older.forget(id)
			}
		}
		x.older = append(x.older, s)
		x.number = max(x.number, number)
	}
}

// turnOver begins a new draft; the other one goes to the disk. mu is held.
func (x *Index) turnOver() {
	x.saving, x.draft = x.draft, newDraft()
	x.saving.mark = x.due()
}

// due gives the mark that holds for what was put so far. mu is held.
func (x *Index) due() string {
	if x.filling {
		return ""
	}
	return x.mark
}

// nextNumber names a new shelf. mu is held.
func (x *Index) nextNumber() uint64 {
	x.number++
	return x.number
}

// saveAll brings what is put to the disk, until it is stopped.
func (x *Index) saveAll(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-x.wake:
		}
		select {
		case <-ctx.Done():
			return
		case <-x.hurry:
		case <-time.After(x.config.SaveDelay):
		}
		if err := x.save(); err != nil {
			x.config.Log.Error("search index could not be written; it is tried again with the next change", "error", err)
		}
	}
}

// save brings what was put so far to the disk, or the older half of it.
func (x *Index) save() error {
	x.filing.Lock()
	defer x.filing.Unlock()
	x.mu.Lock()
	if x.saving == nil {
		if x.saved() {
			x.mu.Unlock()
			return nil
		}
		x.turnOver()
	}
	draft, number := x.saving, x.nextNumber()
	x.mu.Unlock()
	shelf, err := x.shelve(draft, number)
	x.mu.Lock()
	defer x.mu.Unlock()
	defer x.change.Broadcast()
	if x.stuck = err != nil; x.stuck {
		return err
	}
	if shelf != nil {
		shelf.documents = draft.documents // some may have died meanwhile
		x.older = append(x.older, shelf)
		signal(x.grown)
	}
	x.saving = nil
	if !x.saved() {
		signal(x.wake)
	}
	return nil
}

// saved reports whether the disk has all that was put and marked. mu is held.
func (x *Index) saved() bool {
	return x.saving == nil && len(x.draft.ids) == 0 && x.due() == x.Mark()
}

// shelve writes a draft, and that the index has it.
func (x *Index) shelve(draft *draft, number uint64) (shelf *shelf, err error) {
	kept := contents{Shelves: slices.Clone(x.kept.Load().Shelves), Mark: []byte(draft.mark)}
	if len(draft.ids) > 0 {
		if shelf, err = draft.save(x.config.Dir, number, x.config.Key); err != nil {
			return nil, err
		}
		kept.Shelves = append(kept.Shelves, number)
	}
	if err = kept.write(x.config.Dir, x.config.Key); err != nil {
		if shelf != nil {
			err = errors.Join(err, x.remove(shelf))
		}
		return nil, err
	}
	x.kept.Store(&kept)
	return shelf, nil
}

// joinAll keeps the shelves few, until it is stopped.
func (x *Index) joinAll(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-x.grown:
		}
		from, to := x.worthJoining()
		err := x.join(ctx, from, to)
		if errors.Is(err, fs.ErrClosed) {
			continue // the index was begun anew meanwhile
		}
		if err != nil && ctx.Err() == nil {
			x.config.Log.Warn("parts of the search index could not be joined", "error", err)
			x.Check(ctx)
		} else if to-from > 1 {
			signal(x.grown) // there are fewer now, and others may be of its size
		}
	}
}

// worthJoining gives the shelves that are to be one, from one up to another.
func (x *Index) worthJoining() (from, to int) {
	x.mu.RLock()
	defer x.mu.RUnlock()
	sizes, all, alive := make([]int, len(x.older)), 0, 0
	for i, s := range x.older {
		sizes[i] = len(s.ids)
		all, alive = all+len(s.ids), alive+s.alive
	}
	if all > 2*alive+draftWords/100 {
		return 0, len(sizes)
	}
	return joinable(sizes)
}

// join makes one of the shelves from one up to another.
func (x *Index) join(ctx context.Context, begin, end int) error {
	x.joining.Lock()
	defer x.joining.Unlock()
	x.mu.Lock()
	if end = min(end, len(x.older)); begin >= end {
		x.mu.Unlock()
		return nil
	}
	from, number := slices.Clone(x.older[begin:end]), x.nextNumber()
	dead, all := deadIn(from), begin == 0 && !x.filling
	x.mu.Unlock()
	joined, err := join(ctx, x.config.Dir, number, x.config.Key, from, dead, all)
	if err != nil {
		return err
	}
	return x.replace(from, dead, joined)
}

// replace puts one shelf in the place of several, which then leave the disk.
func (x *Index) replace(from []*shelf, dead [][]bool, joined *shelf) error {
	x.filing.Lock()
	defer x.filing.Unlock()
	kept := *x.kept.Load()
	at := slices.Index(kept.Shelves, from[0].number)
	if at < 0 { // the index was begun anew meanwhile
		return x.remove(joined)
	}
	kept.Shelves = slices.Replace(slices.Clone(kept.Shelves), at, at+len(from), joined.number)
	if err := kept.write(x.config.Dir, x.config.Key); err != nil {
		return errors.Join(err, x.remove(joined))
	}
	x.mu.Lock()
	for i, s := range from {
		for n, id := range s.ids {
			if s.dead[n] && !dead[i][n] {
				joined.forget(id)
			}
		}
	}
	x.older = slices.Replace(x.older, at, at+len(from), joined)
	x.kept.Store(&kept)
	x.mu.Unlock()
	return x.remove(from...)
}

func (x *Index) remove(shelves ...*shelf) (err error) {
	for _, s := range shelves {
		err = errors.Join(err, s.file.close(), os.Remove(shelfPath(x.config.Dir, s.number)))
	}
	return err
}

// checkDelay keeps the check of an index out of the way of the program's start.
const checkDelay = 10 * time.Second

// checkLater reads the whole index once.
func (x *Index) checkLater(ctx context.Context) {
	select {
	case <-ctx.Done():
	case <-time.After(checkDelay):
		x.Check(ctx)
	}
}

// Check reads the whole index against its seals. A damaged one is begun anew: Anew tells.
func (x *Index) Check(ctx context.Context) error {
	x.mu.RLock()
	shelves := slices.Clone(x.older)
	x.mu.RUnlock()
	for _, s := range shelves {
		for n := int64(0); n < s.file.pieces && ctx.Err() == nil; n++ {
			err := s.file.check(n)
			if errors.Is(err, fs.ErrClosed) {
				break // a newer one took its place
			}
			if err != nil {
				x.beginAnew(s, err)
				return err
			}
		}
	}
	return ctx.Err()
}

// beginAnew empties an index that has a damaged part, unless that is gone already.
func (x *Index) beginAnew(damaged part, reason error) {
	x.filing.Lock()
	defer x.filing.Unlock()
	x.mu.Lock()
	defer x.mu.Unlock()
	if s, ok := damaged.(*shelf); ok && slices.Contains(x.older, s) {
		x.empty(reason)
	}
}

// empty leaves only what is not on disk yet, and has the caller put all again. mu is held.
func (x *Index) empty(reason error) {
	x.config.Log.Info("search index is made anew", "reason", reason)
	if err := x.clear(); err != nil {
		x.config.Log.Warn("a damaged search index could not be removed", "error", err)
	}
	if x.mark = ""; x.saving != nil {
		x.saving.mark = ""
	}
	signal(x.anew)
}

// clear removes what is on disk. mu is held.
func (x *Index) clear() error {
	err := os.Remove(filepath.Join(x.config.Dir, contentsName))
	if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	err = errors.Join(err, x.remove(x.older...))
	x.older = nil
	x.kept.Store(&contents{})
	x.fresh.Store(true)
	return err
}

// startFilling empties the index, for all records to come.
func (x *Index) startFilling(mark string) error {
	x.filing.Lock()
	defer x.filing.Unlock()
	x.mu.Lock()
	defer x.mu.Unlock()
	select {
	case <-x.anew: // that is what happens now
	default:
	}
	x.filling, x.mark, x.draft, x.saving = true, mark, newDraft(), nil
	x.change.Broadcast()
	return x.clear()
}

// Settle waits until everything that was put so far is on disk, and hurries it there.
func (x *Index) Settle(ctx context.Context) error {
	release := context.AfterFunc(ctx, x.change.Broadcast)
	defer release()
	x.mu.Lock()
	defer x.mu.Unlock()
	for !x.saved() && ctx.Err() == nil {
		signal(x.wake)
		signal(x.hurry)
		x.change.Wait()
	}
	return ctx.Err()
}

// Purge has the files on disk forget words that no document has any more.
func (x *Index) Purge(ctx context.Context) error {
	if err := x.Settle(ctx); err != nil {
		return err
	}
	return x.join(ctx, 0, math.MaxInt)
}

// Close brings to the disk what is not there yet, and closes the files.
func (x *Index) Close() error {
	x.stop()
	x.mu.Lock()
	x.closed = true
	x.change.Broadcast()
	x.mu.Unlock()
	x.work.Wait()
	var err error
	for err == nil && !x.allSaved() {
		err = x.save()
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, s := range x.older {
		err = errors.Join(err, s.file.close())
	}
	x.older = nil
	return err
}

func (x *Index) allSaved() bool {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.saved()
}
