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
	founder := pick(w, w.nodes())
	if allowed, err := w.canRecoverOn(founder); err != nil || !allowed {
		return err
	}
	w.disconnect(founder)
	for _, space := range founder.spaces {
		if err := w.archiveCommits(founder, space); err != nil {
			return err
		}
		frontier := founder.store.Frontier(space)
		frontier.Space = space
		w.recovery.beforeIsolation[space] = frontier
	}
	original := founder.activeIn
	founder.activeIn = &raftCluster{generation: original.generation, first: founder.store.RaftPosition().Index}
	if err := w.leadInIsolation(founder); err != nil {
		return err
	}
	others := slices.DeleteFunc(w.nodes(), func(n *device) bool {
		return n == founder || n.activeIn != original || n.disk.limitedSpace > 0
	})
	if len(others) > 0 {
		if err := w.writeAndCommit(pick(w, others), isolatedEdits); err != nil {
			return err
		}
		w.tally["agreed otherwise"] += btoi(len(w.recovery.tail) > 0)
	}
	return w.recoverOn(founder)
}

// writeAndCommit makes random edits on a node, proposes them and applies the resulting entries.
func (w *world) writeAndCommit(n *device, edits int) error {
	if err := w.catchUp(n); err != nil {
		return err
	}
	for range edits {
		if err := w.editOn(n); err != nil {
			return err
		}
	}
	if err := w.proposeEntries(n); err != nil {
		return err
	}
	return w.catchUp(n)
}

// leadInIsolation lets a node decide its pending edits and some new ones, and apply those entries as Recover does with the log of a
// lost Raft cluster.
func (w *world) leadInIsolation(founder *device) error {
	for range 1 + w.rand.IntN(isolatedEdits) {
		if err := w.editOn(founder); err != nil {
			return err
		}
	}
	if err := w.proposeEntries(founder); err != nil {
		return err
	}
	for i := range founder.activeIn.log {
		entry := &founder.activeIn.log[i]
		chain := entry.Before
		for _, outcome := range entry.Outcomes {
			chain = record.ChainHash(chain, outcome)
			w.recovery.tail[chain] = true
		}
	}
	w.tracef("%s has %d entries that nobody else has", founder.name, len(founder.activeIn.log))
	return w.catchUp(founder)
}

// isolatedTail returns the chain hash at each commit of a space that founder made while it was a leader cut off from the other nodes,
// and adds their number to the run's tally. founder is the node on which the cluster is being recovered. The result is nil if no such
// isolation was simulated.
func (w *world) isolatedTail(founder *device, space record.Space) ([]record.Hash, error) {
	at := w.recovery.beforeIsolation[space]
	if at.Space == "" {
		return nil, nil
	}
	commits, err := founder.store.Commits(space, at.Commit+1, 1<<20)
	var tail []record.Hash
	for i := range commits {
		at.Chain = record.ChainHash(at.Chain, commits[i].Outcome)
		tail = append(tail, at.Chain)
	}
	w.tally["commits of the founder alone"] += len(tail)
	return tail, err
}
