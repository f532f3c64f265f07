package recovery

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"holdfast/app/cluster"
	"holdfast/app/datafolder"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/store"
	"holdfast/sync/backup"
	"holdfast/sync/enrol"
)

// Restoring says how a backup is restored.
type Restoring struct {
	File    string
	Key     string // the recovery key of the time of the backup
	Device  string // what the new device is called; the computer's name when empty
	Anyway  bool   // although other nodes answer
	Encrypt bool   // the folder, with the keyring or the passphrase of the configuration's keys
}

// Restore makes a new device of a backup in an empty data folder: the first node of the cluster in a new generation, as Recover does. Faults: those of
// backup.Restore, of Recover and of the vault; fault.Conflict (the folder is not empty).
func Restore(ctx context.Context, c Config, how Restoring) (Recovered, error) {
	if err := c.complete("program.Restore"); err != nil {
		return Recovered{}, err
	}
	return newRecovery(c).restore(ctx, how)
}

// unrestored lies in a folder while a restore is under way: whoever finds it knows that the folder holds nothing that is not in the backup.
const unrestored = "restore-unfinished"

func (r *recovery) restore(ctx context.Context, how Restoring) (Recovered, error) {
	key, err := enrol.ParseRecoveryKey(how.Key)
	if err != nil {
		return Recovered{}, err
	}
	if how.Device, err = cluster.ParseDeviceName(how.Device); err != nil {
		return Recovered{}, err
	}
	if err := r.emptyFolder(); err != nil {
		return Recovered{}, err
	}
	r.config.AfterStep("folder made")
	if err := r.fill(ctx, how, key); err != nil {
		// What was filled in so far is no data folder that could be gone on with.
		return Recovered{}, errors.Join(err, os.RemoveAll(r.folder.Dir))
	}
	r.config.AfterStep("filled")
	if err := errors.Join(r.run(ctx, how.Key), r.store.Close()); err != nil {
		return r.done, err
	}
	r.config.AfterStep("recovered")
	if err := os.Remove(r.folder.Path(unrestored)); err != nil {
		return r.done, fault.Wrap(
			err,
			diskfile.Code(err),
			"program.Restore",
			"The file "+unrestored+" in the data folder cannot be removed. The restore is done: remove it yourself, then start Holdfast.",
		)
	}
	return r.done, diskfile.SyncFolder(r.folder.Dir)
}

// neverUsed reports whether nothing but a new device's key lies in a data folder, as after a start on it that came to nothing.
func neverUsed(folder string) bool {
	parts, err := os.ReadDir(folder)
	if err != nil || len(parts) != 1 || parts[0].Name() != "device" {
		return false
	}
	kept, err := os.ReadDir(filepath.Join(folder, "device"))
	return err == nil && !slices.ContainsFunc(kept, func(file fs.DirEntry) bool { return !strings.HasPrefix(file.Name(), "key") })
}

// emptyFolder makes the folder, or empties it of what an interrupted restore left.
func (r *recovery) emptyFolder() error {
	const op = "program.Restore"
	p := r.folder
	left, err := os.ReadDir(p.Dir)
	if err == nil && len(left) > 0 {
		if _, err := os.Stat(p.Path(unrestored)); err != nil && !neverUsed(p.Dir) {
			return fault.New(fault.Conflict, op, "The folder "+p.Dir+" is not empty. Restore into a new one; nothing was changed.")
		}
	}
	for _, entry := range left {
		if entry.Name() == unrestored {
			continue
		}
		if err := os.RemoveAll(p.Path(entry.Name())); err != nil {
			return fault.Wrap(
				err,
				diskfile.Code(err),
				op,
				"What an interrupted restore left in "+p.Dir+" cannot be removed. Restore into another folder.",
			)
		}
	}
	err = os.MkdirAll(p.Dir, 0o700)
	if err == nil {
		err = diskfile.Replace(p.Path(unrestored), nil, 0o600)
	}
	if err == nil {
		err = os.MkdirAll(p.Path("device"), 0o700)
	}
	return fault.Wrap(err, fault.ReadOnly, op, "The data folder "+p.Dir+" cannot be made. Choose another with --data.")
}

// CheckRestoreFinished refuses a folder that a restore has not finished with.
func CheckRestoreFinished(p *datafolder.Folder) error {
	if _, err := os.Stat(p.Path(unrestored)); err != nil {
		return nil
	}
	return fault.New(
		fault.Conflict,
		"program.Open",
		"A restore into the folder "+p.Dir+" was interrupted. Run holdfast restore on it again; it begins anew from the backup.",
	)
}

// fill makes the device and its store, and reads the backup into it.
func (r *recovery) fill(ctx context.Context, how Restoring, key enrol.RecoveryKey) (err error) {
	p := r.folder
	if r.done.Recovery, err = p.Encrypt(how.Encrypt, ""); err != nil {
		return err
	}
	if err := p.LoadDevice(); err != nil {
		return err
	}
	r.store, err = store.Open(ctx, p.StoreConfig(r.config.Kinds))
	if err != nil {
		return err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, r.store.Close())
		}
	}()
	identity, err := key.FileIdentity()
	if err != nil {
		return err
	}
	r.config.AfterStep("store made")
	head, err := backup.Restore(ctx, how.File, identity, r.store)
	if err != nil {
		return err
	}
	r.config.AfterStep("data restored")
	if err := r.enrolAnew(ctx, &head, key, cmp.Or(how.Device, cluster.DefaultDeviceName())); err != nil {
		return err
	}
	return r.checkLost(ctx, how.Anyway)
}

// enrolAnew gives the new device a name and a certificate of the backup's cluster.
func (r *recovery) enrolAnew(ctx context.Context, head *backup.Head, key enrol.RecoveryKey, name string) error {
	p := r.folder
	sealed, err := desk.SealedAuthority(r.store)
	if err != nil {
		return err
	}
	authority, err := key.OpenAuthority(sealed, p.Random)
	if err != nil {
		return err
	}
	identity := enrol.Identity{Role: enrol.Node, Name: name, Person: head.Person, Sites: []string{head.Site}}
	certificate, err := authority.Issue(identity, p.Device.PublicKey(), []string{"localhost", "127.0.0.1"}, p.Wall())
	if err != nil {
		return err
	}
	r.membership = &enrol.Membership{
		Cluster: authority.Cluster(), ClusterName: authority.ClusterName(), Certificate: certificate, Authority: authority.Certificate(), Joined: p.Wall().UTC(),
	}
	if r.trust, err = enrol.NewCredentials(p.Device, r.membership, nil); err != nil {
		return err
	}
	return r.learn(ctx, head.Statements)
}
