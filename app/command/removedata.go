package command

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"

	"github.com/spf13/cobra"

	"holdfast/app/desktop/browser"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/store"
)

const removeDataOp = "command.removeData"

// removeDataCommand builds "holdfast remove-data", which lists this device's data and deletes it with --yes. If edits may exist nowhere
// else, it also requires --lose-changes.
func (e *environment) removeDataCommand() *cobra.Command {
	var yes, lose bool
	c := &cobra.Command{
		Use: "remove-data", Short: e.text(i18n.T("command.removeDataShort", "Delete this device's data before uninstalling Holdfast")),
		Args: noArgs,
		Long: e.text(i18n.T(
			"command.removeDataLong",
			"Delete this device's data before uninstalling Holdfast. Without --yes, the command only lists what it would delete and warns about data that may exist nowhere else.\n\nOther files in the data folder are kept, as are backups, bundles and emergency packs stored elsewhere. Other devices keep their data.",
		)),
		RunE: func(c *cobra.Command, _ []string) error {
			planned, err := e.planRemoval(c.Context(), !c.Flags().Changed("data"))
			if err != nil {
				return err
			}
			if yes && !planned.Unshared.IsZero() && !lose {
				return fault.New(
					fault.Conflict, removeDataOp,
					i18n.T(
						"command.removeDataUnsynced", "{{.warning}} Nothing was deleted. To delete the data anyway, add --lose-changes.",
						"warning", planned.Unshared,
					),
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
	e.boolFlag(c, &yes, "yes", i18n.T("command.removeDataYesFlag", "delete the data permanently"))
	e.boolFlag(c, &lose, "lose-changes", i18n.T(
		"command.removeDataLoseFlag", "with --yes: delete even if some data may not be on other devices",
	))
	return c
}

// removal is what remove-data deletes, or has deleted.
type removal struct {
	Folder   string    `json:"folder"`
	Paths    []string  `json:"paths"`
	Stays    []string  `json:"stays"`
	Unshared i18n.Text `json:"unshared,omitzero"`
	Deleted  bool      `json:"deleted"`
}

// planRemoval lists what remove-data would delete and keep, with a warning if data may exist only here. It fails if Holdfast is running on
// the folder. withWebView adds the web view's folders, which all of a user's windows share, so it is set only for the default data folder.
func (e *environment) planRemoval(ctx context.Context, withWebView bool) (*removal, error) {
	folder, err := filepath.Abs(e.data)
	if err != nil || !isDataFolder(folder) {
		return nil, fault.New(fault.NotFound, removeDataOp,
			i18n.T(
				"command.notDataFolder",
				"{{.folder}} is not a readable Holdfast data folder, so nothing was deleted. If the data is in another folder, specify it with --data.",
				"folder", e.data,
			))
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
			err, fault.ReadOnly, removeDataOp,
			i18n.T(
				"command.removeDataUnreadable", "The folder {{.folder}} cannot be read, so nothing was deleted. Check its permissions.",
				"folder", folder,
			),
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
		fault.InUse, removeDataOp,
		i18n.T(
			"command.removeDataRunning", "Holdfast is running on {{.folder}}, so nothing was deleted. Quit it and run the command again.",
			"folder", folder,
		),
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
				i18n.T(
					"command.removeDataFailed",
					"{{.path}} cannot be deleted. Check its permissions and run the command again, or delete it manually.", "path", path,
				),
			)
		}
	}
	r.Deleted = true
	return nil
}

// print lists what was or would be deleted and what stays. Before a deletion it adds the warnings and the flags that confirm it.
func (r *removal) print(w printer) {
	if r.Deleted {
		printPaths(w, i18n.T("command.removeDataDeleted", "Deleted:"), r.Paths)
	} else {
		printPaths(w, i18n.T("command.removeDataWouldDelete", "This would permanently delete:"), r.Paths)
	}
	printPaths(w, i18n.T("command.removeDataKept", "Kept, because Holdfast did not create them:"), r.Stays)
	if r.Deleted {
		return
	}
	flags := "--yes"
	if !r.Unshared.IsZero() {
		w.warn(r.Unshared)
		flags += " --lose-changes"
	}
	w.println(i18n.T(
		"command.removeDataLocalOnly",
		"Drafts, unpublished configuration and attachments that are not synced yet exist only on this device.",
	))
	w.println(i18n.T(
		"command.removeDataConfirm", "Nothing was deleted. To delete the data, run the command again with {{.flags}}.", "flags", flags,
	))
}

// printPaths prints a heading and the indented paths, or nothing if there are none.
func printPaths(w printer, heading i18n.Text, paths []string) {
	if len(paths) == 0 {
		return
	}
	w.println(heading)
	for _, path := range paths {
		fmt.Fprintln(w, "    "+path)
	}
}
