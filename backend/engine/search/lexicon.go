package search

import (
	"bytes"
	"encoding/binary"
	"iter"
	"sort"
)

// lexicon has the words of a shelf in their order, in blocks of blockWords. A word is written as how much it shares with the one before, its rest, and the
// lengths of its postings.
type lexicon struct {
	packed []byte
	blocks []block
}

// block is where a block of words begins, and the postings of its first.
type block struct {
	at       uint32 // in packed
	postings int64
}

const blockWords = 16

// lexiconWriter packs words, which come in their order.
type lexiconWriter struct {
	lexicon
	last  string
	words int
	size  int64 // of the postings so far
}

func (w *lexiconWriter) add(word string, docs, places int) {
	shared := 0
	if w.words%blockWords == 0 {
		w.blocks = append(w.blocks, block{uint32(len(w.packed)), w.size})
	} else {
		for shared < min(len(word), len(w.last)) && word[shared] == w.last[shared] {
			shared++
		}
	}
	w.packed = append(w.packed, byte(shared), byte(len(word)-shared))
	w.packed = append(w.packed, word[shared:]...)
	w.packed = appendNumber(appendNumber(w.packed, uint32(docs)), uint32(places))
	w.last = word
	w.words++
	w.size += int64(docs + places)
}

// reading is a place in a lexicon.
type reading struct {
	rest []byte // of the packed words
	word []byte
	at   int64 // postings of the next word
}

func (l *lexicon) from(b int) reading {
	return reading{rest: l.packed[l.blocks[b].at:], at: l.blocks[b].postings}
}

// next gives the word at hand and goes on; false: there is none, or nothing that can be read.
func (r *reading) next() (e entry, ok bool) {
	if len(r.rest) < 2 {
		return entry{}, false
	}
	shared, own := int(r.rest[0]), int(r.rest[1])
	if shared > len(r.word) || shared+own > maxWordBytes || 2+own > len(r.rest) {
		return entry{}, false
	}
	r.word = append(r.word[:shared], r.rest[2:2+own]...)
	r.rest = r.rest[2+own:]
	docs, n := number(r.rest)
	places, m := number(r.rest[n:])
	if n == 0 || m == 0 {
		return entry{}, false
	}
	e = entry{r.at, int(docs), int(places)}
	r.rest, r.at = r.rest[n+m:], r.at+int64(docs)+int64(places)
	return e, true
}

// blockOf gives the last block whose first word is not behind a word.
func (l *lexicon) blockOf(word string) int {
	after := sort.Search(len(l.blocks), func(b int) bool {
		first := l.packed[l.blocks[b].at:]
		return len(first) < 2 || string(first[2:min(2+int(first[1]), len(first))]) > word
	})
	return max(after-1, 0)
}

// begins implements part.
func (l *lexicon) begins(prefix string) iter.Seq2[[]byte, entry] {
	return func(yield func([]byte, entry) bool) {
		if len(l.blocks) == 0 {
			return
		}
		r := l.from(l.blockOf(prefix))
		for e, ok := r.next(); ok; e, ok = r.next() {
			if string(r.word) < prefix {
				continue
			}
			if !bytes.HasPrefix(r.word, []byte(prefix)) || !yield(r.word, e) {
				return
			}
		}
	}
}

// whole implements part.
func (l *lexicon) whole(word string) (entry, bool) {
	if len(l.blocks) == 0 {
		return entry{}, false
	}
	r := l.from(l.blockOf(word))
	for e, ok := r.next(); ok && string(r.word) <= word; e, ok = r.next() {
		if string(r.word) == word {
			return e, true
		}
	}
	return entry{}, false
}

// encodeBlocks gives the blocks as they lie on disk.
func encodeBlocks(blocks []block) []byte {
	raw := make([]byte, 0, len(blocks)*blockBytes)
	for _, b := range blocks {
		raw = binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint32(raw, b.at), uint64(b.postings))
	}
	return raw
}

const blockBytes = 12

func decodeBlocks(raw []byte, packed int) ([]block, error) {
	if len(raw)%blockBytes != 0 {
		return nil, errDamaged
	}
	blocks := make([]block, 0, len(raw)/blockBytes)
	for ; len(raw) > 0; raw = raw[blockBytes:] {
		b := block{binary.LittleEndian.Uint32(raw), int64(binary.LittleEndian.Uint64(raw[4:]))}
		if int(b.at) >= packed {
			return nil, errDamaged
		}
		blocks = append(blocks, b)
	}
	return blocks, nil
}
