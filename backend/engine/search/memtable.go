package search

import (
	"iter"
	"strings"
	"time"
)

// memtable is the in-memory part of the index that receives new documents. It is searched like the other parts and is later written as
// a segment.
type memtable struct {
	docTable
	tokenizer   tokenizer
	termNumbers map[string]uint32 // index into terms and lists
	terms       []string
	lists       []postingsBuilder
	size        int    // number of words added so far
	position    uint32 // position of the next word in the current document
	checkpoint  string // the checkpoint that the index reaches once this memtable is on disk
}

// postingsBuilder accumulates the postings of one term.
type postingsBuilder struct {
	postings
	doc, position uint32 // of the last occurrence
	class         uint8  // in the last document
	lastDocOffset int    // offset in docs of the last document's entry
}

// flushWords is the number of words at which a memtable is flushed: about 20,000 tickets, or 15 MB of memory.
const flushWords = 2_000_000

// maxBacklogFactor limits a memtable to this multiple of flushWords while the previous one is still being flushed.
const maxBacklogFactor = 3

func newMemtable() *memtable {
	return &memtable{docTable: newDocTable(0), termNumbers: map[string]uint32{}}
}

// put indexes a document, or adds a tombstone if it is Gone. Names are indexed first, then the title, because a term keeps the class of
// its first occurrence.
func (t *memtable) put(d *Document) {
	if d.Gone {
		t.add(d.ID, docInfo{kind: tombstoneKind})
		return
	}
	doc := t.add(d.ID, docInfo{changed: unixSeconds(d.Changed), kind: t.kindNumber(d.Kind), done: d.Done})
	t.position = 0
	for _, name := range d.Names {
		t.indexText(doc, name, inNames)
		for _, short := range shortForms(name) {
			t.indexText(doc, short, inNames)
		}
	}
	t.infos[doc].titleWords = uint8(min(t.indexText(doc, d.Title, inTitle), 255))
	t.indexText(doc, d.Text, inText)
}

// unixSeconds returns a time as seconds since 1970, clamped to the range of uint32.
func unixSeconds(at time.Time) uint32 {
	return uint32(min(max(at.Unix(), 0), 1<<32-1))
}

// indexText adds the words of a text and returns their number. It leaves a gap after the text, so that no phrase spans two texts.
func (t *memtable) indexText(doc uint32, text string, class uint8) int {
	begin := t.position
	t.tokenizer.tokenize(text, func(word []byte, kind tokenKind) {
		if kind != tokenWord {
			t.position--
		}
		t.builderFor(word).add(doc, t.position, class)
		t.position++
	})
	words := int(t.position - begin)
	t.size += words
	t.position++
	return words
}

// builderFor returns the postings of a term, creating them if the term is new.
func (t *memtable) builderFor(word []byte) *postingsBuilder {
	n, known := t.termNumbers[string(word)]
	if !known {
		n = uint32(len(t.terms))
		term := string(word)
		t.termNumbers[term] = n
		t.terms, t.lists = append(t.terms, term), append(t.lists, postingsBuilder{})
	}
	return &t.lists[n]
}

// add records one occurrence of the term. Occurrences must be added in order of document and position.
func (g *postingsBuilder) add(doc, position uint32, class uint8) {
	if len(g.docs) > 0 && doc == g.doc {
		if g.class == inText {
			g.class = inTextRepeatedly
			g.docs[g.lastDocOffset] |= inTextRepeatedly // the class is in the lowest bits, which a varint stores first
		}
		g.positions = appendVarint(g.positions, (position-g.position)<<1)
		g.position = position
		return
	}
	g.lastDocOffset = len(g.docs)
	g.docs = appendVarint(g.docs, (doc-g.doc)<<classBits|uint32(class))
	g.positions = appendVarint(g.positions, position<<1|1)
	g.doc, g.position, g.class = doc, position, class
}

// termsWithPrefix scans all terms and yields those that start with prefix, unsorted. Each term is valid only until the next one.
func (t *memtable) termsWithPrefix(prefix string) iter.Seq2[[]byte, postingsRef] {
	return func(yield func([]byte, postingsRef) bool) {
		var term []byte
		for n, word := range t.terms {
			if strings.HasPrefix(word, prefix) {
				if term = append(term[:0], word...); !yield(term, t.postingsRef(uint32(n))) {
					return
				}
			}
		}
	}
}

// lookup returns a reference to the postings of an exact term, or false if the memtable lacks it.
func (t *memtable) lookup(word string) (postingsRef, bool) {
	n, known := t.termNumbers[word]
	if !known {
		return postingsRef{}, false
	}
	return t.postingsRef(n), true
}

// postingsRef returns a reference to the postings of term number n. In a memtable, the offset is the term number.
func (t *memtable) postingsRef(n uint32) postingsRef {
	return postingsRef{offset: int64(n), docs: len(t.lists[n].docs), positions: len(t.lists[n].positions)}
}

// readDocs copies a term's encoded document list, reusing into.
func (t *memtable) readDocs(e postingsRef, into []byte) ([]byte, error) {
	return append(into[:0], t.lists[e.offset].docs...), nil
}

// readPositions copies a term's encoded position list, reusing into.
func (t *memtable) readPositions(e postingsRef, into []byte) ([]byte, error) {
	return append(into[:0], t.lists[e.offset].positions...), nil
}

// documents implements part.
func (t *memtable) documents() *docTable { return &t.docTable }
