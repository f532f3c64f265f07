package search

import (
	"cmp"
	"slices"
)

// phraseState holds a matcher's buffers for a clause of several words.
type phraseState struct {
	wordsFound           []uint8 // by document: how many of the phrase's words it contains
	rawPositions         []byte
	positions            []uint32
	partial, occurrences []phraseMatch
}

// phraseMatch is the end of a partial phrase match in a document.
type phraseMatch struct {
	doc, position uint32
	class         uint32 // the lowest class among its words
	whole         bool   // the last word matched as a whole word, not as a prefix
}

// candidate is an indexed term that may match one word of a phrase.
type candidate struct {
	postingsRef
	whole bool
}

// matchPhrase scores the documents in which the clause's words are adjacent. It first finds the documents that contain all words, and
// then compares positions.
func (m *matcher) matchPhrase(d clause) error {
	words := make([][]candidate, len(d.words))
	for i, word := range d.words {
		words[i] = m.candidates(word, d.allowPrefix && i == len(d.words)-1)
	}
	if found, err := m.intersectWords(words); err != nil || !found {
		return err
	}
	for i, candidates := range words {
		if err := m.extendMatches(candidates, uint8(len(words)), i == 0); err != nil {
			return err
		}
	}
	for _, end := range m.partial {
		scores := &prefixScores
		if end.whole {
			scores = &wholeWordScores
		}
		if m.matched[end.doc] == m.clauseIndex {
			m.addMatch(end.doc, end.class, scores)
		}
	}
	return nil
}

// candidates returns the terms that may match a word: its spellings and, with allowPrefix, the terms that start with them.
func (m *matcher) candidates(word spellings, allowPrefix bool) (all []candidate) {
	for _, spelling := range word {
		if e, found := m.lookup(spelling); found {
			all = append(all, candidate{e, true})
		}
		// Leading zeros fix the length of a number: 00007 matches 7, but is not a prefix of 70.
		unpadded := spelling != word[0] && spelling == string(trimLeadingZeros([]byte(word[0])))
		if allowPrefix && !unpadded {
			for term, e := range m.termsWithPrefix(spelling) {
				if len(term) > len(spelling) {
					all = append(all, candidate{e, false})
				}
			}
		}
	}
	return all
}

// intersectWords reports whether any document that matched the earlier clauses contains all the words. It checks the rarest word first,
// and overwrites m.wordsFound with each document's count of words found and m.docs with postings.
func (m *matcher) intersectWords(words [][]candidate) (bool, error) {
	m.wordsFound = zeroed(m.wordsFound, len(m.matched))
	rarest := slices.SortedFunc(slices.Values(words), func(a, b []candidate) int { return cmp.Compare(postingsSize(a), postingsSize(b)) })
	for i, candidates := range rarest {
		any := false
		for _, c := range candidates {
			if err := m.loadDocs(c.postingsRef); err != nil {
				return false, err
			}
			for _, posting := range m.docs {
				if doc := posting >> classBits; m.wordsFound[doc] == uint8(i) && m.matched[doc] == m.clauseIndex {
					m.wordsFound[doc]++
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

// postingsSize returns the total size of the candidates' document lists, as a measure of how common they are.
func postingsSize(candidates []candidate) (size int) {
	for _, c := range candidates {
		size += c.docs
	}
	return size
}

// extendMatches keeps only the partial phrase matches that are directly followed by one of candidates, and advances them by that word. If
// first is set, every occurrence of a candidate starts a match instead. It considers only the documents that contain all wordCount words.
func (m *matcher) extendMatches(candidates []candidate, wordCount uint8, first bool) error {
	m.occurrences = m.occurrences[:0]
	for _, c := range candidates {
		if err := m.collectPositions(c, wordCount); err != nil {
			return err
		}
	}
	if len(candidates) > 1 {
		slices.SortFunc(m.occurrences, comparePositions)
	}
	if first {
		m.partial, m.occurrences = m.occurrences, m.partial
		return nil
	}
	kept, next := m.partial[:0], m.occurrences
	for _, end := range m.partial {
		end.position++
		for len(next) > 0 && comparePositions(next[0], end) < 0 {
			next = next[1:]
		}
		if len(next) > 0 && comparePositions(next[0], end) == 0 {
			kept = append(kept, phraseMatch{end.doc, end.position, min(end.class, next[0].class), next[0].whole})
		}
	}
	m.partial = kept
	return nil
}

// comparePositions orders matches by document, then by position within it.
func comparePositions(a, b phraseMatch) int {
	return cmp.Or(cmp.Compare(a.doc, b.doc), cmp.Compare(a.position, b.position))
}

// collectPositions appends the positions of one term in the documents that contain all wordCount words.
func (m *matcher) collectPositions(c candidate, wordCount uint8) (err error) {
	if err = m.loadDocs(c.postingsRef); err != nil {
		return err
	}
	if m.rawPositions, err = m.readPositions(c.postingsRef, m.rawPositions); err != nil {
		return err
	}
	remaining := m.rawPositions
	for _, posting := range m.docs {
		size := nextDocPositionsSize(remaining)
		if doc := posting >> classBits; m.wordsFound[doc] == wordCount {
			m.positions = decodePositions(m.positions[:0], remaining[:size])
			for _, at := range m.positions {
				m.occurrences = append(m.occurrences, phraseMatch{doc, at, posting & classMask, c.whole})
			}
		}
		remaining = remaining[size:]
	}
	return nil
}
