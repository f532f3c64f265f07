package search

import (
	"slices"
	"strings"
	"sync"
)

// The score of a match by the term's class: for a prefix, a whole word, and a word with a typo, which scores half of a prefix.
var (
	prefixScores    = [...]uint32{inText: 2, inTextRepeatedly: 3, inTitle: 4, inNames: 6}
	wholeWordScores = [...]uint32{inText: 8, inTextRepeatedly: 9, inTitle: 12, inNames: 22}
	typoScores      = [...]uint32{inText: 1, inTextRepeatedly: 1, inTitle: 2, inNames: 3}
)

// titleBonus is added when the title consists of exactly the query's words.
const titleBonus = 8

// openBonus favours records that may still need work: an open ticket that mentions printers ranks above a closed one about them. It
// does not apply to a search for a number.
const openBonus = 5

// matcher finds the documents of one part that match all clauses, processing the postings of one clause at a time. Its buffers are
// reused across searches.
type matcher struct {
	part
	typos        bool
	clauseIndex  uint8    // index of the current clause
	matched      []uint8  // by document: the number of clauses that it matches
	score        []uint32 // by document
	titleMatches []uint8  // by document: the number of clauses that its title matches
	hits         []uint32 // the documents that match the current clause and all earlier ones
	raw          []byte
	docs         []uint32
	phraseState
}

var matchers = sync.Pool{New: func() any { return new(matcher) }}

// match adds to the top hits the documents of one index part that match every clause, are of a wanted kind and are not deleted. typos also
// allows misspelled words. A document scores higher if the query matches its whole title, and if it is open and the query is not a number.
func (m *matcher) match(p part, clauses []clause, kinds []string, typos bool, to *topHits) error {
	all := p.documents()
	m.part, m.typos = p, typos
	defer func() { m.part = nil }() // the part may be removed before the next search
	m.matched = zeroed(m.matched, len(all.ids))
	m.score = zeroed(m.score, len(all.ids))
	m.titleMatches = zeroed(m.titleMatches, len(all.ids))
	words := 0
	for i, d := range clauses {
		m.clauseIndex, m.hits = uint8(i), m.hits[:0]
		words += len(d.words)
		if err := m.matchClause(d); err != nil {
			return err
		}
		if len(m.hits) == 0 {
			return nil
		}
	}
	bonus := uint32(openBonus)
	if isNumberQuery(clauses) {
		bonus = 0
	}
	wanted := wantedKinds(all.kinds, kinds)
	for _, doc := range slices.Backward(m.hits) { // the newest are mostly last, and starting with them excludes most others early
		f := all.infos[doc]
		if all.deleted[doc] || !wanted[f.kind] {
			continue
		}
		score := m.score[doc]
		if int(m.titleMatches[doc]) == len(clauses) && int(f.titleWords) == words {
			score += titleBonus
		}
		if !f.done {
			score += bonus
		}
		if !to.excludes(score, f.changed) {
			to.add(scoredHit{all.ids[doc], score, f.changed})
		}
	}
	return nil
}

// isNumberQuery reports whether the query consists of a single number.
func isNumberQuery(clauses []clause) bool {
	return len(clauses) == 1 && len(clauses[0].words) == 1 && strings.Trim(clauses[0].words[0][0], "0123456789") == ""
}

// resolveCompounds returns a copy of the clauses with useCompound set where the index has the whole clause, such as an address or a
// record number, as one term. Those need no phrase search, which would be slow because their words may occur in every document.
func resolveCompounds(parts []part, clauses []clause) []clause {
	known := func(d clause) bool {
		return slices.ContainsFunc(parts, func(p part) bool {
			for range p.termsWithPrefix(d.compound) {
				return true
			}
			_, found := p.lookup(d.unhyphenated)
			return found
		})
	}
	clauses = slices.Clone(clauses)
	for i, d := range clauses {
		clauses[i].useCompound = d.compound != "" && known(d)
	}
	return clauses
}

// zeroed returns a zeroed slice of the given size, reusing memory if it is large enough.
func zeroed[T uint8 | uint32](memory []T, size int) []T {
	if cap(memory) < size {
		return make([]T, size)
	}
	memory = memory[:size]
	clear(memory)
	return memory
}

