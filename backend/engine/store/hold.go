package store

import (
	"io"
	"path/filepath"

	"holdfast/backend/core/fault"
)

// Hold keeps every program from the store in a folder, without opening it, until the result is closed. It fails with fault.InUse while one runs, and with
// fault.NewerFormat where this program could not open the store.
func Hold(dir string) (io.Closer, error) {
	if _, err := readFormat(filepath.Join(dir, formatName)); fault.Is(err, fault.NewerFormat) {
		return nil, err
	}
	return lockFolder(dir)
}
