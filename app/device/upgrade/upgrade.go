// Package upgrade copies a data folder before a newer release first opens it, and can roll back to that copy.
package upgrade

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/mod/semver"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/store"
)

// This package's entries in a data folder. A copy gets its final name by one rename, so a power cut leaves either a complete copy or
// none.
const (
	// Folder holds the copy.
	Folder          = "upgrade"
	releaseFile     = "release" // holds the release that last opened the data
	PartialCopyName = "making"  // in Folder, while the copy is incomplete
	CopyName        = "copy"    // in Folder
	restoringName   = "returning"
)

// Retention is how long a copy is kept.
const Retention = 30 * 24 * time.Hour

// firstRelease wrote no releaseFile.
const firstRelease = "0.1.0"

// copiedParts are the parts whose format a release may change. List snapshots and the search index are rebuilt from them, and keys keep
// their current state.
var copiedParts = []string{"store", "raft", "configuration.git", "configuration.kept"}

// Copy describes the data as it was before the last upgrade.
type Copy struct {
	Release string    `json:"release"` // the release that last wrote the data
	Made    time.Time `json:"made"`
}

// FindCopy returns the release and time of a data folder's pre-upgrade copy, or false if there is none.
func FindCopy(data string) (Copy, bool) {
	folder := filepath.Join(data, Folder, CopyName)
	info, err := os.Stat(filepath.Join(folder, releaseFile))
	if err != nil {
		return Copy{}, false
	}
	return Copy{readRelease(folder), info.ModTime()}, true
}

// RemoveCopy deletes a data folder's pre-upgrade copy, if there is one.
func RemoveCopy(data string) error {
	err := os.Remove(filepath.Join(data, Folder, CopyName, releaseFile)) // first, so that a partly deleted copy is not taken for one
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return os.RemoveAll(filepath.Join(data, Folder))
}

// Prepare must be called before a data folder is opened. It completes an interrupted rollback, deletes an expired copy, makes a copy if
// version, such as "0.2.0+1a2b3c4", is newer than the release that last opened the data, and records version's release in the folder.
// A version without a release number makes no copy. It fails as store.Lock does, or if the copy cannot be made, and then leaves the data
// unchanged.
func Prepare(ctx context.Context, data, version string, now time.Time) error {
	if err := finishRollback(data); err != nil {
		return err
	}
	if kept, is := FindCopy(data); is && now.Sub(kept.Made) > Retention {
		if err := RemoveCopy(data); err != nil {
			return err
		}
	}
	release, before := releaseOf(version), readRelease(data)
	if !semver.IsValid("v"+release) || release == before {
		return nil
	}
	if exists(filepath.Join(data, "store")) {
		lock, err := store.Lock(filepath.Join(data, "store"))
		if err != nil {
			return err
		}
		defer lock.Close()
		if needsCopy(release, before) {
			if err := makeCopy(ctx, data, before); diskfile.IsInaccessible(err) && diskfile.Code(err) != fault.DiskFull {
				return diskfile.AccessFault(err, data)
			} else if err != nil {
				return fault.Wrap(
					err, diskfile.Code(err), "upgrade.Prepare",
					i18n.T(
						"upgrade.copyFailed",
						"The data in {{.folder}} could not be copied before the upgrade. Nothing was changed. Free up as much disk space as that folder uses, or start once with {{.variable}}=yes to skip the copy.",
						"folder", data, "variable", skipVariable,
					),
				)
			}
		}
	}
	return writeRelease(data, release)
}

// PrepareReadOnly readies a data folder for a read-only start. It completes an interrupted rollback of an upgrade, and unlike Prepare makes
// no copy.
func PrepareReadOnly(data string) error { return finishRollback(data) }

// CopyBytes returns how much free space the copy of the data folder needs that is made before an upgrade to version, or 0 if none would be
// made.
func CopyBytes(data, version string) uint64 {
	if !needsCopy(releaseOf(version), readRelease(data)) {
		return 0
	}
	bytes := -treeBytes(filepath.Join(data, Folder)) // an earlier copy is deleted first
	for _, part := range copiedParts {
		bytes += treeBytes(filepath.Join(data, part))
	}
	return uint64(max(bytes, 0))
}

// releaseOf returns a version without its build suffix, such as "0.2.0" for "0.2.0+1a2b3c4".
func releaseOf(version string) string {
	release, _, _ := strings.Cut(version, "+")
	return release
}

// needsCopy reports whether the data folder must be copied before an upgrade: release is newer than before, the release that last opened
// it, and HOLDFAST_UPGRADE_WITHOUT_COPY is not set. An invalid release needs no copy.
func needsCopy(release, before string) bool {
	return semver.Compare("v"+release, "v"+before) > 0 && os.Getenv(skipVariable) == ""
}

const skipVariable = "HOLDFAST_UPGRADE_WITHOUT_COPY"

// makeCopy replaces the pre-upgrade copy with a new one of copiedParts, labelled with release. The copy only gets its final name once
// it is complete.
func makeCopy(ctx context.Context, data, release string) error {
	if err := RemoveCopy(data); err != nil {
		return err
	}
	partial := filepath.Join(data, Folder, PartialCopyName)
	for _, part := range copiedParts {
		if err := copyTree(ctx, filepath.Join(data, part), filepath.Join(partial, part)); err != nil {
			return errors.Join(err, RemoveCopy(data))
		}
	}
	if err := writeRelease(partial, release); err != nil {
		return err
	}
	return diskfile.Rename(partial, filepath.Join(data, Folder, CopyName))
}

// readRelease returns the release that last opened a folder, or firstRelease if none is recorded.
func readRelease(folder string) string {
	raw, err := os.ReadFile(filepath.Join(folder, releaseFile))
	if release := strings.TrimSpace(string(raw)); err == nil && semver.IsValid("v"+release) {
		return release
	}
	return firstRelease
}

// writeRelease records in a folder which release last opened it.
func writeRelease(folder, release string) error {
	return diskfile.Replace(filepath.Join(folder, releaseFile), []byte(release+"\n"), 0o600)
}

// exists reports whether a path exists. A path that cannot be examined, for example for lack of permission, counts as existing.
func exists(path string) bool {
	_, err := os.Stat(path)
	return !errors.Is(err, fs.ErrNotExist)
}
