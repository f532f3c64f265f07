package sim

import (
	"context"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// mover is the service desk whose tickets are moved from site to site. Replication knows none, so the tests hand in the real one. What it draws at random it
// draws for itself.
type mover interface {
	kinds() record.Catalogue
	// concerns reports whether an edit is one of a ticket, or of what follows from moving one.
	concerns(*record.Edit) bool
	ready(of *store.Store, committed record.Reader, e *record.Edit) bool
	decide(
		ctx context.Context,
		of *store.Store,
		committed record.Reader,
		e *record.Edit,
		received clock.Stamp,
	) (*record.Outcome, map[record.ID]*record.State, error)
	// work lets people do something to tickets, perhaps.
	work(*world) error
	// tend lets a node propose what it owes to tickets that were moved, as whoever leads does, and reports whether that was anything.
	tend(*world, *device) (bool, error)
	// saved hears of each edit of a ticket that was saved.
	saved(*written)
	// check gives what does not hold of the tickets after healing.
	check(w *world, n *device, outcomes map[record.EditID]*record.Outcome, told []string) error
}

// Sites beside the one where all of the desktops but one are.
const (
	branch2 record.Space = "site/BER"
	branch3 record.Space = "site/OSL"
)

// moves lasts from the first step to the last.
const moves = "moves"

// move gives the run two more sites and people who move tickets between all three.
func (w *world) move() error {
	w.moving = w.mover != nil
	if !w.moving {
		return nil
	}
	for i, d := range w.devices {
		switch {
		case d.node || i == 0:
			d.spaces = w.all()
		case len(d.spaces) == 1:
			d.spaces = append(slices.Clone(d.spaces), branch2)
		default:
			d.spaces = append(slices.Clone(d.spaces), branch3)
		}
	}
	return nil
}

// all gives the spaces of a device that reads everything.
func (w *world) all() []record.Space {
	if w.moving {
		return append(slices.Clone(everything), branch2, branch3)
	}
	return everything
}

// tend lets a node that leads do what follows from moves.
func (w *world) tend(n *device) (wrote bool, err error) {
	if !w.moving {
		return false, nil
	}
	return w.mover.tend(w, n)
}
