package upgrade

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/engine/store"
)

// copyTree copies a folder durably, and does nothing if it does not exist. It uses no hard links, because Badger truncates a table file
// before removing it.
func copyTree(ctx context.Context, from, to string) error {
	entries, err := os.ReadDir(from)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err := errors.Join(err, ctx.Err(), os.MkdirAll(to, 0o700)); err != nil {
		return err
	}
	for _, entry := range entries {
		source, target := filepath.Join(from, entry.Name()), filepath.Join(to, entry.Name())
		switch {
		case entry.IsDir():
			err = copyTree(ctx, source, target)
		case isCopied(source):
			err = copyFile(source, target)
		}
		if err != nil {
			return err
		}
	}
	return diskfile.SyncFolder(to)
}

// isCopied reports whether a file belongs in a copy. Windows does not allow reading a lock file.
func isCopied(path string) bool {
	return filepath.Base(path) != "LOCK" && !store.IsUnfinishedUpload(path)
}

// treeBytes returns the total length of the files that copyTree would copy. Whatever cannot be read counts as empty.
func treeBytes(folder string) (bytes int64) {
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		if entry.IsDir() {
			bytes += treeBytes(filepath.Join(folder, entry.Name()))
		} else if info, err := entry.Info(); err == nil && isCopied(filepath.Join(folder, entry.Name())) {
			bytes += info.Size()
		}
	}
	return bytes
}

// copyFile copies a file, replacing the target, and syncs it to disk.
func copyFile(from, to string) error {
	source, err := os.Open(from)
	if err != nil {
		return err
	}
	defer source.Close()
	target, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(target, source)
	return errors.Join(err, target.Sync(), target.Close())
}
