package store

import (
	"crypto/sha256"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// damagedPrefix begins the name of a blob that failed its check. It is kept beside the downloads until an intact copy arrives: it may be
// the only one.
const damagedPrefix = "damaged-"

func (b *Blobs) damagedPath(h record.Hash) string {
	return filepath.Join(b.folder, partialName, damagedPrefix+b.shelf.name(h))
}

// Open checks a blob's whole content against its hash and opens it for reading at any offset. Close it. A damaged blob is set aside and
// requested from peers again; until it is back it gives fault.NotFound like any file that is not here, with a sentence that names the
// damage.
func (b *Blobs) Open(h record.Hash) (io.ReadSeekCloser, error) {
	checked, err := os.Stat(b.path(h))
	if err != nil {
		return nil, b.absent(h, err)
	}
	f, err := b.openVerified(h)
	if fault.Is(err, fault.Corrupt) {
		b.setAside(h, checked)
		return nil, errDamagedBlob()
	}
	if err != nil {
		return nil, b.absent(h, err)
	}
	return f, nil
}

// Reopen opens a blob without checking it. It is for the later chunks of a transfer that began with Open, whose receiver checks the hash
// too.
func (b *Blobs) Reopen(h record.Hash) (io.ReadSeekCloser, error) {
	f, err := b.shelf.read(b.path(h))
	if err != nil {
		return nil, b.absent(h, err)
	}
	return f, nil
}

func (b *Blobs) openVerified(h record.Hash) (blobFile, error) {
	f, err := b.shelf.read(b.path(h))
	if err != nil {
		return nil, err
	}
	sum := sha256.New()
	if _, err = io.Copy(sum, f); err == nil && record.Hash(sum.Sum(nil)) != h {
		err = fault.New(fault.Corrupt, "store.Blobs.Open", "The content of an attachment does not match its hash.")
	}
	if err == nil {
		_, err = f.Seek(0, io.SeekStart)
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

// intact reports whether a blob is here and passes its check.
func (b *Blobs) intact(h record.Hash) bool {
	f, err := b.Open(h)
	return err == nil && f.Close() == nil
}

// absent explains why a blob could not be opened.
func (b *Blobs) absent(h record.Hash, err error) error {
	if _, aside := os.Stat(b.damagedPath(h)); aside == nil && errors.Is(err, fs.ErrNotExist) {
		return errDamagedBlob()
	}
	return b.missing(err)
}

func errDamagedBlob() error {
	return fault.New(fault.NotFound, "store.Blobs",
		"This device's copy of the attachment is damaged. It is downloaded again as soon as a device that has it is connected.")
}

// setAside takes the file that failed its check out of use and requests the blob again. A copy that has replaced it meanwhile stays.
func (b *Blobs) setAside(h record.Hash, checked fs.FileInfo) {
	b.mu.Lock()
	current, err := os.Stat(b.path(h))
	if err != nil || !os.SameFile(checked, current) {
		b.mu.Unlock()
		return
	}
	err = diskfile.Rename(b.path(h), b.damagedPath(h))
	notify := b.onDamage
	b.mu.Unlock()
	if err == nil {
		b.forgetWanted()
		err = b.Wish(h)
	}
	b.store.cfg.Log.Warn("An attachment is damaged and is requested from other devices.", "hash", h, "error", err)
	if notify != nil {
		notify()
	}
}

// OnDamage registers the function that is called after a damaged blob was set aside. It must not block.
func (b *Blobs) OnDamage(notify func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.onDamage = notify
}

// DamagedBlob is a blob that failed its check and has not been replaced yet.
type DamagedBlob struct {
	Missing        // zero where no held edit names it
	Path    string // where the damaged copy is kept
}

// Damaged counts the blobs that were found damaged and have not been replaced yet.
func (b *Blobs) Damaged() (int, error) {
	paths, err := b.damagedPaths()
	return len(paths), err
}

// ListDamaged gives the blobs that Damaged counts. Verify does not see them, because they are out of use.
func (b *Blobs) ListDamaged() ([]DamagedBlob, error) {
	paths, err := b.damagedPaths()
	if err != nil || len(paths) == 0 {
		return nil, err
	}
	missing, _ := b.Missing()
	byPath := make(map[string]Missing, len(missing)) // the name of an encrypted file does not reveal its hash
	for _, one := range missing {
		byPath[b.damagedPath(one.Hash)] = one
	}
	damaged := make([]DamagedBlob, 0, len(paths))
	for _, path := range paths {
		damaged = append(damaged, DamagedBlob{byPath[path], path})
	}
	return damaged, nil
}

func (b *Blobs) damagedPaths() (paths []string, err error) {
	folder := filepath.Join(b.folder, partialName)
	entries, err := os.ReadDir(folder)
	for _, entry := range entries {
		if strings.HasPrefix(entry.Name(), damagedPrefix) {
			paths = append(paths, filepath.Join(folder, entry.Name()))
		}
	}
	return paths, folderFault(err, "store.Blobs.Damaged", b.folder)
}

// dropDamaged removes the damaged copy of a blob that is intact again.
func (b *Blobs) dropDamaged(h record.Hash) error {
	if err := os.Remove(b.damagedPath(h)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
