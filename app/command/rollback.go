package command

import (
	"context"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"holdfast/app/device/prefs"
	"holdfast/app/device/upgrade"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/update/selfupdate"
)

var nodeAfterRollback = i18n.T(
	"command.nodeAfterRollback",
	"A node that is rolled back loses track of the edits that it committed. Before you next start it with the older version, do the following:\n  if there are other nodes: remove this node from the cluster and run “holdfast rejoin”\n  if all other devices are desktops: run “holdfast recover” with the recovery key\n  if this is the only device: no action is needed",
)

// rollbackCommand builds "holdfast rollback", which restores the copy from before the last upgrade and sets the current data aside with
// sync paused. It requires --node on a node, and --lose-changes if edits are pending.
func (e *environment) rollbackCommand() *cobra.Command {
	var node, lose bool
	c := &cobra.Command{
		Use: "rollback", Short: e.text(i18n.T("command.rollbackShort", "Roll the data back to its state before the last upgrade")),
		Args: noArgs,
		Long: e.text(i18n.T(
			"command.rollbackLong",
			"Roll the data back to its state before the last upgrade. The current data is moved aside, not deleted.\n\nThis is only needed if the older version cannot open the data. Otherwise, install the older version, which keeps all work.",
		)),
		RunE: func(c *cobra.Command, _ []string) (err error) {
			if err := e.settleConversion(); err != nil {
				return err
			}
			kept, is := upgrade.FindCopy(e.data)
			_, raftErr := os.Stat(filepath.Join(e.data, "raft"))
			if is && raftErr == nil && !node {
				return fault.New(
					fault.Conflict, "command.rollback",
					i18n.T(
						"command.rollbackOnNode", "This device is a node or created its site. {{.instructions}}\nTo continue, add --node.",
						"instructions", nodeAfterRollback,
					),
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
			return e.print(done, func(w printer) {
				w.println(i18n.T(
					"command.rolledBack", "The data was rolled back to Holdfast {{.version}}, as of {{.at}}. Install that version now.",
					"version", kept.Release, "at", kept.Made.Format("2006-01-02, 15:04"),
				))
				if selfupdate.Running().CanRevert() {
					w.println(i18n.T("update.revertHint", "To restore the previous program, run “holdfast update revert”."))
				}
				w.println(i18n.T(
					"command.rolledBackWork",
					"Later work syncs back from devices that were not rolled back. If there are none, new tickets reuse numbers that were already assigned.",
				))
				w.println(i18n.T(
					"command.rolledBackAside",
					"The replaced data is in {{.folder}}, with sync paused. To retrieve it, run “holdfast export” with that folder as --data.",
					"folder", done.Aside,
				))
				if raftErr == nil {
					w.println(nodeAfterRollback)
				}
			})
		},
	}
	e.boolFlag(c, &node, "node", i18n.T("command.rollbackNodeFlag", "roll back even if this device is a node"))
	e.boolFlag(c, &lose, "lose-changes", i18n.T("command.rollbackLoseFlag", "roll back even if some edits are not synced yet"))
	return c
}

// checkNoPendingEdits fails if this device has tentative edits, which may exist nowhere else. It does not check whether other devices have
// its committed edits. It passes if the data cannot be opened, because that is what a rollback is for.
func (e *environment) checkNoPendingEdits(ctx context.Context) error {
	status, err := e.fetchStatus(ctx)
	if err != nil || status.Waiting == 0 {
		return ctx.Err()
	}
	return fault.New(
		fault.Conflict, "command.rollback",
		i18n.T(
			"command.rollbackUnsynced",
			"{{.warning}} Nothing was rolled back. Start Holdfast and let it sync first. To continue anyway, add --lose-changes.",
			"warning", pendingEditsWarning(status.Waiting),
		),
	)
}

// pauseSync saves the setting that pauses sync in a data folder. A folder that a rollback has set aside must not sync when it is opened,
// because it has the same device identity as the restored one and may be damaged.
func pauseSync(folder string) error {
	settings, err := prefs.Open(filepath.Join(folder, "settings.json"))
	if err != nil {
		return err
	}
	return settings.Update(func(s *prefs.Settings) { s.SyncPaused = true })
}
