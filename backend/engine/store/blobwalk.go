package store

import (
	"cmp"
	"context"
	"crypto/sha256"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// walk calls visit with the path of every complete blob file, in name order.
func (b *Blobs) walk(ctx context.Context, op string, visit func(path string) error) error {
	return filepath.WalkDir(b.folder, func(path string, entry fs.DirEntry, err error) error {
		if err == nil {
			err = ctx.Err()
		}
		if err != nil {
			return readFault(err, op, b.folder)
		}
		if entry.IsDir() {
			if entry.Name() == partialName || entry.Name() == holdersFolder {
				return fs.SkipDir
			}
			return nil
		}
		return visit(path)
	})
}

// Each calls yield once with the hash of every complete blob, in no particular order, and stops at the first error. A file too damaged
// to identify is skipped and, if a stored edit references it, moved aside and requested again.
func (b *Blobs) Each(ctx context.Context, yield func(record.Hash) error) error {
	return b.walk(ctx, "store.Blobs.Each", func(path string) error {
		hash, complete, err := b.storage.identify(path)
		if fault.Is(err, fault.Corrupt) || err == nil && !complete {
			return b.moveUnlabelledAside(path)
		}
		if err != nil {
			return folderFault(err, "store.Blobs.Each", b.folder)
		}
		return yield(hash)
	})
}

// moveUnlabelledAside moves aside an encrypted file whose label cannot be read and requests the blob again, if a stored edit references
// it.
func (b *Blobs) moveUnlabelledAside(path string) error {
	referenced, err := b.Referenced()
	for _, blob := range referenced {
		if b.path(blob.Hash) != path {
			continue
		}
		if info, err := os.Stat(path); err == nil {
			b.moveDamagedAside(blob.Hash, info)
		}
	}
	return err
}

// verify reports every blob whose content does not match its name.
func (b *Blobs) verify(ctx context.Context, report func(message i18n.Text)) error {
	return b.walk(ctx, "store.Verify", func(path string) error {
		intact, err := b.verifyFile(ctx, path)
		if err == nil && !intact {
			report(i18n.T("store.blobDamaged", "The attachment {{.path}} is damaged.", "path", path))
		}
		return err
	})
}

// verifyFile reports whether the file at path has the content that its name and label claim.
func (b *Blobs) verifyFile(ctx context.Context, path string) (bool, error) {
	hash, complete, err := b.storage.identify(path)
	if fault.Is(err, fault.Corrupt) || err == nil && !complete {
		return false, nil
	}
	if err != nil {
		return false, readFault(err, "store.Verify", path)
	}
	f, err := b.storage.openRead(path)
	if err != nil {
		return false, readFault(err, "store.Verify", path)
	}
	defer f.Close()
	sum := sha256.New()
	_, err = io.Copy(sum, contextReader{ctx, f})
	if fault.Is(err, fault.Corrupt) {
		return false, nil
	}
	return record.Hash(sum.Sum(nil)) == hash && filepath.Base(path) == b.storage.fileName(hash), readFault(err, "store.Verify", path)
}

// readFault wraps an error from reading a file or folder in a fault that names it. It returns nil for nil.
func readFault(err error, op, path string) error {
	return cmp.Or(diskfile.AccessFault(err, path), folderFault(err, op, path))
}
