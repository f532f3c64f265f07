package cluster

import (
	"errors"
	"io/fs"
	"path/filepath"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
)

// logAlone begins the name of what a group of one leaves of its log when it begins to take in others.
const logAlone = "raft.alone-"

// openToNodes lets a site that was founded on a desktop take in nodes: its group of one begins a log that others can follow, where the store stands. Nobody else
// has read the old one. It is put aside first: a stop before the place is written leaves a group of one, which begins a log of its own again.
func (sh *Service) openToNodes() error {
	const op = "program.openToNodes"
	log := sh.folder.Path("raft")
	aside := filepath.Join(filepath.Dir(log), logAlone+sh.wall().UTC().Format("20060102T150405.000"))
	if err := diskfile.Rename(log, aside); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fault.Wrap(err, diskfile.Code(err), op, "This site cannot take in nodes yet. Check the permissions of "+log+", then start again.")
	}
	sh.place.Embedded, sh.place.Refounds = false, true
	return sh.remember()
}
