package diskfile

import (
	"errors"
	"os"
	"runtime"
	"syscall"
	"time"
)

// Rename is os.Rename with retries on Windows, where a virus scanner or indexer may briefly lock a new file. Use it for every file or
// folder that is moved into place.
func Rename(from, to string) error {
	if runtime.GOOS != "windows" {
		return os.Rename(from, to)
	}
	return retryWhile(isLockedOnWindows, time.Sleep, func() error { return os.Rename(from, to) })
}

// pauseMax is the longest pause between two attempts. All pauses together take twice as long.
const pauseMax = 1024 * time.Millisecond

// retryWhile repeats try with exponential backoff while its error is temporary. It gives up after about two seconds and returns the last
// error.
func retryWhile(isTemporary func(error) bool, wait func(time.Duration), try func() error) error {
	for pause := time.Millisecond; ; pause *= 2 {
		err := try()
		if !isTemporary(err) || pause > pauseMax {
			return err
		}
		wait(pause)
	}
}

// isLockedOnWindows reports whether Windows refused because another process has the file open. Access denied is ambiguous: it can also
// be permanent.
func isLockedOnWindows(err error) bool {
	const accessDenied, sharingViolation, lockViolation = syscall.Errno(5), syscall.Errno(32), syscall.Errno(33)
	var number syscall.Errno
	return errors.As(err, &number) && (number == accessDenied || number == sharingViolation || number == lockViolation)
}
