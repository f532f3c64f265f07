package node

import (
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/engine/store/sealedfile"
)

// Suffixes of snapshot content files: received and unencrypted, received and encrypted, and temporary (either way).
const (
	plainSuffix  = ".content"
	sealedSuffix = ".sealed"
	partSuffix   = ".part"
)

// snapshotFile is an open file that holds a full copy of the state.
type snapshotFile interface {
	io.Reader
	io.Writer // before anything is read
	io.Seeker
	io.Closer
	Sync() error
	Size() (int64, error)
	Name() string
}

// snapshotDir stores snapshot files in a folder. They are encrypted if the node's log is.
type snapshotDir struct {
	dir string
	box *sealedfile.Box // nil if unencrypted
}

// newSnapshotDir returns the snapshot folder without touching the disk. With a key, it derives the key that encrypts the files.
func newSnapshotDir(dir string, key []byte) (snapshotDir, error) {
	if key == nil {
		return snapshotDir{dir: dir}, nil
	}
	fileKey, err := hkdf.Key(sha256.New, key, nil, "holdfast raft state 1", sha256.Size)
	return snapshotDir{dir: dir, box: sealedfile.New(fileKey, rand.Reader)}, err
}

// createTemp creates an empty temporary file.
func (d snapshotDir) createTemp(prefix string) (snapshotFile, error) {
	part, err := os.CreateTemp(d.dir, prefix+"-*"+partSuffix)
	if err != nil {
		return nil, err
	}
	if d.box == nil {
		return plainFile{part}, nil
	}
	sealing, err := d.box.OpenAppend(part.Name())
	if err = errors.Join(err, part.Close()); err != nil {
		return nil, err
	}
	return encryptedFile{sealing, part.Name()}, nil
}

// promote renames a temporary file to the name of the received snapshot id. The caller must sync the folder.
func (d snapshotDir) promote(part, id string) error {
	suffix := plainSuffix
	if d.box != nil {
		suffix = sealedSuffix
	}
	return diskfile.Rename(part, filepath.Join(d.dir, id+suffix))
}

// open opens the received snapshot id. The file is unencrypted if an older release received it.
func (d snapshotDir) open(id string) (snapshotFile, error) {
	if d.box != nil {
		path := filepath.Join(d.dir, id+sealedSuffix)
		_, err := os.Stat(path)
		if err == nil {
			file, err := d.box.Open(path)
			return encryptedFile{file, path}, err
		}
		if !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}
	file, err := os.Open(filepath.Join(d.dir, id+plainSuffix))
	return plainFile{file}, err
}

// removeStale removes all received snapshots except wanted. If removeTemp is true it also removes temporary files, which must not be in
// use.
func (d snapshotDir) removeStale(wanted string, removeTemp bool) error {
	entries, err := os.ReadDir(d.dir)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		id, suffix, _ := strings.Cut(entry.Name(), ".")
		switch "." + suffix {
		case plainSuffix, sealedSuffix:
			if id == wanted {
				continue
			}
		case partSuffix:
			if !removeTemp {
				continue
			}
		default:
			continue
		}
		if err := os.Remove(filepath.Join(d.dir, entry.Name())); err != nil {
			return err
		}
	}
	return nil
}

type plainFile struct{ *os.File }

// Size returns how many bytes the file holds.
func (p plainFile) Size() (int64, error) {
	info, err := p.Stat()
	if err != nil {
		return 0, err
	}
	return info.Size(), nil
}

type encryptedFile struct {
	*sealedfile.File
	name string
}

// Write encrypts p and appends it to the file.
func (f encryptedFile) Write(p []byte) (int, error) {
	if err := f.Append(p); err != nil {
		return 0, err
	}
	return len(p), nil
}

// Size returns how many bytes of content the file holds.
func (f encryptedFile) Size() (int64, error) { return f.File.Size(), nil }

// Name returns the file's path.
func (f encryptedFile) Name() string { return f.name }
