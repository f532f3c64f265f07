package search

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/record"
)

// found is a document that meets all demands.
type found struct {
	id      record.ID
	score   uint32
	changed uint32
}

// before puts the better one first, and of equals the one that was changed last.
func before(a, b found) int {
	return cmp.Or(cmp.Compare(b.score, a.score), cmp.Compare(b.changed, a.changed), slices.Compare(a.id[:], b.id[:]))
}

// best keeps the best of what it is given.
type best struct {
	limit int
	kept  []found
	worst found // of those kept when they were last sorted: what is behind it is not looked at
	full  bool
}

// spare is how many more than limit are kept before they are sorted.
const spare = 256

func (b *best) add(f found) {
	if b.full && before(f, b.worst) >= 0 {
		return
	}
	if b.kept = append(b.kept, f); len(b.kept) >= b.limit+spare {
		b.sort()
	}
}

// misses reports whether a document with such a score and time cannot be among the best, before its id is looked up.
func (b *best) misses(score, changed uint32) bool {
	return b.full && (score < b.worst.score || score == b.worst.score && changed < b.worst.changed)
}

func (b *best) sort() []found {
	slices.SortFunc(b.kept, before)
	if len(b.kept) >= b.limit {
		b.kept = b.kept[:b.limit]
		b.worst, b.full = b.kept[b.limit-1], true
	}
	return b.kept
}
