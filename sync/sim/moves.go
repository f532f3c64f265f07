package sim

import (
	"context"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// ticketMover is the service desk whose tickets are moved between sites. Replication does not know the desk, so the tests supply the
// real one. It has its own source of randomness.
type ticketMover interface {
	kinds() record.Catalogue
	// concerns reports whether an edit modifies a ticket or follows from moving one.
	concerns(*record.Edit) bool
	ready(of *store.Store, committed record.Reader, e *record.Edit) bool
	decide(
		ctx context.Context,
		of *store.Store,
		committed record.Reader,
		e *record.Edit,
		received clock.Stamp,
	) (*record.Outcome, map[record.ID]*record.State, error)
	// maybeEditTicket lets a user work on a ticket in some of the steps.
	maybeEditTicket(*world) error
	// proposeFollowUps lets a node propose the edits that moved tickets still need, as a leader does, and reports whether there were
	// any.
	proposeFollowUps(*world, *device) (bool, error)
	// onSaved is called for each saved edit of a ticket.
	onSaved(*savedEdit)
	// check returns the violations of the ticket invariants after healing.
	check(w *world, n *device, outcomes map[record.EditID]*record.Outcome, revocations []string) error
}

// The additional sites of a run with ticket moves.
const (
	secondSite record.Space = "site/BER"
	thirdSite  record.Space = "site/OSL"
)

// movesEvent names a rare event that lasts for the whole run.
const movesEvent = "moves"

// enableTicketMoves adds two sites, and users who move tickets between all three. It does nothing without a ticket mover.
func (w *world) enableTicketMoves() error {
	w.moving = w.mover != nil
	if !w.moving {
		return nil
	}
	for i, d := range w.devices {
		switch {
		case d.node || i == 0:
			d.spaces = w.allSpaces()
		case len(d.spaces) == 1:
			d.spaces = append(slices.Clone(d.spaces), secondSite)
		default:
			d.spaces = append(slices.Clone(d.spaces), thirdSite)
		}
	}
	return nil
}

// allSpaces returns the spaces of a device that reads everything.
func (w *world) allSpaces() []record.Space {
	if w.moving {
		return append(slices.Clone(defaultSpaces), secondSite, thirdSite)
	}
	return defaultSpaces
}

// proposeMoveFollowUps lets the leading node n save the edits that follow from ticket moves, and reports whether it saved any.
func (w *world) proposeMoveFollowUps(n *device) (wrote bool, err error) {
	if !w.moving {
		return false, nil
	}
	return w.mover.proposeFollowUps(w, n)
}
