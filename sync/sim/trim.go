package sim

import (
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/session"
)

// trimLog trims a random device's commit log in one space, as its maintenance does. The commits are archived for the checks first.
func (w *world) trimLog() error {
	d := pick(w, w.devices)
	space := pick(w, d.spaces)
	if err := w.archiveCommits(d, space); err != nil {
		return err
	}
	before := w.rand.Uint64N(d.store.Frontier(space).Commit + 2)
	if s := w.recovery.lineage.Latest(); s != nil {
		before = min(
			before,
			w.recovery.lineage.LastCommonCommit(record.Frontier{
				Space: space, Generation: d.store.Frontier(space).Generation, Commit: 1 << 40,
			})+1,
		)
	}
	w.tracef("%s forgets the commits of %s before %d", d.name, space, before)
	if err := d.store.TrimLog(w.ctx, space, before); !w.isExpectedDiskFull(d, err) {
		return err
	}
	return nil
}

// archiveCommits adds a device's commits of a space to those that the checks will read.
func (w *world) archiveCommits(d *device, space record.Space) error {
	key := branch{space, d.store.Frontier(space).Generation}
	if w.recovery.tail[d.store.Frontier(space).Chain] {
		key.generation = w.currentCluster().generation
	}
	for {
		next := uint64(len(w.archived[key])) + 1
		commits, err := d.store.Commits(space, next, 1<<20)
		if fault.Is(err, store.Trimmed) {
			return nil // They were archived before they were trimmed.
		}
		if err != nil || len(commits) == 0 {
			return err
		}
		for i := range commits {
			w.decided[commits[i].Sealed.Hash()] = true
		}
		w.archived[key] = append(w.archived[key], commits...)
	}
}

// detectReplacement is called before device d handles the sync message m, and returns a function to call afterwards. That function
// reports whether m completed a snapshot that replaced commits which d already had.
func (w *world) detectReplacement(d *device, m session.Message) func() bool {
	snapshot, isSnapshot := m.(*session.Snapshot)
	if !isSnapshot || !snapshot.Chunk.Done {
		return func() bool { return false }
	}
	before := d.store.Frontier(snapshot.Space).Commit
	return func() bool { return before > 0 && d.store.Frontier(snapshot.Space).Commit > before }
}
