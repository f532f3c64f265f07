package store

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/engine/record"
)

// encryptPlaintextBlobs migrates blobs that an older release stored unencrypted in an encrypted store. It deletes each one as soon as it
// is encrypted, and resumes at the next start if it is interrupted.
func (b *Blobs) encryptPlaintextBlobs() error {
	if _, sealed := b.storage.(encryptedStorage); !sealed {
		return nil
	}
	folder := filepath.Join(b.store.cfg.Dir, blobsName)
	if _, err := os.Stat(folder); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	b.store.cfg.Log.Info("encrypting attachments that an earlier release stored unencrypted")
	err := b.copyPlaintext(context.Background(), folder, os.Remove)
	if err == nil {
		err = os.RemoveAll(folder)
	}
	return folderFault(err, "store.Open", b.folder)
}

// copyPlaintext encrypts the blobs of an unencrypted folder into b, with their times and holders, and calls copied with the path of each
// complete one that is done. It does not verify their content, so a damaged blob stays damaged and is still reported.
func (b *Blobs) copyPlaintext(ctx context.Context, folder string, copied func(path string) error) error {
	if _, err := os.Stat(folder); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	plain := &Blobs{folder: folder, storage: plainStorage{}}
	err := plain.walk(ctx, "store.Blobs", func(path string) error {
		hash, complete, err := plain.storage.identify(path)
		if err == nil && complete {
			err = b.copyBlob(plain, hash)
		}
		if err != nil {
			return err // The plaintext file may be the only copy.
		}
		return copied(path)
	})
	if err != nil {
		return err
	}
	return b.copyPartials(plain)
}

// copyBlob encrypts one complete blob of plain into b unless it is there, and copies the files that say who holds it.
func (b *Blobs) copyBlob(plain *Blobs, hash record.Hash) error {
	if !b.Has(hash) {
		size, err := b.encryptFile(plain.path(hash), b.partialPath(hash))
		if err == nil {
			err = b.install(b.partialPath(hash), hash, size)
		}
		if err == nil {
			err = copyModTime(plain.path(hash), b.path(hash))
		}
		if err != nil {
			return err
		}
	}
	for _, suffix := range []string{"", uploadMarkSuffix} {
		content, err := os.ReadFile(plain.holderPath(hash) + suffix)
		if err == nil {
			err = diskfile.Replace(b.holderPath(hash)+suffix, content, fileMode)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// copyPartials encrypts the damaged blobs of plain into b, and requests those that were partly downloaded. Unfinished uploads start over.
func (b *Blobs) copyPartials(plain *Blobs) error {
	entries, err := os.ReadDir(filepath.Join(plain.folder, partialName))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for _, entry := range entries {
		name, isDamaged := strings.CutPrefix(entry.Name(), damagedPrefix)
		hash, isBlob, _ := plain.storage.identify(name) // It only parses the name.
		switch {
		case !isBlob:
		case isDamaged:
			_, copyErr := b.encryptFile(plain.damagedPath(hash), b.damagedPath(hash))
			err = errors.Join(err, copyErr)
		default:
			err = errors.Join(err, b.Request(hash))
		}
	}
	return err
}

// encryptFile replaces the file to with a synced, encrypted copy of the plaintext file from, and returns the size of its content.
func (b *Blobs) encryptFile(from, to string) (int64, error) {
	source, err := os.Open(from)
	if err != nil {
		return 0, err
	}
	defer source.Close()
	if err := os.Remove(to); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return 0, err
	}
	target, err := b.storage.openAppend(to)
	if err != nil {
		return 0, err
	}
	size, err := appendAll(target, diskGuardReader{b.diskGuard, source})
	if err == nil {
		err = target.Sync()
	}
	return size, errors.Join(err, target.Close())
}

// copyModTime keeps the time at which a blob was stored, by which old attachments are evicted.
func copyModTime(from, to string) error {
	info, err := os.Stat(from)
	if err != nil {
		return err
	}
	return os.Chtimes(to, info.ModTime(), info.ModTime())
}
