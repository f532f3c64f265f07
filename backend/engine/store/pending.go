package store

import (
	"cmp"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

// PendingCursor is a place in the order of tentative edits; the zero value is before the first.
type PendingCursor struct {
	Time clock.Stamp
	Edit record.EditID
}

// cursorOf returns an edit's place in the time order of tentative edits.
func cursorOf(e *record.Edit) PendingCursor { return PendingCursor{e.Time, e.ID} }

// compare orders cursors by time, then by edit id.
func (c PendingCursor) compare(other PendingCursor) int {
	return cmp.Or(cmp.Compare(c.Time, other.Time), c.Edit.Compare(other.Edit))
}

// compareToCursor compares an edit's place in the time order with a cursor, for binary searches.
func compareToCursor(e *record.Edit, at PendingCursor) int { return cursorOf(e).compare(at) }

// pendingSet holds the tentative edits in memory: by incarnation, by hybrid time, by record. It has no lock of its own.
type pendingSet struct {
	tails   map[spaceIncarnation][]*record.Edit // without gaps, ascending; never empty
	ordered map[record.Space][]*record.Edit
	records map[record.ID][]*record.Edit
	count   int
}

// newPendingSet returns an empty in-memory index of the edits that are not committed yet.
func newPendingSet() *pendingSet {
	return &pendingSet{
		tails:   map[spaceIncarnation][]*record.Edit{},
		ordered: map[record.Space][]*record.Edit{},
		records: map[record.ID][]*record.Edit{},
	}
}

// affectedRecords returns the distinct records that an edit's mutations refer to.
func affectedRecords(e *record.Edit) []record.ID {
	var ids []record.ID
	var seen map[record.ID]bool // allocated only for the rare edits that touch many records
	for i := range e.Mutations {
		id := e.Mutations[i].Record
		switch {
		case len(ids) > 0 && ids[len(ids)-1] == id, id == record.ID{}, seen[id]:
			continue
		case seen == nil && slices.Contains(ids, id):
			continue
		}
		if ids = append(ids, id); len(ids) == linearSearchMax {
			seen = make(map[record.ID]bool, 2*linearSearchMax)
			for _, known := range ids {
				seen[known] = true
			}
		} else if seen != nil {
			seen[id] = true
		}
	}
	return ids
}

// linearSearchMax is the number of records up to which a linear search is faster than a map.
const linearSearchMax = 8

// add inserts a tentative edit into the in-memory indexes by incarnation, space and record. The edit must follow the last one of its
// incarnation, or be one of those missing before the first.
func (p *pendingSet) add(e *record.Edit) {
	key := spaceIncarnation{e.Space, e.ID.Incarnation}
	tail := p.tails[key]
	at, _ := slices.BinarySearchFunc(tail, e.ID.Sequence, func(held *record.Edit, sequence uint64) int {
		return cmp.Compare(held.ID.Sequence, sequence)
	})
	if at == len(tail) {
		p.tails[key] = append(tail, e)
	} else {
		p.tails[key] = slices.Insert(slices.Clip(tail), at, e)
	}
	p.ordered[e.Space] = insertByTime(p.ordered[e.Space], e)
	for _, id := range affectedRecords(e) {
		p.records[id] = insertByTime(p.records[id], e)
	}
	p.count++
}

// insertByTime inserts e in time order. It appends or copies, so that slices held by readers never change.
func insertByTime(list []*record.Edit, e *record.Edit) []*record.Edit {
	at, _ := slices.BinarySearchFunc(list, cursorOf(e), compareToCursor)
	if at == len(list) {
		return append(list, e)
	}
	return slices.Insert(slices.Clip(list), at, e)
}

// remove deletes tentative edits from the in-memory indexes. For each incarnation, edits must hold its oldest tentative edits or all.
func (p *pendingSet) remove(edits []*record.Edit) {
	gone := make(map[*record.Edit]bool, len(edits))
	records := map[record.ID]bool{}
	spaces := map[record.Space]bool{}
	tails := map[spaceIncarnation]bool{}
	for _, e := range edits {
		gone[e] = true
		spaces[e.Space] = true
		tails[spaceIncarnation{e.Space, e.ID.Incarnation}] = true
		for _, id := range affectedRecords(e) {
			records[id] = true
		}
	}
	for key := range tails {
		setOrDelete(p.tails, key, withoutEdits(p.tails[key], gone))
	}
	for space := range spaces {
		setOrDelete(p.ordered, space, withoutEdits(p.ordered[space], gone))
	}
	for id := range records {
		setOrDelete(p.records, id, withoutEdits(p.records[id], gone))
	}
	p.count -= len(gone)
}

// setOrDelete stores list under key, or deletes the key if the list is empty.
func setOrDelete[K comparable](in map[K][]*record.Edit, key K, list []*record.Edit) {
	if len(list) == 0 {
		delete(in, key)
		return
	}
	in[key] = list
}

// withoutEdits returns list without the edits in gone. Removing a prefix does not copy.
func withoutEdits(list []*record.Edit, gone map[*record.Edit]bool) []*record.Edit {
	n := 0
	for n < len(list) && gone[list[n]] {
		n++
	}
	rest := list[n:]
	if n == len(gone) || !slices.ContainsFunc(rest, func(e *record.Edit) bool { return gone[e] }) {
		return rest
	}
	kept := make([]*record.Edit, 0, len(rest))
	for _, e := range rest {
		if !gone[e] {
			kept = append(kept, e)
		}
	}
	return kept
}

// find returns the tentative edit with the given id in a space, or nil.
func (p *pendingSet) find(space record.Space, id record.EditID) *record.Edit {
	tail := p.tails[spaceIncarnation{space, id.Incarnation}]
	if len(tail) == 0 || id.Sequence < tail[0].ID.Sequence {
		return nil
	}
	at := id.Sequence - tail[0].ID.Sequence
	if at >= uint64(len(tail)) {
		return nil
	}
	return tail[at]
}

// after returns up to limit edits of a space that come after the cursor, in time order.
func (p *pendingSet) after(space record.Space, at PendingCursor, limit int) []*record.Edit {
	list := p.ordered[space]
	from, found := slices.BinarySearchFunc(list, at, compareToCursor)
	if found {
		from++
	}
	return slices.Clone(list[from:min(len(list), from+max(limit, 0))])
}
