package sim

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
)

// logDamageTables is how many tables a node's database gets before one is damaged, so that the others remain readable.
const logDamageTables = 3

// damageCommitLog damages the part of a node's database table that holds the commit log, with later commits in another table. The
// salvaged log must end on an entry boundary, because no later Raft entry would apply in the middle of one.
func (w *world) damageCommitLog() error {
	eligible := slices.DeleteFunc(w.nodes(), func(n *device) bool { return !w.mayLoseData(n) || n.disk.limitedSpace > 0 })
	if len(eligible) == 0 {
		return nil
	}
	n := pick(w, eligible)
	for range logDamageTables {
		if err := w.writeAndCommit(n, 12); err != nil {
			return err
		}
		w.disconnect(n)
		if err := n.store.Close(); err != nil {
			return err
		}
		if err := w.openUndamaged(n); err != nil {
			return err
		}
	}
	return w.withDataLoss(n, func() error {
		if err := n.store.Close(); err != nil {
			return err
		}
		what, err := corruptOldestTable(n)
		if err != nil {
			return err
		}
		w.tracef("the log of %s is damaged: %s", n.name, what)
		if err := w.openStore(n); err != nil {
			return err
		}
		if n.store.Health().Rebuilt == "" {
			return fmt.Errorf("%s does not say that its database is damaged", n.name)
		}
		w.tally["gouged"]++
		for _, space := range n.spaces {
			w.tally["gouged log taken up in part"] += btoi(n.store.Frontier(space).Commit > 0)
		}
		return nil
	})
}

// corruptOldestTable flips bytes near the start of the database's oldest table, where the commit log's rows are. It returns a description
// of the damage.
func corruptOldestTable(d *device) (string, error) {
	files, err := databaseFiles(d.dir)
	if err != nil {
		return "", err
	}
	for _, path := range files {
		if !strings.HasSuffix(path, ".sst") {
			continue
		}
		end, err := dataEnd(path)
		if err != nil {
			return "", err
		}
		at := d.disk.random.Int64N(1 + end*2/5)
		return fmt.Sprintf("%s is wrong at %d of %d", filepath.Base(path), at, end), flipBytes(path, at)
	}
	return "", fmt.Errorf("%s has no table", d.name)
}
