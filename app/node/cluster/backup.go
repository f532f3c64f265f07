package cluster

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"path/filepath"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/membership"
	"holdfast/backend/site/operations"
	"holdfast/sync/backup"
	"holdfast/sync/syncer"
)

// lastBackupKey is the metadata key of this device's newest verified backup.
const lastBackupKey = "backup/last"

// Backup writes what this device holds, except damaged attachments, to a file encrypted to the recovery key, and verifies the file by
// restoring it. It then saves it as the newest backup and tells the cluster which commits it covers. It fails without the permission to
// manage the cluster, for a relative path, without a recovery key, or while another backup runs.
func (s *Service) Backup(ctx context.Context, file string) (operations.Backup, error) {
	const op = "program.Backup"
	if err := s.checkMayManage(ctx, op); err != nil {
		return operations.Backup{}, err
	}
	if !filepath.IsAbs(file) {
		return operations.Backup{}, fault.New(
			fault.Invalid, op, i18n.T("cluster.backupPath", "Enter an absolute path for the backup, such as /mnt/backup/holdfast.age."),
		)
	}
	if !s.backupMu.TryLock() {
		return operations.Backup{}, fault.New(fault.Unavailable, op, backup.AlreadyRunning)
	}
	defer s.backupMu.Unlock()
	return BackupSource{s}.createAndRecord(ctx, file, func(request backup.Request) (backup.Result, error) {
		request.File = file
		return backup.Create(ctx, request)
	})
}

// BackupSource gives scheduled backups access to this device's data.
type BackupSource struct{ service *Service }

// NewBackupSource returns the source for a running service.
func NewBackupSource(s *Service) BackupSource { return BackupSource{s} }

// Authorise fails unless the operator may manage backups.
func (b BackupSource) Authorise(ctx context.Context) error {
	return b.service.checkMayManage(ctx, "cluster.Backups")
}

// CheckReady fails without a recovery key, and on a device that no longer belongs to the cluster, whose outdated backups would look like
// the newest ones.
func (b BackupSource) CheckReady() error {
	if b.service.IsFenced() || b.service.Status().Revoked {
		return fault.New(fault.Forbidden, "cluster.Backups", i18n.T(
			"backup.deviceExcluded", "This device no longer belongs to the cluster. Schedule the backups on one of its nodes.",
		))
	}
	_, err := b.recipient()
	return err
}

// recipient returns the public half of the recovery key.
func (b BackupSource) recipient() (ed25519.PublicKey, error) {
	const op = "program.Backup"
	recipient, err := membership.BackupRecipient(b.service.replica.Store)
	if err != nil {
		return nil, err
	}
	if len(recipient) != ed25519.PublicKeySize {
		return nil, fault.New(
			fault.NotFound,
			op,
			i18n.T(
				"cluster.backupNeedsKey",
				"Backups are encrypted with the cluster's recovery key, and none has been created yet. Create one by running holdfast recovery-key on a node.",
			),
		)
	}
	return recipient, nil
}

// backupCreator stores and verifies the requested backup, under a name of its choice.
type backupCreator = func(backup.Request) (backup.Result, error)

// BackUp waits for a manual backup to finish, calls create, and records the result as Backup does.
func (b BackupSource) BackUp(ctx context.Context, location string, create backupCreator) (operations.Backup, error) {
	b.service.backupMu.Lock()
	defer b.service.backupMu.Unlock()
	return b.createAndRecord(ctx, location, create)
}

// createAndRecord calls create, saves the result as the newest backup and announces it. The caller holds backupMu.
func (b BackupSource) createAndRecord(ctx context.Context, file string, create backupCreator) (operations.Backup, error) {
	a, replica := b.service, b.service.replica
	recipient, err := b.recipient()
	if err != nil {
		return operations.Backup{}, err
	}
	own, now := replica.Trust.Membership(), replica.wall().UTC()
	result, err := create(backup.Request{
		Store: replica.Store, Recipient: recipient, Scratch: replica.folder.Path(BackupTrialFolder),
		Head: backup.Header{
			Cluster: own.Cluster.String(), ClusterName: own.ClusterName, Authority: own.Authority,
			Site: replica.Actor().Site, Person: replica.Actor().Person, Made: now.Unix(), Statements: replica.Generations.Statements(),
			NodeAddresses: syncer.NodeAddresses(replica.Store),
		},
	})
	if err != nil {
		return operations.Backup{}, err
	}
	view := operations.Backup{
		File: file, At: now, Bytes: result.Bytes, Files: result.Blobs, Waiting: int(result.Head.Pending),
		Spaces: len(result.Head.Frontiers),
	}
	view.DamagedFiles = result.Damaged
	raw, err := json.Marshal(view)
	if err != nil {
		return operations.Backup{}, err
	}
	if err := replica.Store.SetMeta(ctx, lastBackupKey, raw); err != nil {
		return view, err
	}
	a.warnOnError(
		ctx, "the backup's position could not be recorded; the next backup will record it",
		membership.AnnounceBackup(ctx, replica.Desk, replica.Maintainer(), result.Head.Frontiers),
	)
	return view, nil
}

// BackupTrialFolder is the folder in which a backup is restored to verify it.
const BackupTrialFolder = "backup-trial"

// lastBackup returns this device's newest verified backup, or nil.
func (s *Service) lastBackup() *operations.Backup {
	raw, err := s.replica.Store.Meta(lastBackupKey)
	if err != nil || raw == nil {
		return nil
	}
	view := &operations.Backup{}
	if json.Unmarshal(raw, view) != nil {
		return nil
	}
	return view
}
