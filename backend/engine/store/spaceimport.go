package store

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/dgraph-io/badger/v4"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// importing is the row that stands while a space is being taken over.
type importing struct {
	// Frontier is zero where nothing is under way that could be gone on with. It names no space where the records travel first: programs that go by the order
	// of the keys alone begin anew then.
	Frontier record.Frontier `cbor:"1,keyasint"`
	// Staged says that the rows wait aside to replace what readers go on seeing.
	Staged bool `cbor:"2,keyasint,omitempty"`
	// Shown says that readers see the space's records, of a transfer whose rest has not come yet.
	Shown bool `cbor:"3,keyasint,omitempty"`
}

// SpaceImport is the other end of a SpaceSnapshot. It is used from one goroutine at a time.
type SpaceImport struct {
	store    *Store
	frontier record.Frontier
	order    travelOrder
	staged   bool
	shown    bool   // readers have been told of the records
	later    bool   // of a later generation: what stands here is withdrawn beyond common
	common   uint64 // with later: the commit up to which both have one history
	last     []byte
	records  uint64 // how many are here
	digest   record.Hash
}

// ImportSpace begins to take a space's committed state, or goes on after an interruption when the frontier is the same one; another one starts over. At most
// one import of a space at a time. Where nothing is committed yet, readers see nothing until Finish, and Apply refuses the space's entries. Otherwise the
// frontier must be further on in the same generation (a conflict if not); then readers see what is committed, and entries are applied to it, until Finish
// replaces it.
func (s *Store) ImportSpace(ctx context.Context, frontier record.Frontier) (*SpaceImport, error) {
	return s.beginImport(ctx, &SpaceImport{store: s, frontier: frontier, order: byKey})
}

// ImportRecordsFirst is ImportSpace for a snapshot that begins with the records. Where nothing is committed yet, readers see them as soon as all are here and
// their digest is right; the history and the log follow. What they have seen stays until another transfer has come whole.
func (s *Store) ImportRecordsFirst(ctx context.Context, frontier record.Frontier) (*SpaceImport, error) {
	return s.beginImport(ctx, &SpaceImport{store: s, frontier: frontier, order: recordsFirst})
}

func (s *Store) beginImport(ctx context.Context, i *SpaceImport) (*SpaceImport, error) {
	s.writing.Lock()
	defer s.writing.Unlock()
	if err := s.mend(); err != nil {
		return nil, err
	}
	was, err := s.importOf(i.frontier.Space)
	if err != nil {
		return nil, err
	}
	mine, marker := s.Frontier(i.frontier.Space), i.marker()
	i.staged = mine.Commit > 0 || i.later || was.Shown && (was.Staged || was.Frontier != marker.Frontier)
	if i.staged && !i.replaces(mine) {
		return nil, errOvertaken(i.frontier.Space)
	}
	if was.Frontier == marker.Frontier && was.Staged == i.staged {
		s.mu.RLock()
		i.shown = s.shown[i.frontier.Space] // else show tells the subscribers, who may have begun with what they knew before
		s.mu.RUnlock()
		return i, i.recount(ctx)
	}
	if err := i.drop(ctx); err != nil {
		return nil, err
	}
	marker.Staged, marker.Shown = i.staged, was.Shown
	var c change
	if err := c.set.putEncoded(spaceKey(famImport, i.frontier.Space), marker); err != nil {
		return nil, err
	}
	if !i.staged {
		s.mu.Lock()
		s.imports[i.frontier.Space] = true
		s.mu.Unlock()
	}
	return i, s.commit(&c)
}

// marker says what is under way, but for how it is taken in.
func (i *SpaceImport) marker() importing {
	m := importing{Frontier: i.frontier}
	if i.order != byKey {
		m.Frontier.Space = ""
	}
	return m
}

