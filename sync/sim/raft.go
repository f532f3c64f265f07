package sim

import (
	"maps"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/node"
)

// plannedState is a space's committed state with a leader's proposed but unapplied entries on top.
type plannedState struct {
	store     *store.Store
	space     record.Space
	frontier  record.Frontier
	states    map[record.ID]*record.State
	sequences map[record.Incarnation]uint64
}

// Committed returns a record's state after the proposed entries.
func (p *plannedState) Committed(id record.ID) (*record.State, error) {
	if s, touched := p.states[id]; touched {
		return s, nil
	}
	return p.store.Committed(id)
}

// sequence returns an incarnation's committed sequence after the proposed entries.
func (p *plannedState) sequence(incarnation record.Incarnation) uint64 {
	if last, known := p.sequences[incarnation]; known {
		return last
	}
	return p.store.CommittedSequence(p.space, incarnation)
}

// leadOnRandomNode lets a random node propose the follow-up edits of site moves and decide its pending edits. Usually it first catches up
// with the log, as a real leader's barrier ensures.
func (w *world) leadOnRandomNode() error {
	n := pick(w, w.nodes())
	if w.chance(80) {
		if err := w.catchUp(n); err != nil {
			return err
		}
	}
	if _, err := w.proposeMoveFollowUps(n); err != nil {
		return err
	}
	return w.proposeEntries(n)
}

// newPlannedState returns a node's committed state of a space, with no proposed entries yet.
func newPlannedState(n *device, space record.Space) *plannedState {
	a := &plannedState{
		store:     n.store,
		space:     space,
		frontier:  n.store.Frontier(space),
		states:    map[record.ID]*record.State{},
		sequences: map[record.Incarnation]uint64{},
	}
	a.frontier.Space = space
	return a
}

// maxRivalEntries limits how many entries each rival leader plans on top of its own.
const maxRivalEntries = 5

// leadOnAllNodes simulates rival leaders: every node saves edits of its own and proposes entries of one edit each. This tests that an
// entry which builds on a rejected one is rejected too, even if a rival's entry has made its commit number fit.
func (w *world) leadOnAllNodes() error {
	for _, n := range w.nodes() {
		if err := w.catchUp(n); err != nil {
			return err
		}
		for range 3 {
			if err := w.editOn(n); err != nil {
				return err
			}
		}
	}
	for _, n := range w.nodes() {
		for _, space := range n.spaces {
			a := newPlannedState(n, space)
			for range 1 + w.rand.IntN(maxRivalEntries) {
				if more, err := w.proposeEntry(n, a, 1); err != nil || !more {
					if err != nil {
						return err
					}
					break
				}
			}
		}
	}
	return nil
}

// proposeEntries lets a node deliver its committed envelopes and then propose a few entries for each of its spaces, each on top of the
// previous ones. All of them may be rejected.
func (w *world) proposeEntries(n *device) error {
	if err := w.deliverEnvelopes(n); err != nil {
		return err
	}
	for _, space := range w.spacesOf(n) {
		a := newPlannedState(n, space)
		for range 1 + w.rand.IntN(3) {
			more, err := w.proposeEntry(n, a, 1+w.rand.IntN(20))
			if err != nil {
				return err
			}
			if !more {
				break
			}
		}
	}
	return nil
}

// proposeEntry appends the leader's next entry, of at most maxEdits edits, to the log, and advances the planned state a past it. It
// returns false if there is nothing to decide, or while the run simulates a cluster without a leader.
func (w *world) proposeEntry(n *device, a *plannedState, maxEdits int) (bool, error) {
	if w.admission.leaderless {
		return false, nil
	}
	evaluator := admissionDecider{decider{n.kinds(), n.upgraded, w.mover, n.store}, w}
	planner := node.Planner{Decider: evaluator}
	plan, err := planner.Plan(w.ctx, node.PlanInput{
		Frontier: a.frontier, Generation: n.activeIn.generation, Now: clock.At(w.now.Add(n.skew)), Committed: a, Sequence: a.sequence,
		Pending: func(after store.PendingCursor, maxEdits int) []*record.Edit {
			return n.store.PendingAfter(a.space, after, maxEdits)
		},
		Refused: func(id record.ID) bool {
			refused, err := n.store.CreationRejected(a.space, id)
			return err == nil && refused
		},
		EditsMax: maxEdits,
	})
	if err != nil || plan.Empty() {
		return false, err
	}
	if plan.Failed != nil {
		return false, plan.Failed
	}
	if err := w.checkAdmissionPlan(a, plan); err != nil {
		return false, err
	}
	w.tracef("%s proposes %s %d..%d", n.name, a.space, a.frontier.Commit+1, plan.Frontier.Commit)
	w.recordPlannedAt(n, &plan.Entry)
	n.activeIn.log = append(n.activeIn.log, plan.Entry)
	a.frontier = plan.Frontier
	maps.Copy(a.states, plan.States)
	maps.Copy(a.sequences, plan.Sequences)
	return true, nil
}

// applySome applies up to four entries on a random node.
func (w *world) applySome() error {
	n := pick(w, w.nodes())
	for range 1 + w.rand.IntN(4) {
		if more, err := w.applyNext(n); !more || err != nil {
			return err
		}
	}
	return nil
}

// catchUp applies all remaining entries of the log on a node.
func (w *world) catchUp(n *device) error {
	for {
		if more, err := w.applyNext(n); !more || err != nil {
			return err
		}
	}
}

// applyNext applies the log's next entry on a node. It returns false if there is none or the disk is full.
func (w *world) applyNext(n *device) (bool, error) {
	at := n.store.RaftPosition().Index
	entry, found, err := n.activeIn.entryAfter(at)
	if err != nil || !found {
		return false, err
	}
	position := store.RaftPosition{Index: at + 1, Term: 1}
	applied, err := n.store.Apply(w.ctx, entry, position)
	if w.isExpectedDiskFull(n, err) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	w.tracef("%s applies entry %d of %s at %d: %v", n.name, at+1, entry.Space, entry.EvaluatedAt, applied)
	if !applied {
		if err := n.store.NotePosition(w.ctx, position); err != nil {
			if w.isExpectedDiskFull(n, err) {
				return false, nil
			}
			return false, err
		}
	}
	return true, w.settleAndCheck(n)
}
