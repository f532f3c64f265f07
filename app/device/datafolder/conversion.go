package datafolder

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"holdfast/app/device/upgrade"
	"holdfast/app/device/vault"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/store"
)

// An existing folder is converted by building an encrypted copy inside it, whose name says how far the conversion has come. Each phase
// can be repeated and needs no key, so the next start undoes or completes an interrupted conversion.
const (
	conversionFolder = "encrypting"
	copyingName      = "copying"  // The copy is incomplete, and the original is untouched.
	deletingName     = "deleting" // The copy is complete, and the unencrypted files are being deleted.
	movingName       = "moving"   // The copy's files are being moved into place.
)

// unencryptedEntries are the patterns of what a conversion deletes, by the subfolder that holds them. The encrypted copy replaces it, or it
// is rebuilt. The store's folder stays, because it holds the lock.
var unencryptedEntries = map[string][]string{
	".": {
		"backup-trial", "drafts", "figures", "import-mappings.json", "imports.jsonl", "incoming", "lists", "raft", "raft.*-*T*", "search",
	},
	"device":       {"key", "key.*"},
	"store":        store.UnencryptedEntries(),
	upgrade.Folder: {upgrade.PartialCopyName},
}

// StagingDir returns the folder in which the encrypted copy is built. It has the layout of a data folder.
func (f *Folder) StagingDir() string { return f.Path(conversionFolder, copyingName) }

// UnencryptedFolders returns the paths of the folders that a conversion covers, relative to the data folder: that folder itself, its
// pre-upgrade copy, and the data folders that were set aside in it, unless they have a key of their own.
func (f *Folder) UnencryptedFolders() ([]string, error) {
	folders := []string{"."}
	for i := 0; i < len(folders); i++ {
		entries, err := os.ReadDir(f.Path(folders[i]))
		if err != nil {
			return nil, err
		}
		for _, entry := range entries {
			inner := filepath.Join(folders[i], entry.Name())
			if entry.Name() == upgrade.Folder {
				inner = filepath.Join(inner, upgrade.CopyName)
			} else if !setAsidePattern.MatchString(entry.Name()) || IsRaftLog(entry.Name()) {
				continue
			}
			if info, err := os.Stat(f.Path(inner)); errors.Is(err, fs.ErrNotExist) || err == nil && !info.IsDir() {
				continue
			}
			isEncrypted, err := vault.Exists(f.Path(inner))
			if err != nil {
				return nil, err
			}
			if !isEncrypted {
				folders = append(folders, inner)
			}
		}
	}
	return folders, nil
}

// IsRaftLog reports whether the entry of a data folder with this name is the folder of a Raft log, in use or set aside.
func IsRaftLog(name string) bool {
	return name == "raft" || strings.HasPrefix(name, "raft.") && setAsidePattern.MatchString(name)
}

// UnencryptedPaths returns the files and folders that a conversion deletes, including the temporary files that crashes left of them.
func (f *Folder) UnencryptedPaths() (paths []string, err error) {
	folders, err := f.UnencryptedFolders()
	if err != nil {
		return nil, err
	}
	for _, folder := range folders {
		for part, patterns := range unencryptedEntries {
			entries, err := os.ReadDir(f.Path(folder, part))
			if err != nil && !errors.Is(err, fs.ErrNotExist) {
				return nil, err
			}
			for _, entry := range entries {
				isOwn := part != "." || IsSitePart(entry.Name()) // People keep files of their own in data folders.
				if isOwn && matchesAny(patterns, finalName(entry.Name())) {
					paths = append(paths, f.Path(folder, part, entry.Name()))
				}
			}
		}
	}
	slices.Sort(paths)
	return paths, nil
}

func matchesAny(patterns []string, name string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		matches, _ := path.Match(pattern, name) // The patterns are well-formed.
		return matches
	})
}

// CommitConversion makes the complete copy in StagingDir durable and decides that it replaces the original, which SettleConversion then
// does. The caller holds the store's lock.
func (f *Folder) CommitConversion() error {
	err := filepath.WalkDir(f.StagingDir(), func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() {
			return diskfile.SyncFolder(path)
		}
		file, err := os.OpenFile(path, os.O_RDWR, 0)
		if err != nil {
			return err
		}
		return errors.Join(file.Sync(), file.Close())
	})
	if err == nil {
		err = diskfile.SyncFolder(f.Dir)
	}
	if err != nil {
		return err
	}
	return f.enterPhase(copyingName, deletingName)
}

// SettleConversion completes a conversion that was committed, and discards any other. It does nothing if there is none, and fails with
// fault.InUse while another process has the folder.
func (f *Folder) SettleConversion() error {
	if !exists(f.Path(conversionFolder)) {
		return nil
	}
	lock, err := store.Lock(f.Path("store"))
	if err != nil {
		return err
	}
	defer lock.Close()
	err = f.deleteUnencrypted()
	if moving := f.Path(conversionFolder, movingName); err == nil && exists(moving) {
		err = f.moveInto(moving, f.Dir)
	}
	if err == nil {
		err = f.DiscardConversion()
	}
	return fault.Wrap(err, diskfile.Code(err), "datafolder.SettleConversion", diskfile.Advice(err, i18n.T(
		"datafolder.conversionUnfinished",
		"The encryption of {{.folder}} could not be finished. Check its permissions, then start Holdfast again. No data was lost.",
		"folder", f.Dir,
	)))
}

// DiscardConversion deletes an encrypted copy that was not committed, with its secret in the keyring.
func (f *Folder) DiscardConversion() error {
	if hasVault, _ := vault.Exists(f.StagingDir()); hasVault {
		_ = vault.Discard(f.StagingDir(), f.Keys.Keyring) // A file that stays is reported below.
	}
	return os.RemoveAll(f.Path(conversionFolder))
}

// deleteUnencrypted runs the phase that deletes the original, if the conversion is in it.
func (f *Folder) deleteUnencrypted() error {
	if !exists(f.Path(conversionFolder, deletingName)) {
		return nil
	}
	paths, err := f.UnencryptedPaths()
	if err != nil {
		return err
	}
	for _, path := range paths {
		if err := errors.Join(os.RemoveAll(path), diskfile.SyncFolder(filepath.Dir(path))); err != nil {
			return err
		}
		f.StepDone("deleted " + path)
	}
	return f.enterPhase(deletingName, movingName)
}

// moveInto moves the entries of one folder into another, and merges the subfolders that both have.
func (f *Folder) moveInto(from, to string) error {
	entries, err := os.ReadDir(from)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		source, target := filepath.Join(from, entry.Name()), filepath.Join(to, entry.Name())
		if entry.IsDir() && exists(target) {
			err = f.moveInto(source, target)
		} else if err = diskfile.Rename(source, target); err == nil {
			f.StepDone("moved " + target)
		}
		if err != nil {
			return err
		}
	}
	return diskfile.SyncFolder(to)
}

// enterPhase durably renames the encrypted copy.
func (f *Folder) enterPhase(from, to string) error {
	if err := diskfile.Rename(f.Path(conversionFolder, from), f.Path(conversionFolder, to)); err != nil {
		return err
	}
	defer f.StepDone("began " + to)
	return diskfile.SyncFolder(f.Path(conversionFolder))
}

// StepDone reports a step of a conversion to AfterStep.
func (f *Folder) StepDone(step string) {
	if f.AfterStep != nil {
		f.AfterStep(step)
	}
}

// exists reports whether a path exists. One that cannot be examined counts as existing, so that using it reports the cause.
func exists(path string) bool {
	_, err := os.Lstat(path)
	return !errors.Is(err, fs.ErrNotExist)
}
