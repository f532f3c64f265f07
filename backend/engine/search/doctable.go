package search

import (
	"encoding/binary"
	"slices"

	"holdfast/backend/engine/record"
)

// docTable lists the records of one part of the index, numbered from 0 in insertion order. A record that is indexed again gets a new
// document number, and its old document is marked as deleted.
type docTable struct {
	ids       []record.ID
	infos     []docInfo
	deleted   []bool
	liveCount int
	kinds     []string // by kind number; number 0 marks tombstones, which only hide the record's documents in older parts
	slots     []uint32 // open-addressing hash table from record id to document number plus one; 0 is an empty slot
}

// docInfo is what the index stores about a document besides its terms.
type docInfo struct {
	changed    uint32 // seconds since 1970
	titleWords uint8  // number of words in the title, capped at 255
	kind       uint8  // index into kinds
	done       bool
}

// tombstoneKind is the kind number of a record that has left the index.
const tombstoneKind = 0

// newDocTable returns an empty table with room for capacity documents.
func newDocTable(capacity int) docTable {
	slots := 64
	for slots < 2*capacity {
		slots *= 2
	}
	return docTable{
		ids:     make([]record.ID, 0, capacity),
		infos:   make([]docInfo, 0, capacity),
		deleted: make([]bool, 0, capacity),
		kinds:   []string{""},
		slots:   make([]uint32, slots),
	}
}

// add appends a document and returns its number. It marks the record's previous document as deleted.
func (d *docTable) add(id record.ID, f docInfo) uint32 {
	n := uint32(len(d.ids))
	d.ids, d.infos, d.deleted = append(d.ids, id), append(d.infos, f), append(d.deleted, f.kind == tombstoneKind)
	if f.kind != tombstoneKind {
		d.liveCount++
	}
	if 2*len(d.ids) > len(d.slots) {
		d.grow()
	}
	slot := d.slot(id)
	if old := d.slots[slot]; old != 0 {
		d.markDeleted(old - 1)
	}
	d.slots[slot] = n + 1
	return n
}

// grow doubles the hash table and reinserts all documents but the newest, which add inserts itself.
func (d *docTable) grow() {
	d.slots = make([]uint32, 2*len(d.slots))
	for n, id := range d.ids[:len(d.ids)-1] {
		d.slots[d.slot(id)] = uint32(n) + 1
	}
}

// slot returns the hash table slot that holds a record's document number, or the empty slot where it belongs.
func (d *docTable) slot(id record.ID) int {
	mask := uint64(len(d.slots) - 1)
	hash := (binary.LittleEndian.Uint64(id[8:]) ^ binary.LittleEndian.Uint64(id[:8])) * 0x9e3779b97f4a7c15
	at := hash >> 32 & mask
	for d.slots[at] != 0 && d.ids[d.slots[at]-1] != id {
		at = (at + 1) & mask
	}
	return int(at)
}

// markDeleted hides document n from searches and updates the live count. Repeating it has no effect.
func (d *docTable) markDeleted(n uint32) {
	if !d.deleted[n] {
		d.deleted[n] = true
		d.liveCount--
	}
}

// has reports whether a record has a document, even a deleted one.
func (d *docTable) has(id record.ID) bool { return d.slots[d.slot(id)] != 0 }

// deleteRecord marks a record's document as deleted, if there is one.
func (d *docTable) deleteRecord(id record.ID) {
	if n := d.slots[d.slot(id)]; n != 0 {
		d.markDeleted(n - 1)
	}
}

// kindNumber returns the number of a kind, assigning one if the kind is new. There are far fewer than 255 kinds; any beyond that would
// share the last number.
func (d *docTable) kindNumber(name string) uint8 {
	at := slices.Index(d.kinds[1:], name) + 1
	if at == 0 {
		if len(d.kinds) == 255 {
			return 254
		}
		d.kinds = append(d.kinds, name)
		at = len(d.kinds) - 1
	}
	return uint8(at)
}

// docInfoBytes is the size of a document's id and docInfo on disk.
const docInfoBytes = 16 + 4 + 1 + 1 + 1

// encode appends the stored form of the table. Deletions are not stored, because they follow from later documents.
func (d *docTable) encode(to []byte) []byte {
	to = appendVarint(to, uint32(len(d.kinds)-1))
	for _, kind := range d.kinds[1:] {
		to = append(appendVarint(to, uint32(len(kind))), kind...)
	}
	for n, id := range d.ids {
		f := d.infos[n]
		to = append(to, id[:]...)
		to = binary.LittleEndian.AppendUint32(to, f.changed)
		to = append(to, f.titleWords, f.kind, 0)
		if f.done {
			to[len(to)-1] = 1
		}
	}
	return to
}

// decodeDocTable rebuilds a table from the output of encode, or returns errDamaged.
func decodeDocTable(raw []byte) (docTable, error) {
	kinds := []string{""}
	count, size := readVarint(raw)
	if size == 0 || count > 254 {
		return docTable{}, errDamaged
	}
	raw = raw[size:]
	for range count {
		length, size := readVarint(raw)
		if size == 0 || int(length) > len(raw)-size {
			return docTable{}, errDamaged
		}
		kinds, raw = append(kinds, string(raw[size:size+int(length)])), raw[size+int(length):]
	}
	if len(raw)%docInfoBytes != 0 {
		return docTable{}, errDamaged
	}
	d := newDocTable(len(raw) / docInfoBytes)
	d.kinds = kinds
	for ; len(raw) > 0; raw = raw[docInfoBytes:] {
		f := docInfo{changed: binary.LittleEndian.Uint32(raw[16:]), titleWords: raw[20], kind: raw[21], done: raw[22] == 1}
		if int(f.kind) >= len(kinds) {
			return docTable{}, errDamaged
		}
		d.add(record.ID(raw[:16]), f)
	}
	return d, nil
}
