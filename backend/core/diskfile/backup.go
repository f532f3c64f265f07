package diskfile

import (
	"bytes"
	"errors"
	"io/fs"
	"os"

	"holdfast/backend/core/fault"
)

// Some small files hold facts that cannot be reconstructed, such as a device's identity or the active database. Each has a backup copy
// that replaces it after damage from a disk or power failure. The damaged file is kept under another name.
const (
	BackupSuffix  = ".copy"
	DamagedSuffix = ".damaged"
)

// ReplaceWithBackup replaces a file atomically and then updates its backup copy. Failing to write the backup is not an error.
func ReplaceWithBackup(path string, data []byte, mode fs.FileMode) error {
	if err := Replace(path, data, mode); err != nil {
		return err
	}
	UpdateBackup(path, mode)
	return nil
}

// Load reads a file that has a backup copy, and refreshes the backup if the file is intact. read parses a file; it must return
// fault.Corrupt for a damaged one and an error that matches fs.ErrNotExist for a missing one. In those cases an intact backup replaces
// the file.
func Load[T any](path string, mode fs.FileMode, read func(path string) (T, error)) (T, error) {
	value, err := read(path)
	if err == nil {
		UpdateBackup(path, mode)
		return value, nil
	}
	if !isCorruptOrMissing(err) {
		return value, err
	}
	backup, backupErr := read(path + BackupSuffix)
	if backupErr != nil && !isCorruptOrMissing(backupErr) { // for example, a newer release wrote it
		return backup, backupErr
	}
	if backupErr != nil || restoreFromBackup(path, mode) != nil {
		return value, err
	}
	return backup, nil
}

func isCorruptOrMissing(err error) bool {
	return fault.Is(err, fault.Corrupt) || errors.Is(err, fs.ErrNotExist)
}

// UpdateBackup makes the backup copy of an intact file identical to it. If that fails, the backup is deleted until the next attempt,
// because a stale one would be worse than none.
func UpdateBackup(path string, mode fs.FileMode) {
	content, err := os.ReadFile(path)
	if err != nil {
		return
	}
	backup, err := os.ReadFile(path + BackupSuffix)
	if err == nil && bytes.Equal(backup, content) {
		return
	}
	if Replace(path+BackupSuffix, content, mode) != nil {
		_ = os.Remove(path + BackupSuffix)
	}
}

// restoreFromBackup moves the damaged file at path aside and replaces it with the content of its backup copy.
func restoreFromBackup(path string, mode fs.FileMode) error {
	backup, err := os.ReadFile(path + BackupSuffix)
	if err != nil {
		return err
	}
	return ReplaceDamaged(path, backup, mode)
}

// ReplaceDamaged moves a damaged file aside and writes it and its backup copy again.
func ReplaceDamaged(path string, data []byte, mode fs.FileMode) error {
	if err := Rename(path, path+DamagedSuffix); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return ReplaceWithBackup(path, data, mode)
}
