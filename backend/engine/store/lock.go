package store

import (
	"os"
	"path/filepath"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// lockFolder takes the exclusive lock that keeps other processes out of the folder. Closing the file releases it.
func lockFolder(dir string) (*os.File, error) {
	if err := diskfile.CheckAccess(dir, os.O_RDWR, lockName); err != nil {
		return nil, err
	}
	f, err := os.OpenFile(filepath.Join(dir, lockName), os.O_RDWR|os.O_CREATE, fileMode)
	if err != nil {
		return nil, folderFault(err, "store.Open", dir)
	}
	held, err := lockFile(f)
	if err == nil {
		return f, nil
	}
	f.Close()
	if held {
		return nil, fault.New(
			fault.InUse,
			"store.Open",
			i18n.T(
				"store.alreadyRunning", "Holdfast is already running on this folder ({{.folder}}). Use the open window, or close it first.",
				"folder", dir,
			),
		)
	}
	return nil, fault.Wrap(err, fault.Unavailable, "store.Open",
		i18n.T(
			"store.cannotLock", "The folder {{.folder}} cannot be locked. It may be on a network drive; choose a folder on a local disk.",
			"folder", dir,
		))
}
