package store

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"

	"github.com/dgraph-io/badger/v4"

	"holdfast/backend/core/diskfile"
)

// checkAccess fails, before anything is changed, if a file that the store needs cannot be opened. Badger would exit the process for some
// of them. Unless the store is read-only, Badger opens even its immutable tables for writing.
func checkAccess(cfg *Config) error {
	err := diskfile.CheckAccess(cfg.Dir, os.O_RDONLY,
		formatName+"*", currentName+"*", salvageName+"*", keyCheckName, cleanName, journalName, databasesName, databasesName+"/*",
	)
	if err != nil {
		return err
	}
	flag := os.O_RDWR
	if cfg.ReadOnly {
		flag = os.O_RDONLY
	}
	patterns := []string{".", journalName, journalName + "/*.log", databasesName + "/*"}
	for _, name := range []string{"*.sst", "*.vlog", "*.mem", "DISCARD", badger.ManifestFilename, badger.KeyRegistryFileName + "*"} {
		patterns = append(patterns, databasesName+"/*/"+name)
	}
	return diskfile.CheckAccess(cfg.Dir, flag, patterns...)
}

// openFault converts an error from opening Badger into a fault. The database is corrupt only if its files could be read and their content
// is wrong, or if one is missing, because a corrupt database is moved aside.
func openFault(err error, folder string) error {
	if errors.Is(err, badger.ErrEncryptionKeyMismatch) {
		return errWrongKey(err)
	}
	if refused := diskfile.AccessFault(withSystemCause(err, folder), folder); refused != nil {
		return refused
	}
	return errCorruptDatabase(err, folder)
}

// systemErrorMax is above the numbers of all errors that a file operation returns on a supported system.
const systemErrorMax = 8000

var databaseFileName = regexp.MustCompile(`\d+\.(sst|vlog|mem)|MANIFEST|KEYREGISTRY|DISCARD|LOCK`)

// withSystemCause restores the operating system's error and the file's name, which Badger flattens into the text of its own error. It
// returns err itself if the text mentions no such error.
func withSystemCause(err error, folder string) error {
	text := strings.ReplaceAll(err.Error(), folder, "")
	for number := syscall.Errno(1); number < systemErrorMax; number++ {
		if strings.Contains(text, number.Error()) && diskfile.IsInaccessible(number) {
			return errors.Join(err, &fs.PathError{Op: "open", Path: filepath.Join(folder, databaseFileName.FindString(text)), Err: number})
		}
	}
	return err
}
