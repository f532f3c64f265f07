package backups

import (
	"io/fs"
	"strings"
	"syscall"
	"testing"

	"holdfast/backend/core/fault"
)

func TestAReadOnlyFolderIsNotBlamedOnItsPermissions(t *testing.T) {
	for cause, want := range map[syscall.Errno]string{syscall.EROFS: "ReadWritePaths", syscall.EACCES: "may read and write"} {
		err := folder("/mnt/backup").explain(&fs.PathError{Op: "open", Err: cause})
		if !strings.Contains(fault.MessageOf(err).String(), want) {
			t.Errorf("%v: got %v, want %s", cause, err, want)
		}
	}
}
