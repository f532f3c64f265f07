package search

import (
	"slices"
	"strings"
	"sync"
)

// What a word counts: by its class, when a word only begins with it and when it is the whole word. One with a typing error counts half of a beginning.
var (
	whenBegun = [...]uint32{inText: 2, oftenText: 3, inTitle: 4, inNames: 6}
	whenWhole = [...]uint32{inText: 8, oftenText: 9, inTitle: 12, inNames: 22}
	whenErred = [...]uint32{inText: 1, oftenText: 1, inTitle: 2, inNames: 3}
)

// titleBonus is for a document whose title is what was asked for, and nothing else.
const titleBonus = 8

// openBonus is for what somebody may still have to do with: an open ticket that speaks of printers comes before a closed one about them. A number means its
// record, open or not.
const openBonus = 5

// matcher finds the documents of one part that meet all demands. It goes through the postings of one demand after the other. Its memory serves many searches.
type matcher struct {
	part
	typos bool
	round uint8    // the demand at hand, from 0
	met   []uint8  // by document: how many demands it meets
	score []uint32 // by document
	title []uint8  // by document: how many demands its title meets
	hits  []uint32 // documents that meet the demand at hand and those before
	raw   []byte
	docs  []uint32
	phrase
}

var matchers = sync.Pool{New: func() any { return new(matcher) }}

// match adds the best documents of a part.
func (m *matcher) match(p part, demands []demand, kinds []string, typos bool, to *best) error {
	all := p.all()
	m.part, m.typos = p, typos
	defer func() { m.part = nil }() // it may be gone before the next search
	m.met = cleared(m.met, len(all.ids))
	m.score = cleared(m.score, len(all.ids))
	m.title = cleared(m.title, len(all.ids))
	words := 0
	for i, d := range demands {
		m.round, m.hits = uint8(i), m.hits[:0]
		words += len(d.words)
		if err := m.meet(d); err != nil {
			return err
		}
		if len(m.hits) == 0 {
			return nil
		}
	}
	bonus := uint32(openBonus)
	if isNumber(demands) {
		bonus = 0
	}
	wanted := wantedKinds(all.kinds, kinds)
	for _, doc := range slices.Backward(m.hits) { // the newest are mostly last: then few of the others need a closer look
		f := all.facts[doc]
		if all.dead[doc] || !wanted[f.kind] {
			continue
		}
		score := m.score[doc]
		if int(m.title[doc]) == len(demands) && int(f.title) == words {
			score += titleBonus
		}
		if !f.done {
			score += bonus
		}
		if !to.misses(score, f.changed) {
			to.add(found{all.ids[doc], score, f.changed})
		}
	}
	return nil
}

// isNumber reports whether nothing but a number was typed.
func isNumber(demands []demand) bool {
	return len(demands) == 1 && len(demands[0].words) == 1 && strings.Trim(demands[0].words[0][0], "0123456789") == ""
}

// named notes which names the index has. They take no phrase, whose words may be in every document.
func named(parts []part, demands []demand) []demand {
	known := func(d demand) bool {
		return slices.ContainsFunc(parts, func(p part) bool {
			for range p.begins(d.name) {
				return true
			}
			_, there := p.whole(d.joined)
			return there
		})
	}
	demands = slices.Clone(demands)
	for i, d := range demands {
		demands[i].named = d.name != "" && known(d)
	}
	return demands
}

func cleared[T uint8 | uint32](memory []T, size int) []T {
	if cap(memory) < size {
		return make([]T, size)
	}
	memory = memory[:size]
	clear(memory)
	return memory
}

func wantedKinds(known, wanted []string) []bool {
	are := make([]bool, len(known))
	for n, kind := range known {
		are[n] = n != archived && (len(wanted) == 0 || slices.Contains(wanted, kind))
	}
	return are
}

// meet finds what meets one demand.
func (m *matcher) meet(d demand) error {
	switch {
	case d.named:
		if err := m.meetWord(spellings{d.name}, d.open); err != nil || d.joined == "" {
			return err
		}
		return m.meetWord(spellings{d.joined}, false)
	case len(d.words) > 1:
		return m.meetPhrase(d)
	default:
		return m.meetWord(d.words[0], d.open)
	}
}

// meetWord looks for whole words first, as a document counts for the first that it is found with.
func (m *matcher) meetWord(word spellings, open bool) error {
	for _, spelling := range word {
		if e, there := m.whole(spelling); there {
			if err := m.hit(e, &whenWhole); err != nil {
				return err
			}
		}
	}
	if !open {
		return nil
	}
	for _, spelling := range word {
		if err := m.begun(spelling); err != nil {
			return err
		}
	}
	if m.typos && mayErr(word[0]) {
		return m.erred(word[0])
	}
	return nil
}

func (m *matcher) begun(word string) error {
	for own, e := range m.begins(word) {
		if len(own) > len(word) {
			if err := m.hit(e, &whenBegun); err != nil {
				return err
			}
		}
	}
	return nil
}

// erred looks for a word with one typing error. One in its second half leaves the words that begin as it does; for one in the first half each word that may be
// meant is looked up.
func (m *matcher) erred(word string) error {
	begin, meant := word[:len(word)/2], meantBy(word, len(word)/2)
	if !isASCII(word) { // which letters there are is not known
		begin, meant = "", nil
	}
	for own, e := range m.begins(begin) {
		if oneTypoApart(own, []byte(word)) {
			if err := m.hit(e, &whenErred); err != nil {
				return err
			}
		}
	}
	for _, own := range meant {
		if e, there := m.whole(own); there {
			if err := m.hit(e, &whenErred); err != nil {
				return err
			}
		}
	}
	return nil
}

// hit counts the documents of one word.
func (m *matcher) hit(e entry, counts *[4]uint32) error {
	if err := m.load(e); err != nil {
		return err
	}
	for _, posting := range m.docs {
		if doc := posting >> classBits; m.met[doc] == m.round {
			m.count(doc, posting&classMask, counts)
		}
	}
	return nil
}

// load reads in which documents a word stands.
func (m *matcher) load(e entry) (err error) {
	if m.raw, err = m.docsOf(e, m.raw); err == nil {
		m.docs, err = decodeDocs(m.docs[:0], m.raw, len(m.met))
	}
	return err
}

func (m *matcher) count(doc, class uint32, counts *[4]uint32) {
	m.met[doc]++
	m.score[doc] += counts[class]
	if class == inTitle {
		m.title[doc]++
	}
	m.hits = append(m.hits, doc)
}