// wantedKinds returns, by kind number, whether a search includes that kind. An empty wanted list includes all.
func wantedKinds(known, wanted []string) []bool {
	included := make([]bool, len(known))
	for n, kind := range known {
		included[n] = n != tombstoneKind && (len(wanted) == 0 || slices.Contains(wanted, kind))
	}
	return included
}

// matchClause scores the documents that match one clause of the query, which is a word, a phrase or a compound such as an address.
func (m *matcher) matchClause(d clause) error {
	switch {
	case d.useCompound:
		if err := m.matchWord(spellings{d.compound}, d.allowPrefix); err != nil || d.unhyphenated == "" {
			return err
		}
		return m.matchWord(spellings{d.unhyphenated}, false)
	case len(d.words) > 1:
		return m.matchPhrase(d)
	default:
		return m.matchWord(d.words[0], d.allowPrefix)
	}
}

// matchWord scores the documents that contain any spelling of a word. With allowPrefix it also matches terms that start with it and, if
// typos are enabled and the word qualifies, terms that are one typo away. Whole words come first, because only a document's first match
// counts.
func (m *matcher) matchWord(word spellings, allowPrefix bool) error {
	for _, spelling := range word {
		if e, found := m.lookup(spelling); found {
			if err := m.scorePostings(e, &wholeWordScores); err != nil {
				return err
			}
		}
	}
	if !allowPrefix {
		return nil
	}
	for _, spelling := range word {
		if err := m.matchPrefix(spelling); err != nil {
			return err
		}
	}
	if m.typos && allowsTypo(word[0]) {
		return m.matchWithTypo(word[0])
	}
	return nil
}

// matchPrefix scores the documents with a longer term that starts with word.
func (m *matcher) matchPrefix(word string) error {
	for term, e := range m.termsWithPrefix(word) {
		if len(term) > len(word) {
			if err := m.scorePostings(e, &prefixScores); err != nil {
				return err
			}
		}
	}
	return nil
}

// matchWithTypo scores the documents with a term that is one typo away from word. For a typo in the second half it scans the terms that
// share the first half. For one in the first half it looks up every candidate.
func (m *matcher) matchWithTypo(word string) error {
	begin, variants := word[:len(word)/2], typoVariants(word, len(word)/2)
	if !isASCII(word) { // the alphabet is unknown, so all terms are scanned
		begin, variants = "", nil
	}
	for term, e := range m.termsWithPrefix(begin) {
		if withinOneTypo(term, []byte(word)) {
			if err := m.scorePostings(e, &typoScores); err != nil {
				return err
			}
		}
	}
	for _, term := range variants {
		if e, found := m.lookup(term); found {
			if err := m.scorePostings(e, &typoScores); err != nil {
				return err
			}
		}
	}
	return nil
}

// scorePostings scores the documents in a term's posting list e that have matched all earlier clauses of the query but not yet the current
// one. scores holds the points for each place where the term can occur, such as inTitle or inText.
func (m *matcher) scorePostings(e postingsRef, scores *[4]uint32) error {
	if err := m.loadDocs(e); err != nil {
		return err
	}
	for _, posting := range m.docs {
		if doc := posting >> classBits; m.matched[doc] == m.clauseIndex {
			m.addMatch(doc, posting&classMask, scores)
		}
	}
	return nil
}

// loadDocs decodes the documents of a term into m.docs.
func (m *matcher) loadDocs(e postingsRef) (err error) {
	if m.raw, err = m.readDocs(e, m.raw); err == nil {
		m.docs, err = decodeDocs(m.docs[:0], m.raw, len(m.matched))
	}
	return err
}

// addMatch records that a document matches the current clause of the query, and adds scores[class] to its score. class says where the term
// occurs in the document, such as inTitle or inText.
func (m *matcher) addMatch(doc, class uint32, scores *[4]uint32) {
	m.matched[doc]++
	m.score[doc] += scores[class]
	if class == inTitle {
		m.titleMatches[doc]++
	}
	m.hits = append(m.hits, doc)
}
