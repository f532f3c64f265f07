package restricted_test

import (
	"fmt"
	"slices"
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/sync/restricted"
)

var hr, legal = record.RestrictedSpace("LYO", record.ID{1}), record.RestrictedSpace("LYO", record.ID{2})

// replica holds spaces, and knows which of them it may share with its peer.
type replica struct {
	held, shareable, waiting []record.Space
	commit                   uint64 // of the organisation
}

func (r *replica) Spaces() []record.Space { return slices.Clone(r.held) }

func (r *replica) Frontier(record.Space) record.Frontier { return record.Frontier{Commit: r.commit} }

func (r *replica) PendingIn(space record.Space) int { return slices.Index(r.waiting, space) + 1 }

func (r *replica) mayShare(space record.Space) bool { return slices.Contains(r.shareable, space) }

func (r *replica) setShareable(spaces ...record.Space) { r.shareable, r.commit = spaces, r.commit+1 }

func TestASessionEndsWhenItsSpacesWouldDiffer(t *testing.T) {
	for name, c := range map[string]struct {
		change     func(*replica)
		isOutdated bool
	}{
		"another commit":                    {func(r *replica) { r.commit++ }, false},
		"a space that the peer may not get": {func(r *replica) { r.held = append(r.held, legal) }, false},
		"the peer leaves the team":          {func(r *replica) { r.setShareable() }, true},
		"the peer's offer becomes allowed":  {func(r *replica) { r.setShareable(hr, legal) }, true},
	} {
		r := &replica{held: []record.Space{record.Organisation, hr}, shareable: []record.Space{hr, "team/malformed", "site/BER"}}
		selection := restricted.Select(r, r.mayShare)
		if spaces := selection.Accept([]record.Space{legal, "team/malformed", "site/BER"}); !slices.Equal(spaces, []record.Space{hr}) {
			t.Fatalf("the session carries %v", spaces)
		}
		if c.change(r); selection.IsOutdated() != c.isOutdated {
			t.Errorf("%s: outdated is %t", name, !c.isOutdated)
		}
	}
}

func TestAFileIsWithheldOnlyIfNoSharedSpaceRefersToIt(t *testing.T) {
	r := &replica{shareable: []record.Space{hr}}
	selection := restricted.Select(r, r.mayShare)
	if !selection.Withholds([]record.Space{legal}) {
		t.Error("another team's file is served")
	}
	for _, referring := range [][]record.Space{nil, {hr, legal}, {record.SiteSpace("LYO"), legal}} {
		if selection.Withholds(referring) {
			t.Errorf("a file of %v is withheld", referring)
		}
	}
}

func TestAFullOfferMakesRoomForTentativeEdits(t *testing.T) {
	r := &replica{}
	for i := range 2 * restricted.OfferMax {
		r.held = append(r.held, record.RestrictedSpace(fmt.Sprint("S", 1000+i), record.ID{1}))
	}
	r.shareable = r.held
	selection := restricted.Select(r, r.mayShare)
	if selection.Accept(nil); len(selection.Offer()) != restricted.OfferMax || selection.IsOutdated() {
		t.Fatalf("%d spaces are offered, and outdated is %t", len(selection.Offer()), selection.IsOutdated())
	}
	r.waiting = r.held[len(r.held)-1:]
	if !selection.IsOutdated() || !slices.Contains(restricted.Select(r, r.mayShare).Offer(), r.waiting[0]) {
		t.Error("a space with a tentative edit is left out")
	}
}
