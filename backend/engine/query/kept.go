package query

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/RoaringBitmap/roaring/v2"

	"holdfast/backend/engine/record"
)

// ErrForeign is what Restore gives for a file that is whole but not good for these tables.
var ErrForeign = errors.New("the file holds other lists")

// keptLayout changes with how a file is laid out and with how rows follow from records.
const keptLayout = "6"

// shape names all that the rows of a file hang on besides their records.
func (t *Tables) shape() string {
	var shape strings.Builder
	shape.WriteString(keptLayout)
	for _, table := range t.tables() {
		fmt.Fprint(&shape, ";", table.spec.Kinds)
		for _, moment := range table.spec.Moments {
			fmt.Fprint(&shape, "/", moment.Name)
		}
		for _, facet := range table.spec.Facets {
			fmt.Fprint(&shape, ",", facet.Name)
		}
	}
	return shape.String()
}

// Save writes all rows with a note that says what they are good for, sealed where there is a key. Changes go on meanwhile: those since the call may or may not
// be in it.
func (t *Tables) Save(to io.Writer, key []byte, note string) error {
	w, err := newBlockWriter(to, key)
	if err != nil {
		return err
	}
	w.text(t.shape())
	w.text(note)
	t.former.save(w)
	t.related.save(w)
	for _, table := range t.tables() {
		table.save(w)
	}
	return w.end()
}

// Restore makes empty tables hold what Save wrote, if its note is good. After an error they are empty.
func (t *Tables) Restore(from io.Reader, key []byte, good func(note string) bool) error {
	r, err := newBlockReader(from, key)
	if err != nil {
		return err
	}
	if shape := r.text(); r.err == nil && shape != t.shape() {
		return ErrForeign
	}
	if note := r.text(); r.err == nil && !good(note) {
		return ErrForeign
	}
	t.former.restore(r)
	t.related.restore(r)
	for _, table := range t.tables() {
		table.restore(r)
	}
	if err = r.end(); err != nil {
		t.former.clear()
		t.related.clear()
		for _, table := range t.tables() {
			table.empty()
		}
	}
	return err
}

func (t *Table) empty() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.clear()
}

// save writes the table as it is now: rows and names never change once they are there, so only the lists of them are copied.
func (t *Table) save(w *blockWriter) {
	t.mu.RLock()
	names := [][]string{t.kinds.keys, t.spaces.keys}
	for i := range t.facets {
		names = append(names, t.keptKeys(i))
	}
	rows := make([]packed, 0, len(t.index))
	for it := t.live.Iterator(); it.HasNext(); {
		rows = append(rows, *t.rows.at(it.Next()))
	}
	t.mu.RUnlock()
	for _, keys := range names {
		w.texts(keys)
	}
	w.number(len(rows))
	for _, row := range rows {
		w.text(string(row))
	}
}

// keptKeys gives a facet's keys in the order of their codes. One that no row has any more may have been removed for good, so a number holds its place.
func (t *Table) keptKeys(facet int) []string {
	keys := slices.Clone(t.facets[facet].keys)
	for code, key := range keys {
		if key != None && !t.inUse(facet, code) {
			keys[code] = "\xff" + strconv.Itoa(code) // no text begins so
		}
	}
	return keys
}

func (t *Table) restore(r *blockReader) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.kinds.restore(r)
	t.spaces.restore(r)
	for i := range t.facets {
		t.facets[i].restore(r)
		for range t.facets[i].keys {
			t.facets[i].bitmaps = append(t.facets[i].bitmaps, roaring.New())
		}
	}
	count := r.number()
	for range count {
		row := packed(r.text())
		if r.err != nil {
			return
		}
		if !t.whole(row) {
			r.err = errDamaged
			return
		}
		*t.rows.at(t.rows.grow()) = row
	}
	// These two are most of a start with many records, and neither touches what the other makes.
	var indexing sync.WaitGroup
	indexing.Go(func() {
		t.index = make(map[record.ID]uint32, count)
		for at := range uint32(count) {
			t.index[t.rows.at(at).id()] = at
		}
	})
	for at := range uint32(count) {
		t.enter(at, true)
	}
	indexing.Wait()
	if len(t.index) != count {
		r.err = errDamaged // a record stands twice
	}
}

// whole reports whether a row of a file can be one of this table.
func (t *Table) whole(row packed) bool {
	if len(row) < headBytes {
		return false
	}
	u := unpacking{from: string(row[headBytes:])}
	for range 3 {
		u.small() // marks
	}
	if int(u.small()) >= len(t.kinds.keys) || int(u.small()) >= len(t.spaces.keys) {
		return false
	}
	for range 3 {
		u.text()
	}
	for range t.spec.Moments {
		u.number()
	}
	for i := range t.facets {
		for n := u.small(); n > 0 && !u.broken; n-- {
			if int(u.small()) >= len(t.facets[i].keys) {
				return false
			}
		}
	}
	return !u.broken && u.from == ""
}

func (d *dictionary) restore(r *blockReader) {
	d.keys = r.texts()
	d.codes = make(map[string]uint32, len(d.keys))
	for code, key := range d.keys {
		d.codes[key] = uint32(code)
	}
	if len(d.codes) != len(d.keys) && r.err == nil {
		r.err = errDamaged
	}
}

func (f *formerNumbers) save(w *blockWriter) {
	f.mu.RLock()
	of := maps.Clone(f.of)
	f.mu.RUnlock()
	w.number(len(of))
	for id, numbers := range of {
		w.text(string(id[:]))
		w.texts(numbers)
	}
}

func (f *formerNumbers) restore(r *blockReader) {
	for n := r.number(); n > 0 && r.err == nil; n-- {
		id := r.text()
		numbers := slices.Clip(r.texts())
		if len(id) == idBytes {
			f.set(record.ID([]byte(id)), numbers)
		} else if r.err == nil {
			r.err = errDamaged
		}
	}
}

func (f *formerNumbers) clear() {
	f.mu.Lock()
	defer f.mu.Unlock()
	clear(f.of)
	f.revision++
}
