package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"

	"github.com/spf13/cobra"

	"holdfast/app/browser"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/store"
)

const removeDataOp = "command.removeData"

// removeDataCommand builds "holdfast remove-data", which lists this device's data and deletes it with --yes. If edits may exist nowhere
// else, it also requires --lose-changes.
func (e *environment) removeDataCommand() *cobra.Command {
	var yes, lose bool
	c := &cobra.Command{
		Use: "remove-data", Short: "Delete this device's data, before the program is removed", Args: noArgs,
		Long: "Delete this device's data, before the program is removed. Without --yes it only says what it would delete, and what no other device may have.\n\n" +
			"What others put into the data folder stays, and so do backups, bundles and emergency packs elsewhere. Other devices keep what they have.",
		RunE: func(c *cobra.Command, _ []string) error {
			planned, err := e.planRemoval(c.Context(), !c.Flags().Changed("data"))
			if err != nil {
				return err
			}
			if yes && planned.Unshared != "" && !lose {
				return fault.New(
					fault.Conflict, removeDataOp, planned.Unshared+" Nothing was deleted. To delete it all the same, add --lose-changes.",
				)
			}
			if yes {
				if err := planned.execute(c.Context()); err != nil {
					return err
				}
			}
			return e.print(planned, planned.print)
		},
	}
	c.Flags().BoolVar(&yes, "yes", false, "delete it, for good")
	c.Flags().BoolVar(&lose, "lose-changes", false, "with --yes: also where other devices may not have everything")
	return c
}

// removal is what remove-data deletes, or has deleted.
type removal struct {
	Folder   string   `json:"folder"`
	Paths    []string `json:"paths"`
	Stays    []string `json:"stays"`
	Unshared string   `json:"unshared,omitempty"`
	Deleted  bool     `json:"deleted"`
}

// planRemoval lists what would be deleted. All of a user's windows share the web view's folders, so those are only included for the
// default data folder.
func (e *environment) planRemoval(ctx context.Context, withWebView bool) (*removal, error) {
	folder, err := filepath.Abs(e.data)
	if err != nil || !isDataFolder(folder) {
		return nil, fault.New(fault.NotFound, removeDataOp,
			e.data+" is no data folder of Holdfast that you can read, so nothing was deleted. If the data is elsewhere, name that folder with --data.")
	}
	release, err := lockIdleFolder(ctx, folder)
	if err != nil {
		return nil, err
	}
	release()
	// Checking for unsynced data opens the folder, which may add files, so it comes before the listing.
	planned := &removal{Folder: folder, Unshared: e.unsyncedWarning(ctx)}
	if planned.Paths, planned.Stays, err = classifyEntries(folder); err != nil {
		return nil, fault.Wrap(
			err, fault.ReadOnly, removeDataOp, "The folder "+folder+" cannot be read, so nothing was deleted. Check its permissions.",
		)
	}
	if withWebView {
		planned.Paths = append(webViewFolders(), planned.Paths...)
	}
	return planned, ctx.Err()
}

// lockIdleFolder fails if Holdfast is running on a folder, and keeps it from starting there until release is called. A folder without a
// site has no store to lock.
func lockIdleFolder(ctx context.Context, folder string) (release func(), err error) {
	running := fault.New(
		fault.InUse, removeDataOp, "Holdfast runs on "+folder+", so nothing was deleted. Quit it, then give the command again.",
	)
	if _, answers := browser.DialControl(ctx, folder); answers {
		return nil, running
	}
	if _, err := os.Stat(filepath.Join(folder, "store")); errors.Is(err, fs.ErrNotExist) {
		return func() {}, nil
	}
	lock, err := store.Lock(filepath.Join(folder, "store"))
	if fault.Is(err, fault.InUse) {
		return nil, running
	}
	if err != nil {
		return nil, err
	}
	return func() { _ = lock.Close() }, nil
}

// execute deletes the planned paths and sets Deleted. It fails if Holdfast is running on the folder, and stops at the first path that
// cannot be deleted.
func (r *removal) execute(ctx context.Context) error {
	release, err := lockIdleFolder(ctx, r.Folder)
	if err != nil {
		return err
	}
	defer release()
	if runtime.GOOS == "windows" { // Windows cannot delete open files, including the lock
		release()
	}
	for _, path := range r.Paths {
		remove := os.RemoveAll
		if path == r.Folder {
			remove = os.Remove // files that were added since the listing must stay
		}
		if err := remove(path); err != nil {
			return fault.Wrap(
				err, fault.ReadOnly, removeDataOp,
				path+" cannot be deleted. Check its permissions and give the command again, or delete it yourself.",
			)
		}
	}
	r.Deleted = true
	return nil
}

// print lists what was or would be deleted and what stays. Before a deletion it adds the warnings and the flags that confirm it.
func (r *removal) print(w io.Writer) {
	if r.Deleted {
		printPaths(w, "Deleted:", r.Paths)
	} else {
		printPaths(w, "This would delete, for good:", r.Paths)
	}
	printPaths(w, "This stays, because Holdfast did not put it there:", r.Stays)
	if r.Deleted {
		return
	}
	flags := "--yes"
	if r.Unshared != "" {
		fmt.Fprintln(w, "Warning: "+r.Unshared)
		flags += " --lose-changes"
	}
	fmt.Fprintln(w, "Drafts, configuration that is not published and attached files that were not sent yet are on this device alone.")
	fmt.Fprintf(w, "Nothing was deleted. To delete, give the command again with %s.\n", flags)
}

// printPaths prints a heading and the indented paths, or nothing if there are none.
func printPaths(w io.Writer, heading string, paths []string) {
	if len(paths) == 0 {
		return
	}
	fmt.Fprintln(w, heading)
	for _, path := range paths {
		fmt.Fprintln(w, "    "+path)
	}
}
