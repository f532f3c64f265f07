package command

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"holdfast/app/upgrade"
	"holdfast/backend/core/fault"
)

const nodeAfterRollback = "A node that is put back has forgotten what it agreed to. Unless it is the only device, do this before it starts again: " +
	"take it out of the group and run holdfast rejoin. Where it is the only node, run holdfast recover with the recovery key. Both with the older version."

func (e *environment) rollbackCommand() *cobra.Command {
	var node bool
	c := &cobra.Command{
		Use: "rollback", Short: "Put the data back to how it was before the last upgrade", Args: noArgs,
		Long: "Put the data back to how it was before the last upgrade. What it replaces is set aside, not deleted.\n\n" +
			"Only needed where the older version refuses the data: otherwise install that one, and all work stays.",
		RunE: func(c *cobra.Command, _ []string) (err error) {
			kept, is := upgrade.Kept(e.data)
			_, noLog := os.Stat(filepath.Join(e.data, "raft"))
			if is && noLog == nil && !node {
				return fault.New(fault.Conflict, "command.rollback", "This device is a node, or began its site. "+nodeAfterRollback+" To go on, add --node.")
			}
			done := struct {
				upgrade.Copy
				Aside string `json:"aside"`
			}{Copy: kept}
			if done.Aside, err = upgrade.RollBack(c.Context(), e.data, time.Now()); err != nil {
				return err
			}
			return e.print(done, func(w io.Writer) {
				fmt.Fprintf(w, "The data is as Holdfast %s left it on %s. Install that version now.\n", kept.Release, kept.Made.Format("2006-01-02, 15:04"))
				fmt.Fprintf(w, "Work done since comes back only from devices that are not put back; without one, its numbers are given anew.\n")
				fmt.Fprintf(w, "All that was here until now lies in %s. holdfast export with that as --data gets it out.\n", done.Aside)
				if noLog == nil {
					fmt.Fprintln(w, nodeAfterRollback)
				}
			})
		},
	}
	c.Flags().BoolVar(&node, "node", false, "also where this device is a node")
	return c
}
