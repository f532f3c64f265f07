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
	"holdfast/backend/engine/store"
)

// AsideBegins is how the folders are called that hold what a rollback replaced.
const AsideBegins = "rolled-back-"

// asideFile, in a copy on its way back, names that folder.
const asideFile = "aside"

// RollBack puts the copy in the place of the data, and gives where that lies now, as a data folder of its own. It fails with fault.NotFound without a copy
// and with fault.InUse while Holdfast runs. What a power cut leaves undone, Prepare finishes.
func RollBack(ctx context.Context, data string, now time.Time) (aside string, err error) {
	if _, is := Kept(data); !is {
		return "", fault.New(fault.NotFound, "upgrade.RollBack", "No copy from before an upgrade is in "+data+". "+
			"One stays for 30 days, or until something is removed for good or the cluster is recovered. Restore a backup instead.")
	}
	held, err := store.Hold(filepath.Join(data, "store"))
	if err != nil {
		return "", err
	}
	name := AsideBegins + now.UTC().Format("20060102T150405.000")
	err = beginReturn(ctx, data, name)
	if err := errors.Join(err, held.Close()); err != nil { // Windows moves no folder with an open file
		return "", err
	}
	return filepath.Join(data, name), finishReturn(data)
}

func beginReturn(ctx context.Context, data, aside string) error {
	if err := copyTree(ctx, filepath.Join(data, "device"), filepath.Join(data, aside, "device")); err != nil {
		return err
	}
	kept := filepath.Join(data, Folder, copyName)
	if err := diskfile.Replace(filepath.Join(kept, asideFile), []byte(aside), 0o600); err != nil {
		return err
	}
	return diskfile.Rename(kept, filepath.Join(data, Folder, returningName))
}

// finishReturn can be repeated: while a part is still with the copy, the one in the data folder is the newer one.
func finishReturn(data string) error {
	returning := filepath.Join(data, Folder, returningName)
	aside, err := os.ReadFile(filepath.Join(returning, asideFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	for _, part := range append(slices.Clone(copied), releaseFile) {
		older, place := filepath.Join(returning, part), filepath.Join(data, part)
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
	if err := os.Remove(filepath.Join(returning, asideFile)); err != nil { // first: leftovers that cannot be removed must not stop every start
		return err
	}
	return Drop(data)
}
