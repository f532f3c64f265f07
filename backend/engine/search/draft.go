package search

import (
	"iter"
	"strings"
	"time"
)

// draft is the part of the index that takes what is put. It lies in memory, is searched like the others, and becomes one of them on disk.
type draft struct {
	documents
	splitter splitter
	numbers  map[string]uint32 // of the words
	words    []string
	lists    []growing
	size     int    // words written so far
	place    uint32 // of the next word in the document at hand
	mark     string // how far the index has come once this is on disk
}

// growing is where a word stands so far.
type growing struct {
	postings
	doc, place uint32 // the last one
	class      uint8  // in the last document
	at         int    // in docs, where the last document stands
}

// draftWords is from how many words on a draft goes to disk: about 20,000 tickets, and 15 MB of memory.
const draftWords = 2_000_000

// draftsBehind is how large a draft may become, as a multiple of draftWords, while the one before it is saved.
const draftsBehind = 3

func newDraft() *draft {
	return &draft{documents: newDocuments(0), numbers: map[string]uint32{}}
}

// put takes a document in. Its names come first: the class of a word is the first one that it is found with.
func (t *draft) put(d *Document) {
	if d.Gone {
		t.add(d.ID, fact{kind: archived})
		return
	}
	doc := t.add(d.ID, fact{changed: seconds(d.Changed), kind: t.kind(d.Kind), done: d.Done})
	t.place = 0
	for _, name := range d.Names {
		t.write(doc, name, inNames)
		for _, short := range spoken(name) {
			t.write(doc, short, inNames)
		}
	}
	t.facts[doc].title = uint8(min(t.write(doc, d.Title, inTitle), 255))
	t.write(doc, d.Text, inText)
}

func seconds(at time.Time) uint32 {
	return uint32(min(max(at.Unix(), 0), 1<<32-1))
}

// write adds the words of a text and gives how many there are. Between two texts is a gap, which no phrase spans.
func (t *draft) write(doc uint32, text string, class uint8) int {
	begin := t.place
	t.splitter.split(text, func(word []byte, is wordIs) {
		if is != nextWord {
			t.place--
		}
		t.list(word).add(doc, t.place, class)
		t.place++
	})
	words := int(t.place - begin)
	t.size += words
	t.place++
	return words
}

func (t *draft) list(word []byte) *growing {
	n, known := t.numbers[string(word)]
	if !known {
		n = uint32(len(t.words))
		own := string(word)
		t.numbers[own] = n
		t.words, t.lists = append(t.words, own), append(t.lists, growing{})
	}
	return &t.lists[n]
}

func (g *growing) add(doc, place uint32, class uint8) {
	if len(g.docs) > 0 && doc == g.doc {
		if g.class == inText {
			g.class = oftenText
			g.docs[g.at] |= oftenText // the lowest bits of a number come first
		}
		g.places = appendNumber(g.places, (place-g.place)<<1)
		g.place = place
		return
	}
	g.at = len(g.docs)
	g.docs = appendNumber(g.docs, (doc-g.doc)<<classBits|uint32(class))
	g.places = appendNumber(g.places, place<<1|1)
	g.doc, g.place, g.class = doc, place, class
}

// begins implements part.
func (t *draft) begins(prefix string) iter.Seq2[[]byte, entry] {
	return func(yield func([]byte, entry) bool) {
		var own []byte
		for n, word := range t.words {
			if strings.HasPrefix(word, prefix) {
				if own = append(own[:0], word...); !yield(own, t.entry(uint32(n))) {
					return
				}
			}
		}
	}
}

// whole implements part.
func (t *draft) whole(word string) (entry, bool) {
	n, known := t.numbers[word]
	if !known {
		return entry{}, false
	}
	return t.entry(n), true
}

func (t *draft) entry(n uint32) entry {
	return entry{at: int64(n), docs: len(t.lists[n].docs), places: len(t.lists[n].places)}
}

// docsOf implements part.
func (t *draft) docsOf(e entry, into []byte) ([]byte, error) {
	return append(into[:0], t.lists[e.at].docs...), nil
}

// placesOf implements part.
func (t *draft) placesOf(e entry, into []byte) ([]byte, error) {
	return append(into[:0], t.lists[e.at].places...), nil
}

// all implements part.
func (t *draft) all() *documents { return &t.documents }
