package generation

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/record"
)

// StatementsMax is how many of the newest statements a replica keeps and passes on.
const StatementsMax = 16

// Lineage lists the recoveries that a replica knows, oldest first. It is immutable; With returns a new one.
type Lineage []*Statement

// With returns the lineage with the statement added, and whether its generation was new. Only the newest StatementsMax are kept.
func (l Lineage) With(s *Statement) (Lineage, bool) {
	at, known := slices.BinarySearchFunc(l, s.Generation, byGeneration)
	if known {
		return l, false
	}
	extended := slices.Insert(slices.Clone(l), at, s)
	return extended[max(0, len(extended)-StatementsMax):], true
}

// byGeneration compares a statement's generation with a number, for binary search.
func byGeneration(s *Statement, generation uint64) int { return cmp.Compare(s.Generation, generation) }

// Latest returns the newest statement, or nil while the cluster was never recovered.
func (l Lineage) Latest() *Statement {
	if len(l) == 0 {
		return nil
	}
	return l[len(l)-1]
}

// Generation returns the newest generation, or 0 while the cluster was never recovered.
func (l Lineage) Generation() uint64 {
	if s := l.Latest(); s != nil {
		return s.Generation
	}
	return 0
}

// find returns the statement that begins a generation, or nil.
func (l Lineage) find(generation uint64) *Statement {
	at, found := slices.BinarySearchFunc(l, generation, byGeneration)
	if !found {
		return nil
	}
	return l[at]
}

// IsAbandoned reports whether a frontier lies on a branch that a recovery abandoned, so that the newest generation does not continue
// from it.
func (l Lineage) IsAbandoned(f record.Frontier) bool {
	s := l.Latest()
	for s != nil && f.Commit > 0 && f.Generation < s.Generation {
		b := s.base(f.Space)
		switch {
		case f.Generation > b.Generation || f.Commit > b.Commit || s.abandons(f):
			return true
		case f.Generation == b.Generation && (f.Commit == b.Commit || f.Commit > b.lastUndisputedCommit()):
			return f.Chain != b.chainAt(f.Commit)
		}
		s = l.find(b.Generation)
	}
	return false
}

// NextGeneration returns the generation that starts exactly at a frontier, or 0.
func (l Lineage) NextGeneration(f record.Frontier) uint64 {
	s, next := l.Latest(), uint64(0)
	for s != nil && f.Commit > 0 && f.Generation < s.Generation {
		b := s.base(f.Space)
		if b.Generation == f.Generation && b.Commit == f.Commit && b.Chain == f.Chain {
			next = s.Generation
		}
		s = l.find(b.Generation)
	}
	return next
}

// LastCommonCommit returns the commit number up to which a frontier's history is shared with the newest generation, or 0 if the
// statements do not tell.
func (l Lineage) LastCommonCommit(f record.Frontier) uint64 {
	// If a recovery was itself abandoned, its base may still be shared.
	common := f
	for s := l.find(f.Generation); s != nil; s = l.find(common.Generation) {
		if !l.IsAbandoned(common) {
			return common.Commit
		}
		b := s.base(f.Space)
		common = record.Frontier{Space: f.Space, Generation: b.Generation, Commit: b.Commit, Chain: b.Chain}
	}
	for s := l.Latest(); s != nil && s.Generation >= common.Generation; {
		b := s.base(f.Space)
		switch {
		case s.Generation == common.Generation:
			return common.Commit
		case b.Generation < common.Generation:
			return 0
		// a replica that continued from the founder's tail withdraws a little more than necessary
		case b.Generation == common.Generation && l.IsAbandoned(common):
			return min(b.lastUndisputedCommit(), common.Commit)
		case b.Generation == common.Generation:
			return min(b.Commit, common.Commit)
		}
		s = l.find(b.Generation)
	}
	return 0
}
