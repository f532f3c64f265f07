// Package upgrade copies a data folder before a newer release first opens it, and puts that copy back on wish.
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
	"holdfast/backend/engine/store"
)

// The parts of a data folder that belong here. A copy gets its name by one rename, so a power cut leaves a whole one or none.
const (
	// Folder holds the copy.
	Folder        = "upgrade"
	releaseFile   = "release" // which release opened the data last
	makingName    = "making"
	copyName      = "copy"
	returningName = "returning"
)

// KeptFor is how long a copy stays.
const KeptFor = 30 * 24 * time.Hour

// firstRelease wrote no releaseFile.
const firstRelease = "0.1.0"

// copied are the parts whose format a release may change. Lists and index are made anew from them; keys stay as they are now.
var copied = []string{"store", "raft", "configuration.git", "configuration.kept"}

// Copy describes the data as it was before the last upgrade.
type Copy struct {
	Release string    `json:"release"` // that left it so
	Made    time.Time `json:"made"`
}

// Kept gives the copy of a data folder; false where there is none.
func Kept(data string) (Copy, bool) {
	folder := filepath.Join(data, Folder, copyName)
	info, err := os.Stat(filepath.Join(folder, releaseFile))
	if err != nil {
		return Copy{}, false
	}
	return Copy{releaseOf(folder), info.ModTime()}, true
}

// Drop removes the copy.
func Drop(data string) error {
	err := os.Remove(filepath.Join(data, Folder, copyName, releaseFile)) // first: what is left of it is no copy
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return os.RemoveAll(filepath.Join(data, Folder))
}

// Prepare precedes each opening of a data folder by a program, such as "0.2.0+1a2b3c4". One without a release number changes nothing. It fails as store.Hold
// does, and where the copy cannot be made; the data is then as it was.
func Prepare(ctx context.Context, data, version string, now time.Time) error {
	if err := finishReturn(data); err != nil {
		return err
	}
	if kept, is := Kept(data); is && now.Sub(kept.Made) > KeptFor {
		if err := Drop(data); err != nil {
			return err
		}
	}
	release, _, _ := strings.Cut(version, "+")
	before := releaseOf(data)
	if !semver.IsValid("v"+release) || release == before {
		return nil
	}
	if exists(filepath.Join(data, "store")) {
		held, err := store.Hold(filepath.Join(data, "store"))
		if err != nil {
			return err
		}
		defer held.Close()
		if semver.Compare("v"+release, "v"+before) > 0 && os.Getenv(skipVariable) == "" {
			if err := makeCopy(ctx, data, before); err != nil {
				return fault.Wrap(err, diskfile.Code(err), "upgrade.Prepare", "Before this version opens the data in "+data+" it makes a copy, which failed. "+
					"Nothing was changed. Free as much of the disk as that folder takes, or start once with "+skipVariable+"=yes to do without.")
			}
		}
	}
	return noteRelease(data, release)
}

const skipVariable = "HOLDFAST_UPGRADE_WITHOUT_COPY"

func makeCopy(ctx context.Context, data, release string) error {
	if err := Drop(data); err != nil {
		return err
	}
	making := filepath.Join(data, Folder, makingName)
	for _, part := range copied {
		if err := copyTree(ctx, filepath.Join(data, part), filepath.Join(making, part)); err != nil {
			return errors.Join(err, Drop(data))
		}
	}
	if err := noteRelease(making, release); err != nil {
		return err
	}
	return diskfile.Rename(making, filepath.Join(data, Folder, copyName))
}

func releaseOf(folder string) string {
	raw, err := os.ReadFile(filepath.Join(folder, releaseFile))
	if release := strings.TrimSpace(string(raw)); err == nil && semver.IsValid("v"+release) {
		return release
	}
	return firstRelease
}

func noteRelease(folder, release string) error {
	return diskfile.Replace(filepath.Join(folder, releaseFile), []byte(release+"\n"), 0o600)
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return !errors.Is(err, fs.ErrNotExist)
}
