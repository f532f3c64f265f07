package store

import (
	"context"
	"encoding/binary"
	"sync"

	"holdfast/backend/engine/record"
)

// SettledEdit is a parked edit with the header of the edit that applied or dismissed it.
type SettledEdit struct {
	ParkedEdit
	By record.Header
}

// settlementIndex remembers which parked edits the logs settle, so that each commit is searched once. It holds no content: that is always
// read from the log, where erasures remove it.
type settlementIndex struct {
	mu     sync.Mutex
	spaces map[record.Space]*settlements
}

// settlements is what was found in one space's log up to a commit.
type settlements struct {
	searched record.Frontier
	open     map[record.EditID]uint64 // commit numbers
	settled  map[uint64]record.Header // by the parked edit's commit number
}

// SettledEdits returns the parked edits that were settled and whose content is still in the log, in no particular order. The first call
// reads the whole log.
func (s *Store) SettledEdits(ctx context.Context) ([]SettledEdit, error) {
	const op = "store.SettledEdits"
	index := &s.settlements
	index.mu.Lock()
	defer index.mu.Unlock()
	frontiers := s.Frontiers()
	r, err := s.reader()
	if err != nil {
		return nil, err
	}
	defer r.close()
	var all []SettledEdit
	for _, frontier := range frontiers {
		found := index.of(frontier)
		if err := found.search(ctx, r); err != nil {
			return nil, r.db.readFault(err, op)
		}
		for number, by := range found.settled {
			row, err := r.get(op, numberKey(famCommit, frontier.Space, number))
			if err != nil {
				return nil, err
			}
			if row == nil || isStub(row) {
				continue
			}
			parked, err := decodeParkedEdit(row)
			if err != nil {
				return nil, err
			}
			all = append(all, SettledEdit{parked, by})
		}
	}
	return all, nil
}

// of returns what is known of a space. A new generation may have another log, so it starts afresh.
func (i *settlementIndex) of(now record.Frontier) *settlements {
	if i.spaces == nil {
		i.spaces = map[record.Space]*settlements{}
	}
	if known := i.spaces[now.Space]; known == nil || known.searched.Generation != now.Generation || known.searched.Commit > now.Commit {
		now.Commit = 0
		i.spaces[now.Space] = &settlements{now, map[record.EditID]uint64{}, map[uint64]record.Header{}}
	}
	return i.spaces[now.Space]
}

// search reads the commits that were added since the last search.
func (f *settlements) search(ctx context.Context, r *reader) error {
	space := f.searched.Space
	return scanFrom(r.txn, spaceKey(famCommit, space), numberKey(famCommit, space, f.searched.Commit+1), func(key, value []byte) error {
		var c Commit
		var outcome record.Outcome
		if err := record.Decode(value, &c); err != nil {
			return err
		}
		if err := record.Decode(c.Outcome, &outcome); err != nil {
			return err
		}
		for _, id := range outcome.Settles {
			if number, isOpen := f.open[id]; isOpen {
				var by record.Header
				if err := record.Decode(c.Sealed.Header, &by); err != nil {
					return err
				}
				f.settled[number] = by
				delete(f.open, id)
			}
		}
		f.searched.Commit = binary.BigEndian.Uint64(key[len(key)-8:])
		if outcome.Result == record.Parked || outcome.Result == record.Poison {
			f.open[outcome.Edit] = f.searched.Commit
		}
		return ctx.Err()
	})
}
