package store

import (
	"bytes"
	"context"
	"encoding/binary"
	"strings"
	"sync"

	"github.com/dgraph-io/badger/v4"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// Row is one raw key with its value.
type Row struct {
	Key   []byte `cbor:"1,keyasint"`
	Value []byte `cbor:"2,keyasint"`
}

// Chunk is a piece of a space's committed state: raw rows in the order in which they travel.
type Chunk struct {
	Rows []Row  `cbor:"1,keyasint"`
	Last []byte `cbor:"2,keyasint"` // where to go on: hand it to Next
	Done bool   `cbor:"3,keyasint"` // nothing follows
}

// SpaceSnapshot is the committed state of one space as of one instant. It is used from one goroutine at a time.
type SpaceSnapshot struct {
	reader   *reader
	frontier record.Frontier
	logFrom  uint64 // first commit that travels
	order    travelOrder
	once     sync.Once

	// rows stands in the family of that number, on the first row behind last; nil where no chunk was given yet.
	rows   *badger.Iterator
	family int
	last   []byte
}

// SnapshotSpace opens a snapshot of a space. logCommits is how many of the newest commits travel with their edits, so that the receiver can pass them on. Close
// it.
func (s *Store) SnapshotSpace(ctx context.Context, space record.Space, logCommits uint64) (*SpaceSnapshot, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	f, found := s.frontiers[space]
	if !found {
		return nil, fault.Newf(fault.NotFound, "store.SnapshotSpace", "Nothing is agreed in %q yet.", space)
	}
	r, err := s.readerLocked()
	if err != nil {
		return nil, err
	}
	n := &SpaceSnapshot{reader: r, frontier: f, logFrom: 1, order: byKey}
	if f.Commit > logCommits {
		n.logFrom = f.Commit - logCommits + 1
	}
	return n, nil
}

// Frontier is what the receiver will stand at.
func (n *SpaceSnapshot) Frontier() record.Frontier { return n.frontier }

// RecordsFirst lets the records travel before everything else, for a receiver that began with ImportRecordsFirst. It is called before Next.
func (n *SpaceSnapshot) RecordsFirst() { n.order = recordsFirst }

// Records counts the records that travel.
func (n *SpaceSnapshot) Records() (count uint64, err error) {
	err = scanKeys(n.reader.txn, spaceKey(famState, n.frontier.Space), func([]byte) error {
		count++
		return nil
	})
	return count, n.reader.db.readFault(err, "store.SnapshotSpace")
}

// Next gives the chunk of at most maxBytes (but at least one row) after a key; nil starts. Any key that a chunk ended on may be given, so a cut transfer goes
// on where it was.
func (n *SpaceSnapshot) Next(after []byte, maxBytes int) (Chunk, error) {
	c := Chunk{Last: after}
	if n.rows == nil || !bytes.Equal(after, n.last) {
		n.seek(after)
	}
	for left := maxBytes; ; {
		full, err := n.fill(&c, &left)
		if err != nil {
			return c, n.reader.db.readFault(err, "store.SnapshotSpace")
		}
		if full {
			n.last = c.Last
			return c, nil
		}
		if n.family+1 == len(n.order) {
			break
		}
		n.enter(n.family+1, nil)
	}
	n.last, c.Done = c.Last, true
	return c, nil
}

// seek goes behind a key; nil is the start.
func (n *SpaceSnapshot) seek(after []byte) {
	family := 0
	if len(after) > 0 {
		family = max(0, n.order.rank(after[0]))
	}
	n.enter(family, after)
}

// enter goes to the first row of a family that travels, or to the one behind a key of it.
func (n *SpaceSnapshot) enter(family int, after []byte) {
	prefix := spaceKey(n.order[family], n.frontier.Space)
	from := prefix
	if prefix[0] == famCommit {
		from = numberKey(famCommit, n.frontier.Space, n.logFrom)
	}
	if bytes.HasPrefix(after, prefix) {
		from = append(bytes.Clone(after), 0)
	}
	n.leave()
	n.family, n.rows = family, n.reader.txn.NewIterator(badger.IteratorOptions{Prefix: prefix})
	n.rows.Seek(from)
}

func (n *SpaceSnapshot) leave() {
	if n.rows != nil {
		n.rows.Close()
		n.rows = nil
	}
}

// fill adds the family's rows to a chunk; full says that it has no more room.
func (n *SpaceSnapshot) fill(c *Chunk, left *int) (full bool, err error) {
	for ; n.rows.Valid(); n.rows.Next() {
		item := n.rows.Item()
		key := item.Key()
		err := item.Value(func(value []byte) error {
			if key[0] == famEdit && len(value) == 8 && binary.BigEndian.Uint64(value) < n.logFrom {
				return nil
			}
			size := len(key) + len(value) + 8
			if full = size > *left && len(c.Rows) > 0; full {
				return nil
			}
			*left -= size
			c.Rows = append(c.Rows, Row{bytes.Clone(key), append([]byte{}, value...)})
			c.Last = c.Rows[len(c.Rows)-1].Key
			return nil
		})
		if full || err != nil {
			return full, err
		}
	}
	return false, nil
}

// Close releases the snapshot.
func (n *SpaceSnapshot) Close() {
	n.once.Do(func() {
		n.leave()
		n.reader.close()
	})
}

// travelOrder is the order in which the families of a space's committed state travel.
type travelOrder string

const (
	byKey travelOrder = spaceFamilies
	// recordsFirst begins with what a receiver needs to show the space: the records, and what about them waits for a person.
	recordsFirst travelOrder = "SXPBCDEHQ"
)

// shownFamilies are those that recordsFirst begins with.
const shownFamilies = "SXP"

// rank gives the place of a family, or -1.
func (o travelOrder) rank(family byte) int { return strings.IndexByte(string(o), family) }

// follows reports whether a row travels behind another one; every row follows nil.
func (o travelOrder) follows(key, last []byte) bool {
	if len(last) == 0 {
		return true
	}
	if before, here := o.rank(last[0]), o.rank(key[0]); before != here {
		return here > before
	}
	return bytes.Compare(key, last) > 0
}
