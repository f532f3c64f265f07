package recovery

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"filippo.io/age"

	"holdfast/app/device/datafolder"
	"holdfast/app/node/cluster"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/store"
	"holdfast/sync/backup"
	"holdfast/sync/enrol"
)

// RestoreOptions are the options of Restore.
type RestoreOptions struct {
	File   string
	Key    string // the recovery key that was valid when the backup was made
	Device string // the new device's name; the computer's name when empty
	Anyway bool   // restores even though other nodes answer
	// Encrypt requires a folder that is encrypted with the keyring or passphrase in Folder.Keys, and NoEncryption declines one. With
	// neither, a desktop's backup is restored encrypted if the keyring works.
	Encrypt, NoEncryption bool
	// NumberGap is how many numbers of each kind and site are skipped; cluster.DefaultNumberGap if nil.
	NumberGap *uint32
	// Download, if set, opens the backup in place of File.
	Download func(context.Context) (io.ReadCloser, error)
}

// readInto restores the backup that the options name into an empty store.
func (o RestoreOptions) readInto(ctx context.Context, key age.Identity, into *store.Store) (backup.Header, error) {
	if o.Download == nil {
		return backup.Restore(ctx, o.File, key, into)
	}
	source, err := o.Download(ctx)
	if err != nil {
		return backup.Header{}, err
	}
	defer source.Close()
	return backup.RestoreFrom(ctx, source, key, into)
}

// Restore creates a new device from a backup in an empty data folder, and makes it the first node of a new generation, as Recover does.
// Faults: those of backup.Restore, Recover and the vault; fault.Conflict (the folder is not empty).
func Restore(ctx context.Context, c Config, options RestoreOptions) (Recovered, error) {
	if err := c.complete("program.Restore"); err != nil {
		return Recovered{}, err
	}
	return newRecovery(c).restore(ctx, options)
}

// restoreMarker is a file that exists while a restore is unfinished. A folder that has it holds nothing that is not in the backup.
const restoreMarker = "restore-unfinished"

// restore fills the folder from the backup, begins a new generation and removes the restore marker. If the backup cannot be loaded or
// other nodes answer, it deletes the folder.
func (r *recovery) restore(ctx context.Context, options RestoreOptions) (Recovered, error) {
	key, err := enrol.ParseRecoveryKey(options.Key)
	if err != nil {
		return Recovered{}, err
	}
	if options.Device, err = cluster.ParseDeviceName(options.Device); err != nil {
		return Recovered{}, err
	}
	if err := r.prepareFolder(); err != nil {
		return Recovered{}, err
	}
	r.config.AfterStep("folder made")
	if err := r.loadBackup(ctx, options, key); err != nil {
		// A partly filled folder is of no use.
		return Recovered{}, errors.Join(err, os.RemoveAll(r.folder.Dir))
	}
	r.config.AfterStep("filled")
	if err := errors.Join(r.refound(ctx, options.Key, options.NumberGap), r.store.Close()); err != nil {
		return r.result, err
	}
	r.config.AfterStep("recovered")
	if err := os.Remove(r.folder.Path(restoreMarker)); err != nil {
		return r.result, fault.Wrap(
			err,
			diskfile.Code(err),
			"program.Restore",
			i18n.T(
				"recovery.markerStays",
				"The restore has finished, but the file {{.file}} in the data folder cannot be deleted. Delete it manually, then start Holdfast.",
				"file", restoreMarker,
			),
		)
	}
	return r.result, diskfile.SyncFolder(r.folder.Dir)
}

// isUnused reports whether a data folder holds only a new device's key and web view, as after a start that never set up a site.
func isUnused(folder string) bool {
	parts, err := os.ReadDir(folder)
	parts = slices.DeleteFunc(parts, func(part fs.DirEntry) bool { return part.Name() == datafolder.WebViewFolder })
	if err != nil || len(parts) != 1 || parts[0].Name() != "device" {
		return false
	}
	deviceFiles, err := os.ReadDir(filepath.Join(folder, "device"))
	return err == nil && !slices.ContainsFunc(deviceFiles, func(file fs.DirEntry) bool { return !strings.HasPrefix(file.Name(), "key") })
}

