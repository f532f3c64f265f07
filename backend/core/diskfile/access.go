package diskfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// IsInaccessible reports whether the operating system refused an operation on a file that may exist. Such an error says nothing about the
// file's content, so the file must not be repaired, replaced or treated as empty.
func IsInaccessible(err error) bool {
	number, fromSystem := errors.AsType[syscall.Errno](err)
	return fromSystem && !errors.Is(number, fs.ErrNotExist) && number != syscall.ENOTDIR && number != syscall.EISDIR
}

// AccessFault returns the fault for an error that IsInaccessible accepts, and nil for any other. It names the file that the error
// names, or else path.
func AccessFault(err error, path string) error {
	const op = "diskfile.Open"
	if !IsInaccessible(err) {
		return nil
	}
	if Code(err) == fault.DiskFull {
		return writeFault(err, op, path)
	}
	if named, ok := errors.AsType[*fs.PathError](err); ok {
		path = named.Path
	}
	number, _ := errors.AsType[syscall.Errno](err)
	return fault.Wrap(err, Code(err), op, i18n.T(
		"diskFile.inaccessible",
		"Holdfast cannot use {{.path}} ({{.cause}}). No data was lost. Give this user read and write permission, close any program that has it open, or check the disk. Then try again.",
		"path", path, "cause", strings.TrimSuffix(number.Error(), "."),
	))
}

// CheckAccess opens the files below root that match the slash-separated patterns with flag, and checks folders likewise. It changes
// nothing. A virus scanner or backup program may hold a file briefly, so it retries for about two seconds before it returns an
// AccessFault. Missing files pass, and so do temporary files and those that were set aside as damaged.
func CheckAccess(root string, flag int, patterns ...string) error {
	for _, pattern := range patterns {
		names, err := fs.Glob(os.DirFS(root), pattern)
		if err != nil {
			return err
		}
		for _, name := range names {
			if strings.Contains(name, DamagedSuffix) || name != "." && strings.Contains("/"+name, "/.") {
				continue
			}
			path := filepath.Join(root, name)
			if err := AccessFault(retryWhile(IsInaccessible, time.Sleep, func() error { return probe(path, flag) }), path); err != nil {
				return err
			}
		}
	}
	return nil
}

// probe opens and closes a file or folder.
func probe(path string, flag int) error {
	info, err := os.Stat(path)
	if err == nil && info.IsDir() {
		if _, err = os.ReadDir(path); err == nil && flag != os.O_RDONLY {
			err = checkWritable(path)
		}
	}
	if err != nil || !info.Mode().IsRegular() {
		return err
	}
	file, err := os.OpenFile(path, flag, 0)
	if err != nil {
		return err
	}
	return file.Close()
}
