package search

import (
	"context"
	"math"
	"slices"
)

// joining makes one shelf of several, the oldest first, and leaves out what is dead.
type joining struct {
	from    []*shelf
	dead    [][]bool // as it was in the beginning: the shelves' own changes meanwhile
	numbers [][]uint32
	all     documents
	out     *shelfWriter
	postings
	last       uint32 // document of the word at hand
	docs, raws []byte
	decoded    []uint32
}

const nowhere = math.MaxUint32

// number gives the documents that stay their new numbers. Archived ones stay as long as there are older shelves that may know of them.
func (j *joining) number(oldest bool) {
	alive := 0
	for _, s := range j.from {
		alive += len(s.ids)
	}
	j.all = newDocuments(alive)
	for i, s := range j.from {
		numbers := make([]uint32, len(s.ids))
		for n, id := range s.ids {
			f := s.facts[n]
			if numbers[n] = nowhere; f.kind == archived && !oldest {
				j.all.add(id, f)
			} else if !j.dead[i][n] {
				f.kind = j.all.kind(s.kinds[f.kind])
				numbers[n] = j.all.add(id, f)
			}
		}
		j.numbers = append(j.numbers, numbers)
	}
}

// words goes through the words of all shelves in their order.
func (j *joining) words(ctx context.Context) error {
	type head struct {
		reading
		entry
		more bool
	}
	heads := make([]head, len(j.from))
	for i, s := range j.from {
		if len(s.blocks) > 0 {
			heads[i].reading = s.from(0)
			heads[i].entry, heads[i].more = heads[i].next()
		}
	}
	var word []byte
	for ctx.Err() == nil {
		first := -1
		for i := range heads {
			if heads[i].more && (first < 0 || string(heads[i].word) < string(heads[first].word)) {
				first = i
			}
		}
		if first < 0 {
			return nil
		}
		word = append(word[:0], heads[first].word...)
		j.postings.docs, j.places, j.last = j.postings.docs[:0], j.places[:0], 0
		for i := range heads {
			if h := &heads[i]; h.more && string(h.word) == string(word) {
				if err := j.append(i, h.entry); err != nil {
					return err
				}
				h.entry, h.more = h.next()
			}
		}
		if len(j.postings.docs) > 0 {
			if err := j.out.add(string(word), j.postings); err != nil {
				return err
			}
		}
	}
	return ctx.Err()
}

// append adds what one shelf knows of the word at hand.
func (j *joining) append(i int, e entry) (err error) {
	s := j.from[i]
	if j.docs, err = s.docsOf(e, j.docs); err != nil {
		return err
	}
	if j.raws, err = s.placesOf(e, j.raws); err != nil {
		return err
	}
	if j.decoded, err = decodeDocs(j.decoded[:0], j.docs, len(s.ids)); err != nil {
		return err
	}
	places := j.raws
	for _, posting := range j.decoded {
		size := placesOfNext(places)
		if n := j.numbers[i][posting>>classBits]; n != nowhere {
			j.postings.docs = appendNumber(j.postings.docs, (n-j.last)<<classBits|posting&classMask)
			j.places = append(j.places, places[:size]...)
			j.last = n
		}
		places = places[size:]
	}
	return nil
}

// join writes them as one. dead says which of their documents are left out.
func join(ctx context.Context, dir string, number uint64, key []byte, from []*shelf, dead [][]bool, oldest bool) (*shelf, error) {
	out, err := createShelf(dir, number, key)
	if err != nil {
		return nil, err
	}
	j := &joining{from: from, dead: dead, out: out}
	j.number(oldest)
	var s *shelf
	if err = j.words(ctx); err == nil {
		s, err = out.finish(&j.all)
	}
	if err != nil {
		out.out.drop()
		return nil, err
	}
	s.documents = j.all
	return s, nil
}

// joinable gives which shelves are worth joining, the newest such; none where from is to. Sizes grow by steps, so that a document is written anew a few times
// only however many come.
func joinable(sizes []int) (from, to int) {
	const few, step = 4, 2
	for to = len(sizes); to >= few; to-- {
		from = to - 1
		for all := sizes[from]; from > 0 && sizes[from-1] <= step*all; from-- {
			all += sizes[from-1]
		}
		if to-from >= few {
			return from, to
		}
	}
	return 0, 0
}

// deadIn gives copies of which documents are dead.
func deadIn(shelves []*shelf) [][]bool {
	dead := make([][]bool, len(shelves))
	for i, s := range shelves {
		dead[i] = slices.Clone(s.documents.dead)
	}
	return dead
}
