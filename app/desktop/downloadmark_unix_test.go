//go:build unix

package desktop

import (
	"errors"
	"runtime"
	"testing"

	"holdfast/backend/core/testtier"

	"golang.org/x/sys/unix"
)

func checkDownloadMark(t *testing.T, path string) {
	name := "user.xdg.origin.url"
	if runtime.GOOS == "darwin" {
		name = "com.apple.quarantine"
	}
	size, err := unix.Getxattr(path, name, nil)
	if errors.Is(err, unix.ENOTSUP) {
		testtier.ReportNotChecked(t, "the mark of a download, because the temporary folder has no extended attributes")
		return
	}
	if err != nil || size == 0 {
		t.Errorf("%s is missing: %v", name, err)
	}
}
