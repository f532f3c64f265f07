package sim

import (
	"slices"

	"holdfast/backend/engine/record"
)

// isolatedEdits is how many edits are written on each side while a leader is cut off from its Raft cluster.
const isolatedEdits = 6

// recoverOnIsolatedLeader lets an isolated leader write entries that the other nodes never see, while they commit different ones in
// their place. It then recovers the Raft cluster on that leader, including the entries in its log.
func (w *world) recoverOnIsolatedLeader() error {
	if len(w.nodes()) == 0 {
		return nil
	}
	f := pick(w, w.nodes())
	if may, err := w.canRecoverOn(f); err != nil || !may {
		return err
	}
	w.network().disconnect(f)
	for _, space := range f.spaces {
		if err := w.archiveCommits(f, space); err != nil {
			return err
		}
		front := f.store.Frontier(space)
		front.Space = space
		w.recovery.beforeIsolation[space] = front
	}
	together := f.activeIn
	f.activeIn = &raftCluster{generation: together.generation, first: f.store.RaftPosition().Index}
	if err := w.leadInIsolation(f); err != nil {
		return err
	}
	rest := slices.DeleteFunc(w.nodes(), func(n *device) bool { return n == f || n.activeIn != together || n.disk.limitedSpace > 0 })
	if len(rest) > 0 {
		if err := w.writeAndCommit(pick(w, rest)); err != nil {
			return err
		}
		w.tally["agreed otherwise"] += btoi(len(w.recovery.tail) > 0)
	}
	return w.recoverOn(f)
}

// writeAndCommit makes random edits on a node, proposes them and applies the resulting entries.
func (w *world) writeAndCommit(n *device) error {
	if err := w.raft().catchUp(n); err != nil {
		return err
	}
	for range isolatedEdits {
		if err := w.users().editOn(n); err != nil {
			return err
		}
	}
	if err := w.raft().proposeEntries(n); err != nil {
		return err
	}
	return w.raft().catchUp(n)
}

// leadInIsolation lets a node decide its pending edits and some new ones, and apply those entries as Recover does with the log of a
// lost Raft cluster.
func (w *world) leadInIsolation(f *device) error {
	for range 1 + w.rand.IntN(isolatedEdits) {
		if err := w.users().editOn(f); err != nil {
			return err
		}
	}
	if err := w.raft().proposeEntries(f); err != nil {
		return err
	}
	for i := range f.activeIn.log {
		entry := &f.activeIn.log[i]
		chain := entry.Before
		for _, outcome := range entry.Outcomes {
			chain = record.ChainHash(chain, outcome)
			w.recovery.tail[chain] = true
		}
	}
	w.tracef("%s has %d entries that nobody else has", f.name, len(f.activeIn.log))
	return w.raft().catchUp(f)
}

// isolatedTail returns the chain hash at each commit of a space that only the founder has.
func (w *world) isolatedTail(f *device, space record.Space) ([]record.Hash, error) {
	at := w.recovery.beforeIsolation[space]
	if at.Space == "" {
		return nil, nil
	}
	commits, err := f.store.Commits(space, at.Commit+1, 1<<20)
	var tail []record.Hash
	for i := range commits {
		at.Chain = record.ChainHash(at.Chain, commits[i].Outcome)
		tail = append(tail, at.Chain)
	}
	w.tally["commits of the founder alone"] += len(tail)
	return tail, err
}
