package selfupdate

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"time"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/update"
)

const (
	previousSuffix = ".previous"
	stagingPrefix  = ".holdfast-update-"
	// trialTimeout allows for an AppImage that unpacks itself, and for virus scanners.
	trialTimeout = 2 * time.Minute
)

// previousPath returns where the program from before the last update is kept.
func (i Installation) previousPath() string {
	if runtime.GOOS == "windows" {
		return strings.TrimSuffix(i.path, ".exe") + previousSuffix + ".exe"
	}
	return i.path + previousSuffix
}

// CanRevert reports whether the program from before the last update is still there.
func (i Installation) CanRevert() bool {
	return !i.IsPackaged() && i.atStart != nil && exists(i.previousPath())
}

// newStagingFolder creates a private folder beside the program, from which a rename is atomic. It first deletes those that a crash left.
func (i Installation) newStagingFolder() (string, error) {
	parent := filepath.Dir(i.path)
	entries, _ := os.ReadDir(parent) // leftovers only waste space
	for _, entry := range entries {
		if strings.HasPrefix(entry.Name(), stagingPrefix) {
			_ = os.RemoveAll(filepath.Join(parent, entry.Name()))
		}
	}
	return os.MkdirTemp(parent, stagingPrefix)
}

// replaceWith puts a verified program in place, if it starts on this computer and has the expected version, and keeps the current one.
func (i Installation) replaceWith(ctx context.Context, staged, version string) error {
	reported, err := versionOf(ctx, staged)
	if err != nil {
		return err
	}
	if reported != version {
		return fault.New(fault.Invalid, opInstall, i18n.T(
			"update.wrongVersion", "The package does not contain Holdfast {{.version}}. Nothing was installed. Tell your administrator.",
			"version", version,
		))
	}
	return writeError(i.swap(staged, i.previousPath()), i.path)
}

// swap moves replacement to the program's path, and keeps the current file as aside. With a hard link, the path holds a complete program
// at every moment. Windows can only rename a running program, and some file systems have no links.
func (i Installation) swap(replacement, aside string) error {
	if err := os.Remove(aside); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if runtime.GOOS == "windows" || os.Link(i.path, aside) != nil {
		if err := diskfile.Rename(i.path, aside); err != nil {
			return err
		}
	}
	if err := diskfile.Rename(replacement, i.path); err != nil {
		return errors.Join(err, diskfile.Rename(aside, i.path))
	}
	return diskfile.SyncFolder(filepath.Dir(i.path))
}

// Revert restores the program from before the last update. It does not touch the data.
func (i *Installer) Revert(ctx context.Context) (Result, error) {
	i.mu.Lock()
	defer i.mu.Unlock()
	if !i.CanRevert() {
		return Result{}, fault.New(fault.NotFound, "selfupdate.Revert", i18n.T(
			"update.noPrevious", "No previous program was kept on this device. Install the package of the previous version instead.",
		))
	}
	version, err := versionOf(ctx, i.previousPath())
	if err != nil {
		return Result{}, err
	}
	staging, err := i.newStagingFolder()
	if err != nil {
		return Result{}, writeError(err, i.path)
	}
	defer os.RemoveAll(staging) // Windows cannot delete the running program, so the next update does
	if err := i.swap(i.previousPath(), filepath.Join(staging, filepath.Base(i.path))); err != nil {
		return Result{}, writeError(err, i.path)
	}
	i.installed.Store(version)
	return Result{Version: version, Replaced: true, File: i.path, Message: i18n.T(
		"update.reverted", "Holdfast {{.version}} is installed again. Restart Holdfast to use it.", "version", version,
	)}, nil
}

// versionOf starts a program and returns the version number that it reports.
func versionOf(ctx context.Context, program string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, trialTimeout)
	defer cancel()
	run := func() ([]byte, error) { return exec.CommandContext(ctx, program, "version", "--json").Output() }
	output, err := run()
	// A child process that another goroutine started while the file was being written holds it open for a moment.
	for errors.Is(err, syscall.ETXTBSY) {
		time.Sleep(10 * time.Millisecond)
		output, err = run()
	}
	var reported struct{ Version string }
	if err == nil {
		err = json.Unmarshal(output, &reported)
	}
	if err != nil {
		return "", fault.Wrap(err, fault.Invalid, opInstall, i18n.T(
			"update.doesNotStart", "That version does not start on this computer. Nothing was installed. Tell your administrator.",
		))
	}
	return update.VersionNumber(reported.Version), nil
}
