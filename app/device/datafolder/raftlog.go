package datafolder

import (
	"errors"
	"io/fs"

	"holdfast/app/device/upgrade"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// RaftLogAsidePrefix starts the name of a Raft log that was set aside.
const RaftLogAsidePrefix = "raft.before-"

// SetRaftLogAside renames the Raft log of a replaced cluster, so that it is never read again. It also deletes the pre-upgrade copy,
// which holds the same log.
func (f *Folder) SetRaftLogAside() error {
	if err := upgrade.RemoveCopy(f.Dir); err != nil { // the pre-upgrade copy holds that log too
		return err
	}
	aside := f.Path(RaftLogAsidePrefix + f.Wall().UTC().Format("20060102T150405.000"))
	err := diskfile.Rename(f.Path("raft"), aside)
	if err == nil || errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return fault.Wrap(
		err,
		diskfile.Code(err),
		"program.Recover",
		i18n.T(
			"datafolder.raftLogNotMoved",
			"The Raft log of the lost cluster could not be moved aside. Check the permissions of {{.path}}, then run the recovery again.",
			"path", f.Path("raft"),
		),
	)
}
