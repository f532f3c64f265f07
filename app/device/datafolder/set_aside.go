package datafolder

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"holdfast/app/device/vault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// SetAside returns the paths of the old copies that repairs, recoveries, rollbacks and finished rejoins have left in the folder.
func (f *Folder) SetAside() ([]string, error) {
	entries, err := os.ReadDir(f.Dir)
	if err != nil {
		return nil, err
	}
	var paths []string
	for _, entry := range entries {
		if entry.Name() == "rejoin.json" { // the rejoin still needs what it has set aside
			return nil, nil
		}
		if setAsidePattern.MatchString(entry.Name()) {
			paths = append(paths, f.Path(entry.Name()))
		}
	}
	patterns := []string{"raft/log.before-*"}
	for _, damaged := range store.DamagedPatterns {
		patterns = append(patterns, path.Join("store", damaged))
	}
	for _, pattern := range patterns {
		names, _ := fs.Glob(os.DirFS(f.Dir), pattern) // only a malformed pattern fails
		for _, name := range names {
			paths = append(paths, f.Path(filepath.FromSlash(name)))
		}
	}
	return paths, nil
}

// IsOldCopy reports whether a rejoin or a rollback has set this folder aside.
func (f *Folder) IsOldCopy() bool {
	name := filepath.Base(f.Dir)
	return setAsidePattern.MatchString(name) && formerFolderPattern.MatchString(name)
}

// RemoveSetAside deletes one of the copies of SetAside. A rejoin or a rollback has set a whole data folder aside, which may hold work that
// exists nowhere else. rescue gets the store of such a copy first, and prevents its deletion by failing.
func (f *Folder) RemoveSetAside(ctx context.Context, aside string, kinds record.Catalogue, rescue func(*store.Store) error) error {
	if filepath.Dir(aside) != f.Dir || !formerFolderPattern.MatchString(filepath.Base(aside)) {
		return os.RemoveAll(aside)
	}
	former := *f
	former.Dir = aside
	nested, err := former.SetAside()
	for _, inner := range nested {
		err = errors.Join(err, former.RemoveSetAside(ctx, inner, kinds, rescue))
	}
	if err == nil {
		err = former.withStore(ctx, kinds, rescue)
	}
	if err != nil {
		return err
	}
	return former.removeParts()
}

// withStore opens the store of a folder that was set aside, if it has one, and passes it to use. f.Key is that of the folder around it,
// which also opens what a rollback has left.
func (f *Folder) withStore(ctx context.Context, kinds record.Catalogue, use func(*store.Store) error) error {
	if _, err := os.Stat(f.Path("store")); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	isEncrypted, err := vault.Exists(f.Dir)
	if err != nil {
		return err
	}
	if !isEncrypted {
		f.Key = nil
	}
	if err = f.LoadDevice(); err != nil && isEncrypted {
		if err = f.Unlock(Keys{Keyring: f.Keys.Keyring, Passphrase: f.Keys.Passphrase}); err == nil {
			err = f.LoadDevice()
		}
	}
	if err != nil {
		return err
	}
	config := f.StoreConfig(kinds)
	config.IsTemporary = true
	opened, err := store.Open(ctx, config)
	if err != nil {
		return ExplainWrongKey(err)
	}
	return errors.Join(use(opened), opened.Close())
}

// removeParts deletes what Holdfast has created in the folder, and then the folder unless people keep files of their own in it.
func (f *Folder) removeParts() error {
	entries, err := os.ReadDir(f.Dir)
	if err != nil {
		return err
	}
	var parts []string
	for _, entry := range entries {
		if IsPart(entry.Name()) {
			parts = append(parts, entry.Name())
		}
	}
	slices.SortFunc(parts, CompareDeletionOrder)
	for _, name := range parts {
		if err := os.RemoveAll(f.Path(name)); err != nil {
			return err
		}
	}
	if len(parts) < len(entries) {
		return nil
	}
	return os.Remove(f.Dir)
}
