package search

import (
	"bytes"
	"encoding/binary"
	"iter"
	"sort"
)

// lexicon holds the sorted terms of a segment, front-coded in blocks of termsPerBlock. Each term is stored as the length of the prefix
// that it shares with the previous one, its suffix, and the lengths of its postings.
type lexicon struct {
	packed []byte
	blocks []block
}

// block locates a block of terms and the postings of its first term.
type block struct {
	offset   uint32 // offset in packed
	postings int64
}

const termsPerBlock = 16

// lexiconWriter builds a lexicon from terms that are added in sorted order.
type lexiconWriter struct {
	lexicon
	last      string
	termCount int
	size      int64 // total size of the postings so far
}

// add appends a term. docs and positions are the sizes of its two posting lists in bytes.
func (w *lexiconWriter) add(word string, docs, positions int) {
	shared := 0
	if w.termCount%termsPerBlock == 0 {
		w.blocks = append(w.blocks, block{uint32(len(w.packed)), w.size})
	} else {
		for shared < min(len(word), len(w.last)) && word[shared] == w.last[shared] {
			shared++
		}
	}
	w.packed = append(w.packed, byte(shared), byte(len(word)-shared))
	w.packed = append(w.packed, word[shared:]...)
	w.packed = appendVarint(appendVarint(w.packed, uint32(docs)), uint32(positions))
	w.last = word
	w.termCount++
	w.size += int64(docs + positions)
}

// lexiconCursor iterates over the terms of a lexicon.
type lexiconCursor struct {
	rest           []byte // the packed terms not read yet
	term           []byte
	postingsOffset int64 // offset of the next term's postings
}

// cursorAt returns a cursor positioned before the first term of block b.
func (l *lexicon) cursorAt(b int) lexiconCursor {
	return lexiconCursor{rest: l.packed[l.blocks[b].offset:], postingsOffset: l.blocks[b].postings}
}

// next advances to the next term and returns where its postings are. It returns false at the end, or if the data is malformed.
func (c *lexiconCursor) next() (e postingsRef, ok bool) {
	if len(c.rest) < 2 {
		return postingsRef{}, false
	}
	shared, suffix := int(c.rest[0]), int(c.rest[1])
	if shared > len(c.term) || shared+suffix > maxWordBytes || 2+suffix > len(c.rest) {
		return postingsRef{}, false
	}
	c.term = append(c.term[:shared], c.rest[2:2+suffix]...)
	c.rest = c.rest[2+suffix:]
	docs, n := readVarint(c.rest)
	positions, m := readVarint(c.rest[n:])
	if n == 0 || m == 0 {
		return postingsRef{}, false
	}
	e = postingsRef{c.postingsOffset, int(docs), int(positions)}
	c.rest, c.postingsOffset = c.rest[n+m:], c.postingsOffset+int64(docs)+int64(positions)
	return e, true
}

// findBlock returns the last block whose first term does not sort after the given term.
func (l *lexicon) findBlock(word string) int {
	after := sort.Search(len(l.blocks), func(b int) bool {
		first := l.packed[l.blocks[b].offset:]
		return len(first) < 2 || string(first[2:min(2+int(first[1]), len(first))]) > word
	})
	return max(after-1, 0)
}

// termsWithPrefix yields, in sorted order, the terms that start with prefix and where their postings are. Each term is valid only until
// the next one.
func (l *lexicon) termsWithPrefix(prefix string) iter.Seq2[[]byte, postingsRef] {
	return func(yield func([]byte, postingsRef) bool) {
		if len(l.blocks) == 0 {
			return
		}
		r := l.cursorAt(l.findBlock(prefix))
		for e, ok := r.next(); ok; e, ok = r.next() {
			if string(r.term) < prefix {
				continue
			}
			if !bytes.HasPrefix(r.term, []byte(prefix)) || !yield(r.term, e) {
				return
			}
		}
	}
}

// lookup returns where the postings of an exact term are, or false if the segment lacks it.
func (l *lexicon) lookup(word string) (postingsRef, bool) {
	if len(l.blocks) == 0 {
		return postingsRef{}, false
	}
	r := l.cursorAt(l.findBlock(word))
	for e, ok := r.next(); ok && string(r.term) <= word; e, ok = r.next() {
		if string(r.term) == word {
			return e, true
		}
	}
	return postingsRef{}, false
}

// encodeBlocks returns the stored form of the block index.
func encodeBlocks(blocks []block) []byte {
	raw := make([]byte, 0, len(blocks)*blockBytes)
	for _, b := range blocks {
		raw = binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint32(raw, b.offset), uint64(b.postings))
	}
	return raw
}

const blockBytes = 12

// decodeBlocks decodes the block index. It returns errDamaged if an offset lies beyond packed, the size of the packed terms.
func decodeBlocks(raw []byte, packed int) ([]block, error) {
	if len(raw)%blockBytes != 0 {
		return nil, errDamaged
	}
	blocks := make([]block, 0, len(raw)/blockBytes)
	for ; len(raw) > 0; raw = raw[blockBytes:] {
		b := block{binary.LittleEndian.Uint32(raw), int64(binary.LittleEndian.Uint64(raw[4:]))}
		if int(b.offset) >= packed {
			return nil, errDamaged
		}
		blocks = append(blocks, b)
	}
	return blocks, nil
}
