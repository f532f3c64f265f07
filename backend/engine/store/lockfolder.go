package store

import (
	"io"
	"path/filepath"

	"holdfast/backend/core/fault"
)

// Lock locks the store in dir without opening it, until the result is closed. It fails with fault.InUse if another process has the
// store open, and with fault.NewerFormat if this release could not open it.
func Lock(dir string) (io.Closer, error) {
	if _, err := readFormat(filepath.Join(dir, formatName)); fault.Is(err, fault.NewerFormat) {
		return nil, err
	}
	return lockFolder(dir)
}
