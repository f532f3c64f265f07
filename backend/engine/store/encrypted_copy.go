package store

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// UnencryptedEntries returns the patterns, for path.Match, of the entries of a store's folder that must be deleted before the result of
// CopyEncrypted is moved there. The clean marker goes too, because it records the length of the unencrypted journal.
func UnencryptedEntries() []string {
	return []string{databasesName, journalName, blobsName, keyCheckName, cleanName}
}

// CopyEncrypted writes the databases, the journal and the blobs of the unencrypted store in the folder from to cfg.Dir, encrypted with
// cfg.Key. The store must not be open. A database that was set aside is left out if it is too damaged to be read; if the active one
// is, the error is fault.Corrupt.
func CopyEncrypted(ctx context.Context, from string, cfg Config) error {
	const op = "store.CopyEncrypted"
	if err := cfg.validateAndSetDefaults(); err != nil {
		return err
	}
	if _, err := verifyKey(from, nil); err != nil {
		return err
	}
	if err := os.MkdirAll(cfg.Dir, folderMode); err != nil {
		return folderFault(err, op, cfg.Dir)
	}
	target := newStore(cfg, nil)
	if err := target.copyDatabases(ctx, from); err != nil {
		return err
	}
	if err := target.copyJournal(from); err != nil {
		return folderFault(err, op, from)
	}
	if err := target.blobs.initialize(); err != nil {
		return err
	}
	keep := func(string) error { return nil }
	if err := target.blobs.copyPlaintext(ctx, filepath.Join(from, blobsName), keep); err != nil {
		return folderFault(err, op, from)
	}
	return writeKeyCheck(cfg.Dir, cfg.Key)
}

// copyDatabases copies the active database of the unencrypted store in the folder from, and those that were set aside, under their names.
func (s *Store) copyDatabases(ctx context.Context, from string) error {
	entries, err := os.ReadDir(filepath.Join(from, databasesName))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return folderFault(err, "store.CopyEncrypted", from)
	}
	current, err := currentDatabase(from)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		isSetAside := strings.Contains(entry.Name(), damagedMark)
		if !entry.IsDir() || entry.Name() != current && !isSetAside {
			continue
		}
		to := filepath.Join(s.cfg.Dir, databasesName, entry.Name())
		err := s.copyDatabase(ctx, filepath.Join(from, databasesName, entry.Name()), to)
		if isSetAside && (fault.Is(err, fault.Corrupt) || fault.Is(err, WrongKey)) { // Without a key, the latter is a damaged registry.
			err = os.RemoveAll(to)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// copyDatabase copies all rows of an unencrypted database to a new, encrypted one. It then reads that back, because the original is about
// to be deleted.
func (s *Store) copyDatabase(ctx context.Context, from, to string) error {
	if err := os.MkdirAll(to, folderMode); err != nil {
		return folderFault(err, "store.CopyEncrypted", to)
	}
	fresh, err := openDatabase(&s.cfg, to)
	if err != nil {
		return err
	}
	plain, copier := s.cfg, rowCopier{fresh: fresh, diskGuard: s.diskGuard}
	plain.Key = nil
	written, err := readAllRows(ctx, &plain, from, copier.put)
	if err == nil {
		err = copier.flush()
	}
	if err := errors.Join(err, writeFault(fresh.Close(), to)); err != nil {
		return err
	}
	read, err := readAllRows(ctx, &s.cfg, to, func(_, _ []byte) error { return nil })
	if err == nil && read != written || fault.Is(err, fault.Corrupt) {
		return &fault.Fault{Code: fault.Unavailable, Op: "store.CopyEncrypted", Err: err, Message: i18n.T(
			"store.encryptedCopyDiffers", "The encrypted copy of the database differs from the original. Check the disk, then try again.",
		)}
	}
	return err
}

// readAllRows opens the database in a folder, passes each row to visit in key order, and returns a digest of all of them.
func readAllRows(ctx context.Context, cfg *Config, folder string, visit func(key, value []byte) error) (sum [sha256.Size]byte, err error) {
	db, err := openDatabase(cfg, folder)
	if err != nil {
		return sum, err
	}
	digest := sha256.New()
	var stopped error // It is kept apart, because view reports other errors as damage.
	err = db.view("store.CopyEncrypted", func(txn *readTxn) error {
		return scan(txn, nil, func(key, value []byte) error {
			digest.Write(binary.BigEndian.AppendUint64(nil, uint64(len(key))<<32|uint64(len(value))))
			digest.Write(key)
			digest.Write(value)
			if stopped = errors.Join(ctx.Err(), visit(key, value)); stopped != nil {
				return errStop
			}
			return nil
		})
	})
	return [sha256.Size]byte(digest.Sum(nil)), errors.Join(stopped, err, writeFault(db.Close(), folder))
}

// copyJournal appends the complete saves in the journal of the unencrypted store in the folder from to a new, encrypted journal.
func (s *Store) copyJournal(from string) error {
	source := &journal{files: s.cfg.Files, folder: filepath.Join(from, journalName)}
	numbers, err := source.segmentNumbers()
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	seal, err := journalCipher(s.cfg.Key)
	if err != nil {
		return err
	}
	target := &journal{files: s.cfg.Files, folder: filepath.Join(s.cfg.Dir, journalName), seal: seal, random: s.cfg.Random}
	if err := target.files.MkdirAll(target.folder, folderMode); err != nil {
		return err
	}
	for _, number := range numbers {
		contents, err := source.readSegment(number)
		if err == nil {
			err = target.append(contents.saves, nil)
		}
		if err != nil {
			return errors.Join(err, target.close())
		}
	}
	return target.close()
}
