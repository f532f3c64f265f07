package query

import (
	"cmp"
	"slices"
	"sort"
	"strings"
	"sync"

	"github.com/RoaringBitmap/roaring/v2"
)

// order keeps the rows sorted, row number last, so that every row has one place.
type order struct {
	key     func(at uint32) Key // by what the row holds now
	sorted  []uint32
	unused  bool     // sorted is made at the next use
	loose   bool     // the keys follow from another table, so that rows do not keep their places
	counted uint64   // of a loose one: the revision of that table for which sorted was made
	moved   []uint32 // rows whose place in sorted does not hold, or who have none yet: the next use gives them one
}

// movedShare is the part of all rows from which on they are sorted anew rather than moved.
const movedShare = 4

func (k *Key) compare(other *Key) int {
	if c := cmp.Compare(k.Number, other.Number); c != 0 {
		return c
	}
	return strings.Compare(k.Text, other.Text)
}

// keyOf gives how the rows' keys in the i-th order are found.
func (t *Table) keyOf(i int) func(at uint32) Key {
	by := t.spec.Orders[i]
	if by.Key != nil {
		return t.ofRow(by.Key)
	}
	if by.Date != nil {
		return t.ofRow(func(row *Row) Key { return Key{Number: int64(by.Date(row))} })
	}
	if by.Counted != nil {
		return func(at uint32) Key { return Key{Number: int64(t.counting(at, by.Counted))} }
	}
	facet := t.facet(by.Facet)
	return func(at uint32) Key { return Key{Text: t.firstKey(facet, at)} }
}

// rowsToLookAt spares a sort of a million rows as many allocations.
var rowsToLookAt = sync.Pool{New: func() any { return new(Row) }}

// ofRow gives keys by a function that keeps nothing of the row but its texts.
func (t *Table) ofRow(key func(*Row) Key) func(at uint32) Key {
	return func(at uint32) Key {
		row := rowsToLookAt.Get().(*Row)
		defer rowsToLookAt.Put(row)
		*row = t.row(*t.rows.at(at))
		return key(row)
	}
}

// firstKey gives a row's first key in a facet, or "".
func (t *Table) firstKey(facet int, at uint32) string {
	codes := codesOf(t.row(*t.rows.at(at)).facets, facet)
	if len(codes) == 0 {
		return ""
	}
	if key := t.facets[facet].keys[codes[0]]; key != None {
		return key
	}
	return ""
}

// placed is a row with its key, so that sorting need not look at the row again.
type placed struct {
	key Key
	at  uint32
}

func (p *placed) compare(other *placed) int {
	if c := p.key.compare(&other.key); c != 0 {
		return c
	}
	return cmp.Compare(p.at, other.at)
}

// arranged gives rows in their order; they come ascending.
func (o *order) arranged(rows []uint32) []placed {
	all := make([]placed, len(rows))
	for i, at := range rows {
		all[i] = placed{o.key(at), at}
	}
	return sortPlaced(all)
}

// before gives how many of the sorted rows stand before a place. It looks at the nearest first.
func (o *order) before(sorted []uint32, p *placed) int {
	stands := func(i int) bool {
		other := placed{o.key(sorted[i]), sorted[i]}
		return other.compare(p) < 0
	}
	reach := 1
	for reach <= len(sorted) && stands(reach-1) {
		reach *= 2
	}
	from, to := reach/2, min(reach-1, len(sorted))
	return from + sort.Search(to-from, func(i int) bool { return !stands(from + i) })
}

// forget leaves all to the next use.
func (o *order) forget() { o.sorted, o.moved, o.unused = nil, nil, true }

// later notes a row to be moved at the next use.
func (o *order) later(at uint32) {
	if o.moved = append(o.moved, at); len(o.moved) > bulkRows+len(o.sorted)/movedShare {
		o.forget()
	}
}

// remove takes out a row that still has its content.
func (o *order) remove(at uint32, bulk bool) {
	switch {
	case o.unused:
	case o.loose:
		o.forget()
	case bulk || len(o.moved) > 0:
		o.later(at)
	default:
		place := o.placeOf(at)
		o.sorted = slices.Delete(o.sorted, place, place+1)
	}
}

// insert gives a row that has its content a place.
func (o *order) insert(at uint32, bulk bool) {
	switch {
	case o.unused:
	case o.loose:
		o.forget()
	case bulk || len(o.moved) > 0:
		o.later(at)
	default:
		o.sorted = slices.Insert(o.sorted, o.placeOf(at), at)
	}
}

// placeOf gives where a row stands, or belongs.
func (o *order) placeOf(at uint32) int {
	own := placed{o.key(at), at}
	return sort.Search(len(o.sorted), func(i int) bool {
		other := placed{o.key(o.sorted[i]), o.sorted[i]}
		return other.compare(&own) >= 0
	})
}

func (o *order) stale() bool { return o.unused || len(o.moved) > 0 }

// freshen makes sorted hold the live rows in their order.
func (o *order) freshen(live *roaring.Bitmap) {
	moved := o.moved
	if o.unused {
		moved = live.ToArray()
	}
	gone := roaring.BitmapOf(moved...)
	stay := make([]uint32, 0, int(live.GetCardinality()))
	marks := dense(gone)
	for _, at := range o.sorted {
		if !marks.has(at) {
			stay = append(stay, at)
		}
	}
	gone.And(live)
	o.sorted, o.moved, o.unused = o.merged(stay, o.arranged(gone.ToArray())), nil, false
}

// merged puts rows that are in order among others that are.
func (o *order) merged(stay []uint32, arriving []placed) []uint32 {
	all := make([]uint32, 0, len(stay)+len(arriving)+spareRows)
	for i := range arriving {
		n := 0
		if len(stay) > 0 {
			n = o.before(stay, &arriving[i])
		}
		all = append(append(all, stay[:n]...), arriving[i].at)
		stay = stay[n:]
	}
	return append(all, stay...)
}

// spareRows is room for rows to come, so that the first of them does not copy the order.
const spareRows = 1024

// rowSet is a set of rows that is quick to ask.
type rowSet []uint64

func dense(rows *roaring.Bitmap) rowSet {
	if rows.IsEmpty() {
		return nil
	}
	set := make(rowSet, rows.Maximum()/64+1)
	for it := rows.Iterator(); it.HasNext(); {
		at := it.Next()
		set[at/64] |= 1 << (at % 64)
	}
	return set
}

func (s rowSet) has(at uint32) bool {
	word := int(at / 64)
	return word < len(s) && s[word]&(1<<(at%64)) != 0
}
