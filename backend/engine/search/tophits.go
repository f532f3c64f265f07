package search

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/record"
)

// scoredHit is a document that matches every clause of a query.
type scoredHit struct {
	id      record.ID
	score   uint32
	changed uint32
}

// compareHits orders hits by descending score, then by the most recent change, then by id.
func compareHits(a, b scoredHit) int {
	return cmp.Or(cmp.Compare(b.score, a.score), cmp.Compare(b.changed, a.changed), slices.Compare(a.id[:], b.id[:]))
}

// topHits keeps the best limit hits of those added to it.
type topHits struct {
	limit int
	hides func(record.ID) bool // may be nil
	hits  []scoredHit
	worst scoredHit // the last hit kept at the previous sort; anything that ranks below it is ignored
	full  bool
}

// sortSlack is how many hits beyond the limit are collected before they are sorted and trimmed.
const sortSlack = 256

// add collects a hit unless it is hidden or ranks below those already kept, and sorts and trims the hits once enough have gathered.
func (h *topHits) add(f scoredHit) {
	if h.full && compareHits(f, h.worst) >= 0 || h.hides != nil && h.hides(f.id) {
		return
	}
	if h.hits = append(h.hits, f); len(h.hits) >= h.limit+sortSlack {
		h.sort()
	}
}

// excludes reports whether a document with this score and change time cannot be a top hit. It saves looking up the id.
func (h *topHits) excludes(score, changed uint32) bool {
	return h.full && (score < h.worst.score || score == h.worst.score && changed < h.worst.changed)
}

// sort sorts the hits, trims them to the limit and returns them.
func (h *topHits) sort() []scoredHit {
	slices.SortFunc(h.hits, compareHits)
	if len(h.hits) >= h.limit {
		h.hits = h.hits[:h.limit]
		h.worst, h.full = h.hits[h.limit-1], true
	}
	return h.hits
}
