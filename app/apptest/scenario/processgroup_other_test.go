//go:build !linux

package scenario

import (
	"errors"
	"os"
	"syscall"
)

func ownProcessGroup() *syscall.SysProcAttr { return nil }

// setSuspended is not supported on this system.
func setSuspended(*os.Process, bool) error { return errors.ErrUnsupported }

// killGroup immediately kills a process.
func killGroup(process *os.Process) error {
	if err := process.Kill(); !errors.Is(err, os.ErrProcessDone) {
		return err
	}
	return nil
}
