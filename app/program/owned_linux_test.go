package program

import (
	"os"
	"runtime"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"holdfast/backend/core/fault"
)

func TestAnotherUsersFolderIsRefusedWithAdvice(t *testing.T) {
	folder := t.TempDir()
	if err := checkReadable(folder); err != nil {
		t.Fatalf("one's own is refused: %v", err)
	}
	mode := os.FileMode(0o700)
	if os.Geteuid() == 0 { // nothing is closed to the administrator, so this thread looks at it as another user
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		const nobody = 65534
		before, err := unix.SetfsuidRetUid(nobody)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _, _ = unix.SetfsuidRetUid(before) }()
	} else {
		mode = 0
	}
	if err := os.Chmod(folder, mode); err != nil && mode == 0 {
		t.Fatal(err)
	}
	err := checkReadable(folder)
	if !fault.Is(err, fault.ReadOnly) || !strings.Contains(fault.SentenceOf(err), "another user") {
		t.Errorf("it says %v", err)
	}
	if mode == 0 {
		_ = os.Chmod(folder, 0o700) // so that it can be removed
	}
}
