package store

import (
	"errors"
	"os"
	"syscall"
)

// syncContent makes a file's content and length durable.
func syncContent(f *os.File) error {
	for {
		err := syscall.Fdatasync(int(f.Fd()))
		if !errors.Is(err, syscall.EINTR) {
			return os.NewSyscallError("fdatasync", err)
		}
	}
}
