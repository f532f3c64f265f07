// Package store is one device's durable replica of the records: a journal of the device's own edits, a Badger database with committed
// and tentative edits, and the attached files (blobs). The desk reads and saves through it; sync sessions and the Raft cluster feed it
// edits and commits. DESIGN.md explains how the parts fit together.
package store

import (
	"io"
	"io/fs"
	"os"

	"holdfast/backend/core/diskfile"
)

// FileSystem abstracts the disk operations of the journal so that tests can inject failures. Implementations behave like package os and
// return the same errors. SyncFolder makes a folder's entries durable.
type FileSystem interface {
	OpenFile(name string, flag int, perm fs.FileMode) (File, error)
	Remove(name string) error
	Rename(from, to string) error
	ReadDir(name string) ([]fs.DirEntry, error)
	MkdirAll(name string, perm fs.FileMode) error
	SyncFolder(name string) error
	// FreeBytes returns the space left on the disk that holds name.
	FreeBytes(name string) (uint64, error)
}

// File is an open file of a FileSystem. Sync makes its content and length durable, but not necessarily other metadata such as the
// modification time.
type File interface {
	io.Reader
	io.Writer
	io.Closer
	Seek(offset int64, whence int) (int64, error)
	Truncate(size int64) error
	Sync() error
}

// Disk is the operating system's FileSystem.
type Disk struct{}

// OpenFile is os.OpenFile.
func (Disk) OpenFile(name string, flag int, perm fs.FileMode) (File, error) {
	f, err := os.OpenFile(name, flag, perm)
	if err != nil {
		return nil, err // not f: a nil *os.File in an interface is not nil
	}
	return diskFile{f}, nil
}

// diskFile is a file of the operating system.
type diskFile struct{ *os.File }

// Sync makes the file's content and length durable.
func (f diskFile) Sync() error { return syncContent(f.File) }

// Remove is os.Remove.
func (Disk) Remove(name string) error { return os.Remove(name) }

// Rename is os.Rename with retries on Windows, where a virus scanner or indexer may briefly lock a file.
func (Disk) Rename(from, to string) error { return diskfile.Rename(from, to) }

// ReadDir is os.ReadDir.
func (Disk) ReadDir(name string) ([]fs.DirEntry, error) { return os.ReadDir(name) }

// MkdirAll is os.MkdirAll.
func (Disk) MkdirAll(name string, perm fs.FileMode) error { return os.MkdirAll(name, perm) }

// SyncFolder flushes a folder's entries to disk, so that files created or renamed in it survive a crash.
func (Disk) SyncFolder(name string) error { return diskfile.SyncFolder(name) }

// FreeBytes returns the space available to this user on the disk that holds name.
func (Disk) FreeBytes(name string) (uint64, error) {
	free, _, err := DiskSpace(name)
	return free, err
}
