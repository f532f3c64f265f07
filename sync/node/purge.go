package node

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/hashicorp/raft"
)

// Purge drops from this node's disk what its log still holds of entries that the store has taken over, because something that they say was removed for good. A
// member that lacks them takes over the whole state instead. The group goes on meanwhile.
func (n *Node) Purge(ctx context.Context) error {
	const op = "node.Purge"
	usual := n.raft.ReloadableConfig()
	short := usual
	short.TrailingLogs = 0
	if err := n.raft.ReloadConfig(short); err != nil {
		return n.explain(err, op)
	}
	err := n.snapshotWhole(ctx, op)
	if reloadErr := n.raft.ReloadConfig(usual); err == nil {
		err = reloadErr
	}
	if err != nil {
		return err
	}
	return errors.Join(n.log.Rewrite(), n.removeReplacedLogs())
}

// removeReplacedLogs deletes the logs that were set aside: they may hold what was erased.
func (n *Node) removeReplacedLogs() error {
	entries, err := os.ReadDir(n.cfg.Dir)
	for _, entry := range entries {
		if strings.HasPrefix(entry.Name(), logName+asideSuffix) {
			err = errors.Join(err, os.Remove(filepath.Join(n.cfg.Dir, entry.Name())))
		}
	}
	return folderFault(err, n.cfg.Dir)
}

// snapshotWhole has raft take a snapshot, so that its log can be cut. Just after a start it has taken up nothing of the log yet and says that there is nothing
// to take.
func (n *Node) snapshotWhole(ctx context.Context, op string) error {
	for {
		err := n.await(ctx, n.raft.Snapshot(), op)
		if !errors.Is(err, raft.ErrNothingNewToSnapshot) {
			return err
		}
		if last, err := n.log.LastIndex(); err != nil || last == 0 {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(retryPurge):
		}
	}
}

const retryPurge = 100 * time.Millisecond
