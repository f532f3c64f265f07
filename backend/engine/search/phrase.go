package search

import (
	"cmp"
	"slices"
)

// phrase is what a matcher remembers of a demand of several words.
type phrase struct {
	near       []uint8 // by document: how many of the words it has
	places     []byte
	numbers    []uint32
	ends, more []place
}

// place is where a phrase ends in a document, as far as it was followed.
type place struct {
	doc, place uint32
	class      uint32 // the least one of its words
	whole      bool   // its last word is a whole one
}

// candidate is a word of the index that may stand where one of the phrase does.
type candidate struct {
	entry
	whole bool
}

// meetPhrase finds the documents in which words stand in a row: of those that have them all, the ones where the places follow each other.
func (m *matcher) meetPhrase(d demand) error {
	words := make([][]candidate, len(d.words))
	for i, word := range d.words {
		words[i] = m.candidates(word, d.open && i == len(d.words)-1)
	}
	if few, err := m.narrow(words); err != nil || !few {
		return err
	}
	for i, candidates := range words {
		if err := m.follow(candidates, uint8(len(words)), i == 0); err != nil {
			return err
		}
	}
	for _, end := range m.ends {
		counts := &whenBegun
		if end.whole {
			counts = &whenWhole
		}
		if m.met[end.doc] == m.round {
			m.count(end.doc, end.class, counts)
		}
	}
	return nil
}

func (m *matcher) candidates(word spellings, open bool) (all []candidate) {
	for _, spelling := range word {
		if e, there := m.whole(spelling); there {
			all = append(all, candidate{e, true})
		}
		// Typed zeros say how long a number is: 00007 is 7, but not the beginning of 70.
		unpadded := spelling != word[0] && spelling == string(withoutZeros([]byte(word[0])))
		if open && !unpadded {
			for own, e := range m.begins(spelling) {
				if len(own) > len(spelling) {
					all = append(all, candidate{e, false})
				}
			}
		}
	}
	return all
}

// narrow notes for each document how many of the words it has, the rarest first, and reports whether one has them all.
func (m *matcher) narrow(words [][]candidate) (bool, error) {
	m.near = cleared(m.near, len(m.met))
	rarest := slices.SortedFunc(slices.Values(words), func(a, b []candidate) int { return cmp.Compare(bytesOf(a), bytesOf(b)) })
	for i, candidates := range rarest {
		any := false
		for _, c := range candidates {
			if err := m.load(c.entry); err != nil {
				return false, err
			}
			for _, posting := range m.docs {
				if doc := posting >> classBits; m.near[doc] == uint8(i) && m.met[doc] == m.round {
					m.near[doc]++
					any = true
				}
			}
		}
		if !any {
			return false, nil
		}
	}
	return true, nil
}

func bytesOf(candidates []candidate) (size int) {
	for _, c := range candidates {
		size += c.docs
	}
	return size
}

// follow goes one word on in the documents that have them all.
func (m *matcher) follow(candidates []candidate, all uint8, first bool) error {
	m.more = m.more[:0]
	for _, c := range candidates {
		if err := m.collect(c, all); err != nil {
			return err
		}
	}
	if len(candidates) > 1 {
		slices.SortFunc(m.more, comparePlaces)
	}
	if first {
		m.ends, m.more = m.more, m.ends
		return nil
	}
	kept, next := m.ends[:0], m.more
	for _, end := range m.ends {
		end.place++
		for len(next) > 0 && comparePlaces(next[0], end) < 0 {
			next = next[1:]
		}
		if len(next) > 0 && comparePlaces(next[0], end) == 0 {
			kept = append(kept, place{end.doc, end.place, min(end.class, next[0].class), next[0].whole})
		}
	}
	m.ends = kept
	return nil
}

func comparePlaces(a, b place) int {
	return cmp.Or(cmp.Compare(a.doc, b.doc), cmp.Compare(a.place, b.place))
}

// collect adds the places of one word in the documents that have them all.
func (m *matcher) collect(c candidate, all uint8) (err error) {
	if err = m.load(c.entry); err != nil {
		return err
	}
	if m.places, err = m.placesOf(c.entry, m.places); err != nil {
		return err
	}
	places := m.places
	for _, posting := range m.docs {
		size := placesOfNext(places)
		if doc := posting >> classBits; m.near[doc] == all {
			m.numbers = decodePlaces(m.numbers[:0], places[:size])
			for _, at := range m.numbers {
				m.more = append(m.more, place{doc, at, posting & classMask, c.whole})
			}
		}
		places = places[size:]
	}
	return nil
}
