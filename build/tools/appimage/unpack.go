//go:build linux

package main

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// tempDirPattern names a folder that is still being unpacked.
const tempDirPattern = ".unpacking-*"

// unpack writes the image's files to a temporary folder and renames it once they are synced, so a crash leaves either a complete folder or
// none.
func (i *image) unpack(folder string) error {
	tempDir, err := os.MkdirTemp(filepath.Dir(folder), tempDirPattern)
	if err == nil {
		defer os.RemoveAll(tempDir)
		err = i.writeInto(tempDir)
	}
	if err == nil {
		err = os.Rename(tempDir, folder)
	}
	if err != nil {
		return fmt.Errorf("it cannot be unpacked into %s (%w); see that you may write there and that the disk has room", folder, err)
	}
	return nil
}

// writeInto writes the image's files through an os.Root, so that no path or symbolic link can escape the folder.
func (i *image) writeInto(folder string) error {
	files, err := i.files()
	if err != nil {
		return err
	}
	root, err := os.OpenRoot(folder)
	if err != nil {
		return err
	}
	defer root.Close()
	return fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || name == ".":
			return err
		case entry.IsDir():
			return root.Mkdir(name, 0o755)
		case entry.Type().IsRegular():
			return writeFile(root, files, name, entry)
		}
		return fmt.Errorf("%s is neither a file nor a folder", name)
	})
}

// writeFile copies one file of the image to a new file below root, and flushes it to the disk.
func writeFile(root *os.Root, files fs.FS, name string, entry fs.DirEntry) error {
	info, err := entry.Info()
	if err != nil {
		return err
	}
	from, err := files.Open(name)
	if err != nil {
		return err
	}
	defer from.Close()
	to, err := root.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, info.Mode()&0o755)
	if err != nil {
		return err
	}
	_, err = io.Copy(to, from)
	return errors.Join(err, to.Sync(), to.Close())
}

// isUnpackedIn reports whether the folder still has every file of the image, with the right size. Cache cleaners may delete single files.
func (i *image) isUnpackedIn(folder string) bool {
	files, err := i.files()
	if err != nil {
		return false
	}
	return fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		unpacked, err := os.Lstat(filepath.Join(folder, name))
		if err != nil || entry.IsDir() {
			return err
		}
		packed, err := entry.Info()
		if err == nil && packed.Size() != unpacked.Size() {
			return fs.ErrInvalid
		}
		return err
	}) == nil
}
