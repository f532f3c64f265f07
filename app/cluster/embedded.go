package cluster

import (
	"errors"
	"io/fs"
	"path/filepath"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
)

// embeddedLogPrefix starts the name under which an embedded node's Raft log is set aside when it opens up to other nodes.
const embeddedLogPrefix = "raft.alone-"

// leaveEmbeddedMode lets a site that was founded on a desktop accept other nodes. Its single-node Raft cluster starts a new log, which
// others can follow, at the store's current state; nobody else has read the old log. That log is set aside first, so a crash before the
// place is saved leaves an embedded node that starts a log of its own again.
func (s *Service) leaveEmbeddedMode() error {
	const op = "program.openToNodes"
	log := s.folder.Path("raft")
	aside := filepath.Join(filepath.Dir(log), embeddedLogPrefix+s.wall().UTC().Format("20060102T150405.000"))
	if err := diskfile.Rename(log, aside); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fault.Wrap(
			err, diskfile.Code(err), op, "This site cannot take in nodes yet. Check the permissions of "+log+", then start again.",
		)
	}
	s.place.Embedded, s.place.Refounds = false, true
	return s.savePlace()
}
