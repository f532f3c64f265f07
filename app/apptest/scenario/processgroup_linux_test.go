package scenario

import (
	"errors"
	"os"
	"syscall"
)

// ownProcessGroup puts a process into its own group and has it killed when the test program ends, however that happens.
func ownProcessGroup() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
}

// setSuspended suspends or resumes a process.
func setSuspended(process *os.Process, suspended bool) error {
	if suspended {
		return process.Signal(syscall.SIGSTOP)
	}
	return process.Signal(syscall.SIGCONT)
}

// killGroup immediately kills a process and its children.
func killGroup(process *os.Process) error {
	if err := syscall.Kill(-process.Pid, syscall.SIGKILL); !errors.Is(err, syscall.ESRCH) {
		return err
	}
	return nil
}
