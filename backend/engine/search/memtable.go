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

// newMemtable returns an empty in-memory part of the search index, which receives new documents until it is written to disk.
func newMemtable() *memtable {
	return &memtable{docTable: newDocTable(0), termNumbers: map[string]uint32{}}
}

// put indexes a document, or adds a tombstone if it is Gone. Names are indexed first, then the title, then the text, because a term is
// ranked by where it first occurs.
func (m *memtable) put(d *Document) {
	if d.Gone {
		m.add(d.ID, docInfo{kind: tombstoneKind})
		return
	}
	doc := m.add(d.ID, docInfo{changed: unixSeconds(d.Changed), kind: m.kindNumber(d.Kind), done: d.Done})
	m.position = 0
	for _, name := range d.Names {
		m.indexText(doc, name, inNames)
		for _, short := range shortForms(name) {
			m.indexText(doc, short, inNames)
		}
	}
	m.infos[doc].titleWords = uint8(min(m.indexText(doc, d.Title, inTitle), 255))
	m.indexText(doc, d.Text, inText)
}

// unixSeconds returns a time as seconds since 1970, clamped to the range of uint32.
func unixSeconds(at time.Time) uint32 {
	return uint32(min(max(at.Unix(), 0), 1<<32-1))
}

// indexText indexes the words of a text for document number doc and returns their count. class says which part of the document the text is,
// such as inTitle, for ranking. It skips one word position after the text, so that no phrase spans two texts.
func (m *memtable) indexText(doc uint32, text string, class uint8) int {
	begin := m.position
	m.tokenizer.tokenize(text, func(word []byte, kind tokenKind) {
		if kind != tokenWord {
			m.position--
		}
		m.builderFor(word).add(doc, m.position, class)
		m.position++
	})
	words := int(m.position - begin)
	m.size += words
	m.position++
	return words
}

// builderFor returns the postings of a term, creating them if the term is new.
func (m *memtable) builderFor(word []byte) *postingsBuilder {
	n, known := m.termNumbers[string(word)]
	if !known {
		n = uint32(len(m.terms))
		term := string(word)
		m.termNumbers[term] = n
		m.terms, m.lists = append(m.terms, term), append(m.lists, postingsBuilder{})
	}
	return &m.lists[n]
}

// add records that the term occurs in document doc at a word position. class says in which part, such as inTitle, for ranking. Occurrences
// must be added in order of document and position.
func (b *postingsBuilder) add(doc, position uint32, class uint8) {
	if len(b.docs) > 0 && doc == b.doc {
		if b.class == inText {
			b.class = inTextRepeatedly
			b.docs[b.lastDocOffset] |= inTextRepeatedly // the class is in the lowest bits, which a varint stores first
		}
		b.positions = appendVarint(b.positions, (position-b.position)<<1)
		b.position = position
		return
	}
	b.lastDocOffset = len(b.docs)
	b.docs = appendVarint(b.docs, (doc-b.doc)<<classBits|uint32(class))
	b.positions = appendVarint(b.positions, position<<1|1)
	b.doc, b.position, b.class = doc, position, class
}

// termsWithPrefix scans all terms and yields those that start with prefix, unsorted. Each term is valid only until the next one.
func (m *memtable) termsWithPrefix(prefix string) iter.Seq2[[]byte, postingsRef] {
	return func(yield func([]byte, postingsRef) bool) {
		var term []byte
		for n, word := range m.terms {
			if strings.HasPrefix(word, prefix) {
				if term = append(term[:0], word...); !yield(term, m.postingsRef(uint32(n))) {
					return
				}
			}
		}
	}
}

// lookup returns a reference to the postings of an exact term, or false if the memtable lacks it.
func (m *memtable) lookup(word string) (postingsRef, bool) {
	n, known := m.termNumbers[word]
	if !known {
		return postingsRef{}, false
	}
	return m.postingsRef(n), true
}

// postingsRef returns a reference to the postings of term number n. In a memtable, the offset is the term number.
func (m *memtable) postingsRef(n uint32) postingsRef {
	return postingsRef{offset: int64(n), docs: len(m.lists[n].docs), positions: len(m.lists[n].positions)}
}

// readDocs copies a term's encoded document list, reusing into.
func (m *memtable) readDocs(e postingsRef, into []byte) ([]byte, error) {
	return append(into[:0], m.lists[e.offset].docs...), nil
}

// readPositions copies a term's encoded position list, reusing into.
func (m *memtable) readPositions(e postingsRef, into []byte) ([]byte, error) {
	return append(into[:0], m.lists[e.offset].positions...), nil
}

// documents returns the table of the memtable's documents, including deleted ones.
func (m *memtable) documents() *docTable { return &m.docTable }
