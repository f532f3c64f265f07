package cluster

import (
	"errors"
	"io/fs"
	"path/filepath"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// embeddedLogPrefix starts the name under which an embedded node's Raft log is set aside when it opens up to other nodes.
const embeddedLogPrefix = "raft.alone-"

// leaveEmbeddedMode lets a site that was founded on a desktop accept other nodes. It sets the Raft log aside, which no other node has
// read, and marks the device to found a new Raft cluster from the store's current state. After a crash between the two steps the node is
// still embedded and starts a new log of its own.
func (s *Service) leaveEmbeddedMode() error {
	const op = "program.openToNodes"
	log := s.folder.Path("raft")
	aside := filepath.Join(filepath.Dir(log), embeddedLogPrefix+s.wall().UTC().Format("20060102T150405.000"))
	if err := diskfile.Rename(log, aside); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fault.Wrap(
			err, diskfile.Code(err), op,
			i18n.T(
				"cluster.cannotAddNodes",
				"Nodes cannot be added to this site yet. Check the permissions of {{.path}}, then restart Holdfast.", "path", log,
			),
		)
	}
	s.place.Embedded, s.place.Refounds = false, true
	return s.savePlace()
}