// prepareFolder creates the folder, or clears what an interrupted restore or an unused first run left, and marks the restore as
// unfinished. It fails with fault.Conflict if the folder holds anything else.
func (r *recovery) prepareFolder() error {
	const op = "program.Restore"
	p := r.folder
	entries, err := os.ReadDir(p.Dir)
	if err == nil && len(entries) > 0 {
		if _, err := os.Stat(p.Path(restoreMarker)); err != nil && !isUnused(p.Dir) {
			return fault.New(
				fault.Conflict, op,
				i18n.T(
					"recovery.folderNotEmpty", "The folder {{.folder}} is not empty. Restore into a new folder. Nothing was changed.",
					"folder", p.Dir,
				),
			)
		}
	}
	for _, entry := range entries {
		if entry.Name() == restoreMarker {
			continue
		}
		if err := os.RemoveAll(p.Path(entry.Name())); err != nil {
			return fault.Wrap(
				err,
				diskfile.Code(err),
				op,
				i18n.T(
					"recovery.leftovers",
					"The files that an interrupted restore left in {{.folder}} cannot be deleted. Restore into another folder.", "folder",
					p.Dir,
				),
			)
		}
	}
	err = os.MkdirAll(p.Dir, 0o700)
	if err == nil {
		err = diskfile.Replace(p.Path(restoreMarker), nil, 0o600)
	}
	if err == nil {
		err = os.MkdirAll(p.Path("device"), 0o700)
	}
	return fault.Wrap(
		err, fault.ReadOnly, op,
		i18n.T("recovery.cannotCreate", "The data folder {{.folder}} cannot be created. Choose another with --data.", "folder", p.Dir),
	)
}

// CheckRestoreFinished fails with fault.Conflict if a restore into the folder was interrupted.
func CheckRestoreFinished(p *datafolder.Folder) error {
	if _, err := os.Stat(p.Path(restoreMarker)); err != nil {
		return nil
	}
	return fault.New(
		fault.Conflict,
		"program.Open",
		i18n.T(
			"recovery.restoreInterrupted",
			"A restore into the folder {{.folder}} was interrupted. Run holdfast restore on it again; it will start over from the backup.",
			"folder", p.Dir,
		),
	)
}

// loadBackup creates the device and its store, reads the backup into it, issues the device a certificate and checks that no other node
// answers. The store stays open only on success.
func (r *recovery) loadBackup(ctx context.Context, options RestoreOptions, key enrol.RecoveryKey) (err error) {
	p := r.folder
	if r.result.Recovery, err = p.Encrypt(options.wantsEncryption(ctx, p, key), ""); err != nil {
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
	head, err := options.readInto(ctx, identity, r.store)
	if err != nil {
		return err
	}
	r.config.AfterStep("data restored")
	if err := r.enrolNewDevice(ctx, &head, key, cmp.Or(options.Device, cluster.DefaultDeviceName())); err != nil {
		return err
	}
	return r.checkNoNodeAnswers(ctx, head.NodeAddresses, options.Anyway)
}

// enrolNewDevice issues the new device a node certificate of the backup's cluster, and saves the backup's recovery statements.
func (r *recovery) enrolNewDevice(ctx context.Context, head *backup.Header, key enrol.RecoveryKey, name string) error {
	p := r.folder
	sealed, err := membership.SealedAuthority(r.store)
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
		Cluster: authority.Cluster(), ClusterName: authority.ClusterName(), Certificate: certificate, Authority: authority.Certificate(),
		Joined: p.Wall().UTC(),
	}
	if r.trust, err = enrol.NewCredentials(p.Device, r.membership, nil); err != nil {
		return err
	}
	return r.learnRecoveries(ctx, head.Statements)
}
