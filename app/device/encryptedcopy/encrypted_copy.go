// Package encryptedcopy builds the encrypted copy of an existing data folder. Package datafolder puts it in place of the original.
package encryptedcopy

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"holdfast/app/device/datafolder"
	"holdfast/app/device/drafts"
	"holdfast/app/device/vault"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/store"
	"holdfast/backend/exchange/imports"
	"holdfast/sync/enrol"
	"holdfast/sync/node"
)

// Copy is an encrypted copy that has its key.
type Copy struct {
	Key          []byte
	RecoveryCode string

	folder *datafolder.Folder
}

// Begin checks that disk has room for a copy of the folder, and creates its key, protected by the passphrase or else by the keyring. The
// folder's store must be open in this process, which keeps others out. If Begin fails, nothing has changed.
func Begin(folder *datafolder.Folder, passphrase string, disk store.FileSystem) (*Copy, error) {
	err := folder.DiscardConversion()
	if err == nil {
		err = checkSpace(folder, disk)
	}
	if err != nil {
		return nil, explain(err, folder.Dir)
	}
	c, options := &Copy{folder: folder}, vault.Options{Passphrase: passphrase}
	c.Key, c.RecoveryCode, err = vault.Create(folder.StagingDir(), options, folder.Keys.Keyring, folder.Random)
	if err != nil {
		return nil, errors.Join(err, folder.DiscardConversion())
	}
	folder.StepDone("created the key")
	return c, nil
}

// reserveBytes is left free for the store, which refuses attachments and then other writes when it has less.
const reserveBytes = 96 << 20

// checkSpace fails with fault.DiskFull unless everything that is replaced fits on the disk a second time.
func checkSpace(folder *datafolder.Folder, disk store.FileSystem) error {
	paths, err := folder.UnencryptedPaths()
	if err != nil {
		return err
	}
	needed := uint64(reserveBytes)
	for _, path := range paths {
		// The running program replaces files meanwhile, so those that cannot be examined count as empty.
		_ = filepath.Walk(path, func(_ string, info fs.FileInfo, err error) error {
			if err == nil {
				needed += uint64(info.Size())
			}
			return nil
		})
	}
	if status := store.CheckDisk(disk, folder.Dir, needed); status.Full {
		return fault.New(fault.DiskFull, "encryptedcopy.Begin", i18n.T(
			"datafolder.noRoomToEncrypt",
			"Encryption needs room for a second copy of the data. Free {{.size}} MiB on the disk that holds {{.folder}}, then try again. Nothing was changed.",
			"size", status.NeededBytes>>20+1, "folder", folder.Dir,
		))
	}
	return nil
}

// Commit fills the copy and commits it. The store must be closed by now, and the folder's SettleConversion must follow, even after an
// error. The copy keeps its recovery code until somebody confirms having written it down, so that a kill cannot lose the code.
func (c *Copy) Commit(ctx context.Context) error {
	f := c.folder
	lock, err := store.Lock(f.Path("store"))
	if err != nil {
		return err
	}
	defer lock.Close()
	// Another process may have had the folder since the store was closed, and discarded the key.
	if _, err := vault.Open(f.StagingDir(), vault.Credentials{Recovery: c.RecoveryCode}); err != nil {
		return err
	}
	folders, err := f.UnencryptedFolders()
	if err != nil {
		return explain(err, f.Dir)
	}
	for _, folder := range folders {
		err := c.copyFolder(ctx, f.Path(folder), filepath.Join(f.StagingDir(), folder))
		if folder != "." && (fault.Is(err, fault.Corrupt) || fault.Is(err, store.WrongKey) || fault.Is(err, enrol.DeviceKeySealed)) {
			return fault.Wrap(err, fault.Corrupt, "encryptedcopy.Commit", i18n.T(
				"datafolder.olderCopyUnreadable",
				"The older copy of the data in {{.folder}} is damaged and cannot be encrypted. Delete that folder or move it to a safe place, then try again. Nothing was changed.",
				"folder", f.Path(folder),
			))
		}
		if err != nil {
			return explain(err, f.Dir)
		}
	}
	err = c.draftsIn(f.StagingDir(), c.Key).SaveUnconfirmedSecrets(drafts.Secrets{RecoveryCode: c.RecoveryCode}, f.Wall())
	if err == nil {
		err = f.CommitConversion()
	}
	return explain(err, f.Dir)
}

// copyFolder copies the parts that a data folder has and that an encrypted one protects. Caches are left out, and rebuilt later.
func (c *Copy) copyFolder(ctx context.Context, from, to string) error {
	entries, err := os.ReadDir(from)
	if err == nil {
		err = os.MkdirAll(to, 0o700)
	}
	if err != nil {
		return err
	}
	for _, entry := range entries {
		source, target := filepath.Join(from, entry.Name()), filepath.Join(to, entry.Name())
		switch name := entry.Name(); {
		case name == "device":
			err = c.copyKeys(from, to)
		case name == "drafts":
			err = c.draftsIn(from, nil).CopyTo(c.draftsIn(to, c.Key))
		case name == "imports.jsonl":
			err = imports.CopyJournalWithoutNames(source, target)
		case name == "store":
			config := c.folder.StoreConfig(nil)
			config.Dir, config.Key = target, c.Key
			err = c.copyStore(ctx, source, config)
		case datafolder.IsRaftLog(name):
			err = node.CopyEncrypted(source, target, c.Key)
			if name != "raft" && fault.Is(err, fault.Corrupt) { // That is why it was set aside.
				err = os.RemoveAll(target)
			}
		default:
			continue
		}
		if err := errors.Join(err, ctx.Err()); err != nil {
			return err
		}
		c.folder.StepDone("copied " + source)
	}
	return nil
}

// copyStore copies a store. One that was set aside is locked first, because commands can open it like any other.
func (c *Copy) copyStore(ctx context.Context, from string, to store.Config) error {
	if from != c.folder.Path("store") {
		lock, err := store.Lock(from)
		if err != nil {
			return err
		}
		defer lock.Close()
	}
	return store.CopyEncrypted(ctx, from, to)
}

// copyKeys encrypts the device key of the data folder from. A folder that was set aside also gets the vault, to open on its own.
func (c *Copy) copyKeys(from, to string) error {
	if err := os.MkdirAll(filepath.Join(to, "device"), 0o700); err != nil {
		return err
	}
	if to != c.folder.StagingDir() {
		if err := vault.Copy(c.folder.StagingDir(), to); err != nil {
			return err
		}
	}
	return enrol.CopyDeviceEncrypted(filepath.Join(from, "device", "key"), filepath.Join(to, "device", "key"), c.Key, c.folder.Random)
}

func (c *Copy) draftsIn(folder string, key []byte) *drafts.Drafts {
	return drafts.New(drafts.Config{Dir: filepath.Join(folder, "drafts"), Key: key, Random: c.folder.Random, Log: c.folder.Log})
}

// explain gives an error of the file system a code and advice. It returns nil, faults and cancellations unchanged.
func explain(err error, folder string) error {
	if _, isFault := errors.AsType[*fault.Fault](err); isFault || errors.Is(err, context.Canceled) {
		return err
	}
	return diskfile.Wrap(err, "encryptedcopy", i18n.T(
		"datafolder.encryptionFailed",
		"The data in {{.folder}} could not be encrypted. Check its permissions and the disk, then try again. No data was lost.",
		"folder", folder,
	))
}
