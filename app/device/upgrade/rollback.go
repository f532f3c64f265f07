package upgrade

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/store"
)

// SetAsidePrefix starts the name of a folder that holds the data that a rollback replaced.
const SetAsidePrefix = "rolled-back-"

// asideFile is a file in a copy that is being restored. It holds the name of the folder for the replaced data.
const asideFile = "aside"

// RollBack replaces the data with the copy from before the upgrade, and returns the new path of the replaced data, which is a data
// folder of its own. It fails with fault.NotFound without a copy, and with fault.InUse while Holdfast is running. Prepare completes a
// rollback that a power cut interrupted.
func RollBack(ctx context.Context, data string, now time.Time) (aside string, err error) {
	if _, is := FindCopy(data); !is {
		return "", fault.New(
			fault.NotFound, "upgrade.RollBack",
			i18n.T(
				"upgrade.noCopy",
				"{{.folder}} contains no pre-upgrade copy. The copy is kept for 30 days, or until data is erased permanently or the cluster is recovered. Restore a backup instead.",
				"folder", data,
			),
		)
	}
	lock, err := store.Lock(filepath.Join(data, "store"))
	if err != nil {
		return "", err
	}
	name := SetAsidePrefix + now.UTC().Format("20060102T150405.000")
	err = beginRollback(ctx, data, name)
	if err := errors.Join(err, lock.Close()); err != nil { // Windows cannot move a folder that has an open file
		return "", err
	}
	return filepath.Join(data, name), finishRollback(data)
}

// beginRollback starts restoring the pre-upgrade copy of the data folder. It creates the subfolder aside, which will receive the newer
// data, and copies the device's identity there. It then renames the pre-upgrade copy, which tells finishRollback to proceed.
func beginRollback(ctx context.Context, data, aside string) error {
	if err := copyTree(ctx, filepath.Join(data, "device"), filepath.Join(data, aside, "device")); err != nil {
		return err
	}
	copyFolder := filepath.Join(data, Folder, CopyName)
	if err := diskfile.Replace(filepath.Join(copyFolder, asideFile), []byte(aside), 0o600); err != nil {
		return err
	}
	return diskfile.Rename(copyFolder, filepath.Join(data, Folder, restoringName))
}

// finishRollback completes a started rollback, and does nothing if there is none. It moves each newer part of the data folder aside, puts
// the copy's part in its place, and then removes the copy. It can be repeated after a crash, because a part that has left the copy is
// already in place.
func finishRollback(data string) error {
	restoring := filepath.Join(data, Folder, restoringName)
	aside, err := os.ReadFile(filepath.Join(restoring, asideFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	for _, part := range append(slices.Clone(copiedParts), releaseFile) {
		older, place := filepath.Join(restoring, part), filepath.Join(data, part)
		if !exists(older) {
			continue
		}
		if exists(place) {
			if err := diskfile.Rename(place, filepath.Join(data, filepath.Base(string(aside)), part)); err != nil {
				return err
			}
		}
		if err := diskfile.Rename(older, place); err != nil {
			return err
		}
	}
	// first, so that leftovers that cannot be removed do not block every start
	if err := os.Remove(filepath.Join(restoring, asideFile)); err != nil {
		return err
	}
	return RemoveCopy(data)
}
