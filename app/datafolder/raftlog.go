package datafolder

import (
	"errors"
	"io/fs"

	"holdfast/app/upgrade"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
)

// RaftLogAsidePrefix begins the name of what is left of a lost group's log.
const RaftLogAsidePrefix = "raft.before-"

// SetRaftLogAside puts the log of the lost group aside; it is never read again.
func (f *Folder) SetRaftLogAside() error {
	if err := upgrade.Drop(f.Dir); err != nil { // it holds that log too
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
		"The log of the lost group could not be put aside. Check the permissions of "+f.Path("raft")+", then recover again.",
	)
}
