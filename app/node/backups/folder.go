package backups

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// folder is a target in the file system. It is never created, because a missing folder usually means that its drive is not mounted.
type folder string

// partialSuffix marks a file that is still being written.
const partialSuffix = ".part"

// newFolder refuses a relative path.
func newFolder(path string) (Target, error) {
	if !filepath.IsAbs(path) {
		return nil, fault.New(fault.Invalid, op, i18n.T(
			"backup.invalidTarget", "Enter the absolute path of a folder, such as /mnt/backup/holdfast, or a bucket, such as s3://backups.",
		))
	}
	return folder(path), nil
}

// Location returns a file's path.
func (f folder) Location(name string) string { return filepath.Join(string(f), name) }

// Put writes a file durably under a temporary name and then renames it. Unlike diskfile.Write it does not change the file's mode, which
// network shares and FAT drives may refuse.
func (f folder) Put(ctx context.Context, name string, content *io.SectionReader) error {
	partial := f.Location(name + partialSuffix)
	file, err := os.OpenFile(partial, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return f.explain(err)
	}
	defer os.Remove(partial)
	defer context.AfterFunc(ctx, func() { file.Close() })() // ends the copy
	_, err = io.Copy(file, content)
	if err := errors.Join(err, file.Sync(), file.Close()); err != nil {
		return f.explain(err)
	}
	if err := diskfile.Rename(partial, f.Location(name)); err != nil {
		return f.explain(err)
	}
	return f.explain(diskfile.SyncFolder(string(f)))
}

// Open opens a file for reading.
func (f folder) Open(_ context.Context, name string) (io.ReadCloser, error) {
	file, err := os.Open(f.Location(name))
	return file, f.explain(err)
}

// List returns the sizes of the regular files.
func (f folder) List(context.Context) (map[string]int64, error) {
	entries, err := os.ReadDir(string(f))
	sizes := map[string]int64{}
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && info.Mode().IsRegular() {
			sizes[entry.Name()] = info.Size()
		}
	}
	return sizes, f.explain(err)
}

// Delete removes a file, if it exists.
func (f folder) Delete(_ context.Context, name string) error {
	if err := os.Remove(f.Location(name)); !errors.Is(err, fs.ErrNotExist) {
		return f.explain(err)
	}
	return nil
}

// explain wraps a file system error in a fault, and returns nil for nil. It avoids the codes that describe the data folder's disk.
func (f folder) explain(err error) error {
	if errors.Is(err, syscall.EROFS) {
		return fault.Wrap(err, fault.Unavailable, op, i18n.T(
			"backup.targetReadOnly",
			"The folder {{.folder}} is read-only for Holdfast. Check how its drive is mounted. For the systemd service, add the folder to ReadWritePaths with “systemctl edit holdfast”, and restart the service.",
			"folder", string(f),
		))
	}
	switch diskfile.Code(err) {
	case fault.NotFound:
		return fault.Wrap(err, fault.NotFound, op, i18n.T(
			"backup.targetMissing", "The folder {{.folder}} does not exist. Connect its drive, or create it.", "folder", string(f),
		))
	case fault.DiskFull:
		return fault.Wrap(err, fault.Unavailable, op, i18n.T(
			"backup.targetFull", "The disk that holds {{.folder}} is full. Free some space, and keep fewer backups.", "folder", string(f),
		))
	}
	return fault.Wrap(err, fault.Unavailable, op, i18n.T(
		"backup.targetUnusable",
		"The folder {{.folder}} cannot be used. Check its drive, and that the user who runs Holdfast may read and write it.",
		"folder", string(f),
	))
}

// isWithin reports whether the existing folder path is parent or lies below it, also by way of symbolic links.
func isWithin(path, parent string) bool {
	outer, statErr := os.Stat(parent)
	path, err := filepath.EvalSymlinks(path)
	if err != nil || statErr != nil {
		return false
	}
	for ; path != filepath.Dir(path); path = filepath.Dir(path) {
		if info, err := os.Stat(path); err == nil && os.SameFile(info, outer) {
			return true
		}
	}
	return false
}
