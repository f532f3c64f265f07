package command

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"holdfast/app/prefs"
	"holdfast/app/upgrade"
	"holdfast/backend/core/fault"
)

const nodeAfterRollback = "A node that is put back has forgotten what it agreed to. Before it starts again, do this with the older version:\n" +
	"  where there are other nodes: take it out of the group, and run holdfast rejoin\n" +
	"  where there are only desktops beside it: run holdfast recover with the recovery key\n" +
	"  where it is the only device: nothing"

// rollbackCommand builds "holdfast rollback", which restores the copy from before the last upgrade and sets the current data aside with
// sync paused. It requires --node on a node, and --lose-changes if edits are pending.
func (e *environment) rollbackCommand() *cobra.Command {
	var node, lose bool
	c := &cobra.Command{
		Use: "rollback", Short: "Put the data back to how it was before the last upgrade", Args: noArgs,
		Long: "Put the data back to how it was before the last upgrade. What it replaces is set aside, not deleted.\n\n" +
			"Only needed where the older version refuses the data: otherwise install that one, and all work stays.",
		RunE: func(c *cobra.Command, _ []string) (err error) {
			kept, is := upgrade.FindCopy(e.data)
			_, raftErr := os.Stat(filepath.Join(e.data, "raft"))
			if is && raftErr == nil && !node {
				return fault.New(
					fault.Conflict, "command.rollback",
					"This device is a node, or began its site. "+nodeAfterRollback+"\nTo go on, add --node.",
				)
			}
			if is && !lose {
				if err := e.checkNoPendingEdits(c.Context()); err != nil {
					return err
				}
			}
			done := struct {
				upgrade.Copy
				Aside string `json:"aside"`
			}{Copy: kept}
			if done.Aside, err = upgrade.RollBack(c.Context(), e.data, time.Now()); err != nil {
				return err
			}
			if err := pauseSync(done.Aside); err != nil {
				return err
			}
			return e.print(done, func(w io.Writer) {
				fmt.Fprintf(
					w, "The data is as Holdfast %s left it on %s. Install that version now.\n", kept.Release,
					kept.Made.Format("2006-01-02, 15:04"),
				)
				fmt.Fprintln(
					w,
					"Work done since comes back from devices that are not put back. If there is none, new tickets get numbers that were given before.",
				)
				fmt.Fprintf(
					w, "All that was here until now lies in %s, which works offline. holdfast export with that as --data gets it out.\n",
					done.Aside,
				)
				if raftErr == nil {
					fmt.Fprintln(w, nodeAfterRollback)
				}
			})
		},
	}
	c.Flags().BoolVar(&node, "node", false, "also where this device is a node")
	c.Flags().BoolVar(&lose, "lose-changes", false, "also where changes are not agreed yet")
	return c
}

// checkNoPendingEdits fails if edits may exist only on this device. It passes if the data cannot be opened, because that is what a
// rollback is for.
func (e *environment) checkNoPendingEdits(ctx context.Context) error {
	status, err := e.fetchStatus(ctx)
	if err != nil || status.Waiting == 0 {
		return ctx.Err()
	}
	return fault.New(fault.Conflict, "command.rollback", pendingEditsWarning(status.Waiting)+
		" Nothing was put back. Start Holdfast and let it share first. To go on without that, add --lose-changes.")
}

// pauseSync keeps a folder that was set aside from syncing when somebody opens it: it has the same device identity, and may be damaged.
func pauseSync(folder string) error {
	settings, err := prefs.Open(filepath.Join(folder, "settings.json"))
	if err != nil {
		return err
	}
	return settings.Update(func(s *prefs.Settings) { s.SyncPaused = true })
}
