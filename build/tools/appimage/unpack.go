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

// unpackingPattern names a folder that is not whole yet.
const unpackingPattern = ".unpacking-*"

// unpack gives the folder its name by one rename, when all is on the disk: a crash leaves a whole one or none.
func (i *image) unpack(folder string) error {
	beside, err := os.MkdirTemp(filepath.Dir(folder), unpackingPattern)
	if err == nil {
		defer os.RemoveAll(beside)
		err = i.writeInto(beside)
	}
	if err == nil {
		err = os.Rename(beside, folder)
	}
	if err != nil {
		return fmt.Errorf("it cannot be unpacked into %s (%w); see that you may write there and that the disk has room", folder, err)
	}
	return nil
}

// writeInto writes through an os.Root, so no name and no link leads out of the folder.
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

// liesIn reports whether a folder still has every file at its size. Programs that clean caches take single files.
func (i *image) liesIn(folder string) bool {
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
