package node

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"

	"holdfast/backend/core/diskfile"
	"holdfast/sync/node/raftlog"
)

// CopyEncrypted copies the log, the votes and the snapshot of a stopped, unencrypted node from its folder to a new one, encrypted with key.
// It leaves out the logs that were replaced, which nothing reads. A damaged log is fault.Corrupt.
func CopyEncrypted(from, to string, key []byte) error {
	entries, err := os.ReadDir(from)
	if err == nil {
		err = os.MkdirAll(to, folderMode)
	}
	if err != nil {
		return folderError(err, from)
	}
	for _, entry := range entries {
		source, target := filepath.Join(from, entry.Name()), filepath.Join(to, entry.Name())
		switch id, isSnapshot := strings.CutSuffix(entry.Name(), plainSuffix); {
		case entry.Name() == logName:
			err = copyLogEncrypted(source, target, key)
		case entry.Name() == markName:
			err = folderError(copyMark(source, target), from)
		case isSnapshot:
			err = folderError(copySnapshotEncrypted(source, to, id, key), from)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func copyLogEncrypted(from, to string, key []byte) (err error) {
	source, err := raftlog.Open(from)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, source.Close()) }()
	target, err := raftlog.Open(to)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, target.Close()) }()
	encrypted, err := newLogStore(target, key)
	if err != nil {
		return err
	}
	return source.CopyTo(target, encrypted.StoreLogs)
}

// copyMark copies a snapshot's metadata, which is never encrypted.
func copyMark(from, to string) error {
	mark, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	return diskfile.Replace(to, mark, fileMode)
}

// copySnapshotEncrypted stores the content of the file from as the received snapshot id in the folder to.
func copySnapshotEncrypted(from, to, id string, key []byte) error {
	files, err := newSnapshotDir(to, key)
	if err != nil {
		return err
	}
	source, err := os.Open(from)
	if err != nil {
		return err
	}
	defer source.Close()
	part, err := files.createTemp(id)
	if err != nil {
		return err
	}
	_, err = io.Copy(part, source)
	if err := errors.Join(err, part.Sync(), part.Close()); err != nil {
		return err
	}
	return files.promote(part.Name(), id)
}
