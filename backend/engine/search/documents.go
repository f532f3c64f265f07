package search

import (
	"encoding/binary"
	"slices"

	"holdfast/backend/engine/record"
)

// documents are the records of one part of the index, numbered from 0 in the order in which they were put. A record that was put again has a new number there,
// and the old one is dead.
type documents struct {
	ids   []record.ID
	facts []fact
	dead  []bool
	alive int
	kinds []string // by number; the first is that of archived records, which only say that what older parts know of them is dead
	slots []uint32 // where a record's number is found by its id: the number and one, 0 for none
}

// fact is what is known of a document beside its words.
type fact struct {
	changed uint32 // seconds since 1970
	title   uint8  // words of the title; 255 for more
	kind    uint8  // place in kinds
	done    bool
}

// archived is the kind of records that left the index.
const archived = 0

func newDocuments(capacity int) documents {
	slots := 64
	for slots < 2*capacity {
		slots *= 2
	}
	return documents{
		ids:   make([]record.ID, 0, capacity),
		facts: make([]fact, 0, capacity),
		dead:  make([]bool, 0, capacity),
		kinds: []string{""},
		slots: make([]uint32, slots),
	}
}

// add gives a document its number. The record's older one is dead from now on.
func (d *documents) add(id record.ID, f fact) uint32 {
	n := uint32(len(d.ids))
	d.ids, d.facts, d.dead = append(d.ids, id), append(d.facts, f), append(d.dead, f.kind == archived)
	if f.kind != archived {
		d.alive++
	}
	if 2*len(d.ids) > len(d.slots) {
		d.grow()
	}
	slot := d.slot(id)
	if old := d.slots[slot]; old != 0 {
		d.die(old - 1)
	}
	d.slots[slot] = n + 1
	return n
}

func (d *documents) grow() {
	d.slots = make([]uint32, 2*len(d.slots))
	for n, id := range d.ids[:len(d.ids)-1] {
		d.slots[d.slot(id)] = uint32(n) + 1
	}
}

// slot gives where a record's number stands, or would stand.
func (d *documents) slot(id record.ID) int {
	mask := uint64(len(d.slots) - 1)
	hash := (binary.LittleEndian.Uint64(id[8:]) ^ binary.LittleEndian.Uint64(id[:8])) * 0x9e3779b97f4a7c15
	at := hash >> 32 & mask
	for d.slots[at] != 0 && d.ids[d.slots[at]-1] != id {
		at = (at + 1) & mask
	}
	return int(at)
}

func (d *documents) die(n uint32) {
	if !d.dead[n] {
		d.dead[n] = true
		d.alive--
	}
}

// has reports whether a record has a document, be it dead.
func (d *documents) has(id record.ID) bool { return d.slots[d.slot(id)] != 0 }

// forget has a record's document die, if there is one.
func (d *documents) forget(id record.ID) {
	if n := d.slots[d.slot(id)]; n != 0 {
		d.die(n - 1)
	}
}

// kind gives the number of a kind. There are far fewer than 255; one too many would be found under any kind's name but its own, so it shares the last.
func (d *documents) kind(name string) uint8 {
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

// factBytes is how long a document is on disk.
const factBytes = 16 + 4 + 1 + 1 + 1

// encode gives the documents as they lie on disk. Which are dead follows from those that come later.
func (d *documents) encode(to []byte) []byte {
	to = appendNumber(to, uint32(len(d.kinds)-1))
	for _, kind := range d.kinds[1:] {
		to = append(appendNumber(to, uint32(len(kind))), kind...)
	}
	for n, id := range d.ids {
		f := d.facts[n]
		to = append(to, id[:]...)
		to = binary.LittleEndian.AppendUint32(to, f.changed)
		to = append(to, f.title, f.kind, 0)
		if f.done {
			to[len(to)-1] = 1
		}
	}
	return to
}

func decodeDocuments(raw []byte) (documents, error) {
	kinds := []string{""}
	count, size := number(raw)
	if size == 0 || count > 254 {
		return documents{}, errDamaged
	}
	raw = raw[size:]
	for range count {
		length, size := number(raw)
		if size == 0 || int(length) > len(raw)-size {
			return documents{}, errDamaged
		}
		kinds, raw = append(kinds, string(raw[size:size+int(length)])), raw[size+int(length):]
	}
	if len(raw)%factBytes != 0 {
		return documents{}, errDamaged
	}
	d := newDocuments(len(raw) / factBytes)
	d.kinds = kinds
	for ; len(raw) > 0; raw = raw[factBytes:] {
		f := fact{changed: binary.LittleEndian.Uint32(raw[16:]), title: raw[20], kind: raw[21], done: raw[22] == 1}
		if int(f.kind) >= len(kinds) {
			return documents{}, errDamaged
		}
		d.add(record.ID(raw[:16]), f)
	}
	return d, nil
}