// importOf reads the marker of a space; zero where there is none, or none that can be read.
func (s *Store) importOf(space record.Space) (was importing, err error) {
	r, err := s.reader()
	if err != nil {
		return was, err
	}
	defer r.close()
	raw, err := r.get("store.ImportSpace", spaceKey(famImport, space))
	if err != nil || raw == nil || record.Decode(raw, &was) != nil {
		return importing{}, err
	}
	return was, nil
}

// drop removes what an import has left, its marker first. The caller holds writing.
func (i *SpaceImport) drop(ctx context.Context) error {
	if i.staged {
		return i.store.dropStaged(ctx, i.frontier.Space)
	}
	return i.store.dropSpace(ctx, i.frontier.Space)
}

// recount finds where an interrupted import stood: rows were written in the order in which they travel.
func (i *SpaceImport) recount(ctx context.Context) error {
	r, err := i.store.reader()
	if err != nil {
		return err
	}
	defer r.close()
	for n := range i.order {
		family := i.order[n]
		err := scan(r.txn, i.place(spaceKey(family, i.frontier.Space)), func(key, value []byte) error {
			if i.staged {
				key = key[1:]
			}
			i.last = append(i.last[:0], key...)
			if family == famState {
				i.records++
				i.digest = i.digest.Plus(record.DigestOf(value))
			}
			return ctx.Err()
		})
		if err != nil {
			return r.db.readFault(err, "store.ImportSpace")
		}
	}
	return nil
}

// place gives the key under which a row is stored until Finish.
func (i *SpaceImport) place(key []byte) []byte {
	if i.staged {
		return stagedKey(key)
	}
	return key
}

// After gives the key to ask Next for: nil at the start.
func (i *SpaceImport) After() []byte { return slices.Clone(i.last) }

// Records counts the records that are here, from before an interruption too.
func (i *SpaceImport) Records() uint64 { return i.records }

// givesWay is how long a chunk of the history waits at most while somebody reads all records: lists and search come first, and the other side must not take
// this one for dead.
const givesWay = time.Second

// Add stores a chunk. Chunks come in order.
func (i *SpaceImport) Add(ctx context.Context, c Chunk) error {
	if i.shown {
		i.store.walks.wait(ctx, givesWay)
	}
	last, digest, records := i.last, i.digest, i.records
	for _, row := range c.Rows {
		if !i.belongs(row.Key) || !i.order.follows(row.Key, last) || row.Value == nil {
			return fault.New(fault.Invalid, "store.ImportSpace", "The copy of the data came in the wrong order. It was refused.")
		}
		last = row.Key
		if row.Key[0] == famState {
			records++
			digest = digest.Plus(record.DigestOf(row.Value))
		}
	}
	s := i.store
	s.writing.Lock()
	defer s.writing.Unlock()
	size := 0
	placed := make([]Row, 0, len(c.Rows))
	for _, row := range c.Rows {
		size += len(row.Key) + len(row.Value)
		placed = append(placed, Row{i.place(row.Key), row.Value})
	}
	if err := s.mend(); err != nil {
		return err
	}
	if err := s.room.check(size); err != nil {
		return err
	}
	for rows := range batches(placed, txnBytesMax) {
		if err := s.db.transact(rows); err != nil {
			return err
		}
	}
	i.last, i.digest, i.records = last, digest, records
	if beyond := c.Done || len(last) > 0 && strings.IndexByte(shownFamilies, last[0]) < 0; beyond {
		return i.show(ctx)
	}
	return nil
}

// show lets readers see the records, which are all here. The caller holds writing.
func (i *SpaceImport) show(ctx context.Context) error {
	if i.order != recordsFirst || i.staged || i.shown {
		return nil
	}
	if i.digest != i.frontier.Digest {
		return i.damaged(ctx)
	}
	marker := i.marker()
	marker.Shown = true
	c := change{everything: true, shows: i.frontier.Space}
	if err := c.set.putEncoded(spaceKey(famImport, i.frontier.Space), marker); err != nil {
		return err
	}
	i.shown = true
	return i.store.commit(&c)
}

