package store

import (
	"errors"
	"io/fs"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/dgraph-io/badger/v4/y"

	"holdfast/backend/core/fault"
)

func TestASystemErrorThatBadgerFlattenedIsNotDamage(t *testing.T) {
	folder := filepath.Join("permission denied", "db", "1")
	table := filepath.Join(folder, "000007.sst")
	for cause, want := range map[error]fault.Code{
		syscall.EACCES: fault.ReadOnly, syscall.EROFS: fault.ReadOnly, syscall.ENOSPC: fault.DiskFull,
		syscall.EIO: fault.Unavailable, syscall.EMFILE: fault.Unavailable, syscall.ENOMEM: fault.Unavailable,
		syscall.ENOENT: fault.Corrupt, errors.New("checksum mismatch"): fault.Corrupt,
	} {
		err := openFault(y.Wrap(&fs.PathError{Op: "open", Path: table, Err: cause}, "Opening table"), folder)
		if !fault.Is(err, want) {
			t.Errorf("%v: got %v, want %s", cause, err, want)
		}
		if (want == fault.ReadOnly || want == fault.Unavailable) && !strings.Contains(fault.SentenceOf(err), table) {
			t.Errorf("%v: the file is not named: %v", cause, err)
		}
	}
}
