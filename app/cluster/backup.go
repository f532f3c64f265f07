package cluster

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"path/filepath"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/sync/backup"
)

// lastBackupName is where the newest proven backup of this device is remembered among the store's named values.
const lastBackupName = "backup/last"

// Backup writes everything that this device holds into a file, encrypted to the recovery key, and proves it by restoring it.
func (sh Admin) Backup(ctx context.Context, file string) (api.Backup, error) {
	const op = "program.Backup"
	s := sh.replica
	if err := sh.mayManage(op); err != nil {
		return api.Backup{}, err
	}
	if !filepath.IsAbs(file) {
		return api.Backup{}, fault.New(fault.Invalid, op, "The backup needs a whole path, such as /mnt/backup/holdfast.age.")
	}
	recipient, err := desk.BackupRecipient(s.Store)
	if err != nil {
		return api.Backup{}, err
	}
	if len(recipient) != ed25519.PublicKeySize {
		return api.Backup{}, fault.New(
			fault.NotFound,
			op,
			"Backups are encrypted to the cluster's recovery key, and none was made yet. Make one with holdfast recovery-key, on a node.",
		)
	}
	if !sh.backing.TryLock() {
		return api.Backup{}, fault.New(fault.Unavailable, op, "A backup is being made already. Wait until it is done.")
	}
	defer sh.backing.Unlock()
	membership, now := s.Trust.Membership(), s.wall().UTC()
	made, err := backup.Make(ctx, backup.Making{
		Store: s.Store, Recipient: recipient, File: file, Scratch: s.folder.Path(BackupTrialFolder),
		Head: backup.Head{
			Cluster: membership.Cluster.String(), ClusterName: membership.ClusterName, Authority: membership.Authority, Site: s.Actor().Site, Person: s.Actor().Person,
			Made: now.Unix(), Statements: s.Book.Statements(),
		},
	})
	if err != nil {
		return api.Backup{}, err
	}
	view := api.Backup{File: file, At: now, Bytes: made.Bytes, Files: made.Blobs, Waiting: int(made.Head.Pending), Spaces: len(made.Head.Frontiers)}
	view.DamagedFiles = made.Damaged
	raw, err := json.Marshal(view)
	if err != nil {
		return api.Backup{}, err
	}
	if err := s.Store.SetMeta(ctx, lastBackupName, raw); err != nil {
		return view, err
	}
	sh.try(ctx, "how far the backup goes could not be told to the others; the next one tells", s.Desk.Cluster().AnnounceBackup(ctx, s.Maintainer(), made.Head.Frontiers))
	return view, nil
}

// BackupTrialFolder is the folder in which a backup is restored to prove it.
const BackupTrialFolder = "backup-trial"

// lastBackup gives the newest proven backup of this device, or nil.
func (sh Admin) lastBackup() *api.Backup {
	raw, err := sh.replica.Store.Meta(lastBackupName)
	if err != nil || raw == nil {
		return nil
	}
	view := &api.Backup{}
	if json.Unmarshal(raw, view) != nil {
		return nil
	}
	return view
}