func (i *SpaceImport) damaged(ctx context.Context) error {
	return errors.Join(fault.New(fault.Corrupt, "store.ImportSpace", "The copy of the data arrived damaged. It was dropped and is taken again."), i.drop(ctx))
}

// belongs reports whether a row is one of the space's committed state.
func (i *SpaceImport) belongs(key []byte) bool {
	space, _, ok := splitSpace(key)
	return ok && space == i.frontier.Space && len(key) <= maxKeyBytes && bytes.IndexByte([]byte(spaceFamilies), key[0]) >= 0
}

// Finish checks the digest and puts the space in place at its frontier, in one step. A wrong digest drops what was taken and is a corrupt fault.
func (i *SpaceImport) Finish(ctx context.Context) error {
	s := i.store
	s.writing.Lock()
	defer s.writing.Unlock()
	if i.digest != i.frontier.Digest {
		return i.damaged(ctx)
	}
	if err := s.mend(); err != nil {
		return err
	}
	if i.staged {
		return i.replace(ctx)
	}
	c := change{frontier: &i.frontier}
	c.set.remove(spaceKey(famImport, i.frontier.Space))
	if err := c.set.putEncoded(spaceKey(famFrontier, i.frontier.Space), i.frontier); err != nil {
		return err
	}
	r, err := s.reader()
	if err != nil {
		return err
	}
	defer r.close()
	lost, err := s.rebase(r, &c, i.frontier.Space)
	if err != nil {
		return err
	}
	c.everything, c.opens = !i.shown, i.frontier.Space
	if err := s.commit(&c); err != nil {
		return err
	}
	s.blobs.forgetWanted() // which files the records name has come last
	if err := s.learnRedactions(); err != nil {
		return err
	}
	s.renewAll() // the committed state may go beyond what this copy of the device wrote
	if lost {
		signal(s.lost)
	}
	signal(s.tidy)
	return nil
}

// AbandonImport drops what an interrupted import has left of a space, so that its commits can be applied one by one. None may be running.
func (s *Store) AbandonImport(ctx context.Context, space record.Space) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	s.mu.RLock()
	begun := s.imports[space]
	_, shown := s.shown[space]
	s.mu.RUnlock()
	if !begun {
		return nil
	}
	if err := s.mend(); err != nil {
		return err
	}
	if shown {
		if err := s.dropStaged(ctx, space); err != nil {
			return err
		}
	}
	return s.dropSpace(ctx, space)
}

// AbandonImports does so in every space, for a device that nobody can send the rest.
func (s *Store) AbandonImports(ctx context.Context) error {
	s.mu.RLock()
	begun := slices.Sorted(maps.Keys(s.imports))
	s.mu.RUnlock()
	for _, space := range begun {
		if err := s.AbandonImport(ctx, space); err != nil {
			return err
		}
	}
	return nil
}

// dropSpace removes what stands of a space's committed state, its import marker first. The caller holds writing.
func (s *Store) dropSpace(ctx context.Context, space record.Space) error {
	rows := []Row{{Key: spaceKey(famImport, space)}}
	err := s.db.view("store.ImportSpace", func(txn *badger.Txn) error {
		for n := range spaceFamilies {
			err := scanKeys(txn, spaceKey(spaceFamilies[n], space), func(key []byte) error {
				rows = append(rows, Row{Key: bytes.Clone(key)})
				return ctx.Err()
			})
			if err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	for piece := range batches(rows, txnBytesMax) {
		if err := s.db.transact(piece); err != nil {
			return err
		}
	}
	s.mu.Lock()
	delete(s.imports, space)
	_, shown := s.shown[space]
	delete(s.shown, space)
	shown = s.forgetPreviews(space) || shown
	s.mu.Unlock()
	if shown {
		return s.commit(&change{everything: true})
	}
	return nil
}
