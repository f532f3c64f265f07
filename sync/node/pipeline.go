package node

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// pipeline holds the leader's proposals in flight for one space. Each is planned on the predicted result of those before it. If one is
// not applied, the store rejects the later ones, and all are planned again on the committed state.
type pipeline struct {
	node       *Node
	space      record.Space
	generation uint64
	proposals  []*proposal // oldest first
	broken     bool        // a proposal was not applied, so nothing more is planned on the others
	// isolating counts the edits still to be proposed one per entry, to find the one that made an entry invalid.
	isolating    int
	poisoned     map[record.EditID]string
	blocked      map[record.Incarnation]bool
	dependencies dependencyTimer
}

// proposal is an entry that has been submitted to Raft.
type proposal struct {
	pipeline *pipeline
	plan     *Plan
	started  time.Time
	done     bool
	result   applyResult
	unknown  error // set if the entry's fate is unknown
}

// canPropose reports whether another entry may be planned now. With none in flight, any tentative edit or a due generation change is
// enough; otherwise the pipeline must be healthy and not full, with pipelineThreshold more edits waiting. A stopped leader proposes
// only generation changes.
func (w *pipeline) canPropose() bool {
	st := w.node.cfg.Store
	if w.node.isStopped() {
		return len(w.proposals) == 0 && w.needsNewGeneration()
	}
	if len(w.proposals) == 0 {
		return st.PendingIn(w.space) > 0 || w.needsNewGeneration()
	}
	if w.broken || w.isolating > 0 || len(w.proposals) >= depthMax {
		return false
	}
	editsInFlight := 0
	for _, proposed := range w.proposals {
		editsInFlight += len(proposed.plan.Entry.Outcomes)
	}
	return st.PendingIn(w.space)-editsInFlight >= pipelineThreshold
}

// needsNewGeneration reports whether the space is still in an earlier generation than the Raft cluster.
func (w *pipeline) needsNewGeneration() bool {
	frontier := w.node.cfg.Store.Frontier(w.space)
	return frontier.Commit > 0 && frontier.Generation < w.generation
}

// planInput returns the planner's input for the state after the proposals in flight.
func (w *pipeline) planInput(now clock.Stamp) PlanInput {
	st := w.node.cfg.Store
	s := PlanInput{
		Frontier: w.frontier(), Generation: w.generation, Now: now, Committed: w, Sequence: w.sequence, EditsMax: limit.EntryEdits,
		PoisonReason: func(id record.EditID) string { return w.poisoned[id] },
		Refused:      func(id record.ID) bool { return w.isCreationRefused(id) },
		Pending: func(after store.PendingCursor, pageSize int) []*record.Edit {
			return st.PendingAfter(w.space, after, pageSize)
		},
		Touching: st.PendingOf,
		Awaits:   func(next record.EditID) bool { return w.dependencies.shouldWait(next, time.Now()) },
	}
	if w.isolating > 0 {
		s.EditsMax = 1
	}
	if len(w.proposals) == 0 {
		s.Redactable = func(ctx context.Context, r *record.Redaction) error { return st.PlanRedaction(ctx, w.space, r) }
	}
	return s
}

// plan plans the next entry, leaving out blocked incarnations.
func (w *pipeline) plan(ctx context.Context, now clock.Stamp) (*Plan, error) {
	s, planner := w.planInput(now), w.node.planner
	if len(w.blocked) > 0 {
		s.Touching = nil // deciding that a blocked edit is given up could not be committed either
		ready := planner.readyFunc()
		planner.Ready = func(committed record.Reader, e *record.Edit) bool {
			return !w.blocked[e.ID.Incarnation] && ready(committed, e)
		}
	}
	return planner.Plan(ctx, s)
}

// frontier returns the space's frontier after the proposals in flight.
func (w *pipeline) frontier() record.Frontier {
	if len(w.proposals) > 0 {
		return w.proposals[len(w.proposals)-1].plan.Frontier
	}
	frontier := w.node.cfg.Store.Frontier(w.space)
	frontier.Space = w.space
	return frontier
}

// sequence returns an incarnation's committed sequence after the proposals in flight.
func (w *pipeline) sequence(incarnation record.Incarnation) uint64 {
	for _, proposed := range slices.Backward(w.proposals) {
		if sequence, found := proposed.plan.Sequences[incarnation]; found {
			return sequence
		}
	}
	return w.node.cfg.Store.CommittedSequence(w.space, incarnation)
}

// Committed implements record.Reader for the state after the proposals in flight. Other spaces are read as currently committed.
func (w *pipeline) Committed(id record.ID) (*record.State, error) {
	for _, proposed := range slices.Backward(w.proposals) {
		if state, found := proposed.plan.States[id]; found {
			return state, nil
		}
	}
	return w.node.cfg.Store.Committed(id)
}

// isCreationRefused reports whether the creation of a record was refused. A read error counts as not refused, so dependent edits keep
// waiting.
func (w *pipeline) isCreationRefused(id record.ID) bool {
	refused, err := w.node.cfg.Store.CreationRejected(w.space, id)
	return err == nil && refused
}

// complete records a proposal's result and removes finished proposals in order. Until then a later proposal's states hide an earlier
// one's.
func (w *pipeline) complete(proposed *proposal) {
	if !slices.Contains(w.proposals, proposed) {
		return // it timed out earlier
	}
	if !proposed.result.applied {
		w.broken = true
	}
	if proposed.result.err != nil {
		w.isolateInvalidEdit(proposed)
	} else if proposed.result.applied && w.isolating > 0 {
		w.isolating -= len(proposed.plan.Entry.Outcomes)
	}
	for len(w.proposals) > 0 && w.proposals[0].done {
		w.proposals = w.proposals[1:]
	}
	if len(w.proposals) == 0 {
		w.broken = false
	}
}

// isolateInvalidEdit narrows down the edit that made an entry invalid. It first switches to one edit per entry, then marks the edit as
// poison, and finally blocks its incarnation.
func (w *pipeline) isolateInvalidEdit(proposed *proposal) {
	log := w.node.cfg.Log
	edits := proposed.plan.Entry.Edits
	if len(edits) != 1 {
		w.isolating = max(len(edits), 1)
		log.Warn(
			"An entry was refused; its changes are tried one by one.",
			"space", w.space, "changes", len(edits), "error", proposed.result.err,
		)
		return
	}
	for incarnation, sequence := range proposed.plan.Sequences {
		id := record.EditID{Incarnation: incarnation, Sequence: sequence}
		if _, alreadyPoison := w.poisoned[id]; alreadyPoison {
			w.blocked = putInMap(w.blocked, incarnation, true)
			log.Error("The changes of a device cannot be committed.", "space", w.space, "edit", id.String(), "error", proposed.result.err)
			return
		}
		w.poisoned = putInMap(w.poisoned, id, "It cannot be committed: "+fault.SentenceOf(proposed.result.err))
		log.Error("A change cannot be committed and becomes poison.", "space", w.space, "edit", id.String(), "error", proposed.result.err)
	}
}

// putInMap sets a key in a map that may be nil, and returns the map.
func putInMap[K comparable, V any](in map[K]V, key K, value V) map[K]V {
	if in == nil {
		in = map[K]V{}
	}
	in[key] = value
	return in
}
