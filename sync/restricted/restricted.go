// Package restricted decides which restricted spaces two devices exchange in a session.
//
// Membership is not in certificates, so each device decides from its own committed records. Before the session each side offers the
// restricted spaces that it holds and that both may hold. The session carries the offered spaces that both sides allow, and ends as
// soon as one of them would choose differently. A space that nobody holds yet therefore costs nothing.
package restricted

import (
	"slices"
	"sync"

	"holdfast/backend/engine/record"
)

// OfferMax bounds the spaces that one side offers, so that an offer fits into a peer card and two fit into a session.
const OfferMax = 256

// Store is the replica as the selection reads it. *store.Store implements it.
type Store interface {
	Spaces() []record.Space
	Frontier(space record.Space) record.Frontier
	PendingIn(space record.Space) int
}

// Selection is the choice of restricted spaces for one session. Accept must be called before the session starts; after that it is safe
// for concurrent use.
type Selection struct {
	store    Store
	mayShare func(record.Space) bool
	offered  []record.Space // by this side
	theirs   []record.Space
	spaces   []record.Space // sorted

	mu        sync.Mutex
	decidedAt decisionBasis
	revision  func() uint64 // nil unless DependOn was called
	decided   map[record.Space]bool
}

// decisionBasis identifies the records from which the answers of mayShare follow.
type decisionBasis struct {
	organisation record.Frontier
	revision     uint64
}

// DependOn makes the selection also discard its answers whenever revision changes. It must be called before the session starts.
func (s *Selection) DependOn(revision func() uint64) { s.revision = revision }

// Select begins the selection for a session. mayShare reports whether both devices may hold a restricted space. Its answers are kept
// until the organisation's committed records change.
func Select(store Store, mayShare func(record.Space) bool) *Selection {
	s := &Selection{store: store, mayShare: mayShare, decided: map[record.Space]bool{}}
	s.offered = s.currentOffer()
	return s
}

// Offer returns the spaces to offer to the peer.
func (s *Selection) Offer() []record.Space { return s.offered }

// Accept takes the peer's offer and returns the sorted restricted spaces of the session.
func (s *Selection) Accept(theirs []record.Space) []record.Space {
	s.theirs = theirs[:min(len(theirs), OfferMax)]
	s.spaces = s.allowed(slices.Concat(s.offered, s.theirs))
	slices.Sort(s.spaces)
	s.spaces = slices.Compact(s.spaces)
	return s.spaces
}

// IsOutdated reports whether the session must make way for a new one: it carries a space that is no longer allowed, or lacks one that
// either side holds and that is allowed now.
func (s *Selection) IsOutdated() bool {
	if len(s.allowed(slices.Clone(s.spaces))) < len(s.spaces) {
		return true
	}
	return slices.ContainsFunc(slices.Concat(s.currentOffer(), s.allowed(slices.Clone(s.theirs))), func(space record.Space) bool {
		_, isCarried := slices.BinarySearch(s.spaces, space)
		return !isCarried
	})
}

// Withholds reports whether a file must be kept from the peer, given the spaces that refer to it: there are some, and all of them are
// restricted spaces that may not be shared.
func (s *Selection) Withholds(referring []record.Space) bool {
	isOpen := func(space record.Space) bool { return !space.IsRestricted() }
	return len(referring) > 0 && !slices.ContainsFunc(referring, isOpen) && len(s.allowed(slices.Clone(referring))) == 0
}

// currentOffer returns the allowed spaces that the store holds. If there are too many, those with tentative edits come first, because
// nodes get the commits of the others through Raft.
func (s *Selection) currentOffer() []record.Space {
	held := s.allowed(s.store.Spaces())
	if len(held) <= OfferMax {
		return held
	}
	var waiting, settled []record.Space
	for _, space := range held {
		if s.store.PendingIn(space) > 0 {
			waiting = append(waiting, space)
		} else {
			settled = append(settled, space)
		}
	}
	return append(waiting, settled...)[:OfferMax]
}

// allowed reduces spaces, in place, to the well-formed restricted ones that both devices may hold.
func (s *Selection) allowed(spaces []record.Space) []record.Space {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := decisionBasis{organisation: s.store.Frontier(record.Organisation)}
	if s.revision != nil {
		now.revision = s.revision()
	}
	if now != s.decidedAt {
		s.decidedAt = now
		clear(s.decided)
	}
	return slices.DeleteFunc(spaces, func(space record.Space) bool {
		if !space.IsRestricted() {
			return true
		}
		isAllowed, isKnown := s.decided[space]
		if !isKnown {
			isAllowed = space == record.RestrictedSpace(space.Site(), space.Team()) && s.mayShare(space)
			s.decided[space] = isAllowed
		}
		return !isAllowed
	})
}
