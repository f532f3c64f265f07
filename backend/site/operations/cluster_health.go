package operations

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/store"
	"holdfast/backend/site"
)

// ClusterHealth reports whether the cluster can be recovered, and which problems of this device or the cluster need attention.
type ClusterHealth struct {
	Recoveries  []Recovery   `json:"recoveries" doc:"past recoveries of the cluster, oldest first"`
	RecoveryKey *time.Time   `json:"recoveryKey" doc:"when the recovery key was created; null if there is none"`
	MakesKeys   bool         `json:"makesKeys" doc:"the recovery key can be created on this device"`
	MayManage   bool         `json:"mayManage" doc:"the user may create backups and keys, and change the cluster's membership"`
	Backup      *Backup      `json:"backup,omitempty" doc:"the newest verified backup of this device"`
	BackupFile  string       `json:"backupFile" doc:"a suggested path for the next backup"`
	Node        bool         `json:"node" doc:"this device is a node of the Raft cluster, so its backup covers the cluster"`
	Checks      []site.Check `json:"checks" nullable:"true"`
}

// Recovery is one disaster recovery of the cluster.
type Recovery struct {
	Generation string    `json:"generation"`
	At         time.Time `json:"at"`
	Device     string    `json:"device" doc:"the name of the device from which the cluster was recovered"`
}

// The names of the checks other than the doctor's. Scripts depend on them, so names are never changed or removed.
const (
	checkBackup      = "backup"
	checkBackupAge   = "backup_age"
	checkRecoveryKey = "recovery_key"
	checkNodes       = "nodes"
	checkNode        = "node"
	checkLeader      = "no_leader"
	checkNodeContact = "node_contact"
	checkOutside     = "node_outside"
	checkDisk        = "disk"
	checkNewer       = "needs_newer"
)

// maxBackupAgeDays is the age at which the newest backup fails its check.
const maxBackupAgeDays = 7

// BuildClusterHealth returns the cluster's recovery status with the recovery, membership, device and version checks. A revoked device
// gets no recovery or membership checks.
func BuildClusterHealth(ctx context.Context, v *Monitor) (ClusterHealth, error) {
	cluster, err := v.Sync.ClusterHealth(ctx)
	if err != nil {
		return cluster, err
	}
	members, err := v.Sync.Members(ctx)
	if err != nil {
		return cluster, err
	}
	health := v.Store.Health()
	if status := v.Sync.Status(); !status.Revoked { // a revoked device must neither be backed up nor recover the cluster
		recovery := cluster.recoveryChecks(v.Now(), v.ReportedBackup())
		cluster.Checks = slices.Concat(cluster.Checks, recovery, memberChecks(&members, v.Device.String()))
		cluster.Checks = append(cluster.Checks, nodeContactChecks(&status, cluster.Checks)...)
		cluster.Checks = append(cluster.Checks, v.Backups.Checks()...)
	}
	cluster.Checks = slices.Concat(cluster.Checks, DeviceChecks(&health), newerVersionChecks(v))
	return cluster, nil
}

// nodeContactChecks returns one failed health check while this device has no working leader. It returns none if a check in others already
// reports that, in a drill, if the device's user is inactive, or if a recovery of the cluster left the device behind.
func nodeContactChecks(status *site.SyncStatus, others []site.Check) []site.Check {
	isReported := slices.ContainsFunc(others, func(check site.Check) bool {
		return check.Name == checkLeader || check.Name == checkOutside
	})
	if status.Outage == nil || status.Outage.Cause == site.OutageDrill || isReported || status.Inactive || status.LeftBehind {
		return nil
	}
	consequence := i18n.T(
		"api.checkNodeContact",
		"Your work is saved on this device and becomes final once a sync node is reachable. Ticket emails and webhooks wait until then.",
	)
	return []site.Check{{Name: checkNodeContact, Count: status.Waiting, Sentence: i18n.Join(" ", status.Outage.Sentence, consequence)}}
}

// newerVersionChecks returns a failed check if tentative edits need a newer version of Holdfast. Such edits stay in the queue, so it is
// enough to examine the oldest.
func newerVersionChecks(v *Monitor) []site.Check {
	n := 0
	for _, space := range v.Store.Spaces() {
		for _, edit := range v.Store.PendingAfter(space, store.PendingCursor{}, newerVersionScanLimit) {
			if v.IsFromNewerVersion(edit) {
				n++
			}
		}
	}
	if n == 0 {
		return nil
	}
	return []site.Check{{Name: checkNewer, Count: n, Sentence: i18n.T(
		"api.checkNewerEdits",
		"Some edits were made by a newer version of Holdfast and cannot be applied yet. They are kept; update Holdfast on the nodes and on this device.",
	)}}
}

// newerVersionScanLimit is the number of tentative edits examined per space, oldest first.
const newerVersionScanLimit = 200

// recoveryChecks returns two health checks, passed or failed: that there is a recovery key, and that the newest backup is less than a week
// old. reported is the time of any node's newest backup, or nil. It returns nil on a device that is not a node.
func (c *ClusterHealth) recoveryChecks(now time.Time, reported *time.Time) []site.Check {
	if !c.Node {
		return nil
	}
	checks := []site.Check{{
		Name: checkRecoveryKey, OK: c.RecoveryKey != nil, Sentence: i18n.T("api.checkRecoveryKey", "There is a recovery key."),
	}}
	if c.RecoveryKey == nil {
		checks[0].Sentence = i18n.T(
			"api.checkNoRecoveryKey",
			"There is no recovery key, so the cluster cannot be recovered if its nodes are lost. Create one and keep it on paper.",
		)
	}
	newest := reported
	if c.Backup != nil && (newest == nil || c.Backup.At.After(*newest)) {
		newest = &c.Backup.At
	}
	if newest == nil || newest.IsZero() {
		return append(checks, site.Check{
			Name:     checkBackup,
			Sentence: i18n.T("api.checkNoBackup", "This device has never been backed up. Create a backup on another disk."),
		})
	}
	age := site.Check{Name: checkBackupAge, Count: int(now.Sub(*newest).Hours() / 24)}
	if age.OK = age.Count < maxBackupAgeDays; age.OK {
		age.Sentence = i18n.T("api.checkBackupRecent", "The last backup is less than a week old.")
	} else {
		age.Sentence = i18n.N(
			"api.checkBackupOld", age.Count, "The last backup is {{.count}} day old. Create a new one.",
			"The last backup is {{.count}} days old. Create a new one.",
		)
	}
	return append(checks, age)
}

// memberChecks returns one failed check if this node is outside the Raft cluster or there is no leader. Otherwise it reports unreachable
// nodes (only on the leader) and, if there are several nodes, a risky cluster size or a node without a vote. It returns nil on a device
// that is not a node, or is still starting. ownID is this device's id.
func memberChecks(m *site.Members, ownID string) []site.Check {
	if m.ObservedOnly {
		return nil // a device outside the Raft cluster has too little information
	}
	leader := slices.IndexFunc(m.Members, func(item site.Member) bool { return item.Leader })
	if leader < 0 && m.Starting {
		return nil
	}
	if !m.Outside.IsZero() {
		return []site.Check{{Name: checkOutside, Sentence: m.Outside}}
	}
	if leader < 0 {
		return []site.Check{{
			Name: checkLeader, Count: len(m.Members),
			Sentence: i18n.T(
				"api.checkNoQuorum",
				"Most of the nodes are not responding, so no edits are committed. You can keep working, and your work is saved. Restart the nodes; if they are permanently lost, recover the cluster with holdfast recover.",
			),
		}}
	}
	var checks []site.Check
	for i := range m.Members {
		member := &m.Members[i]
		// Only the leader is in contact with every node.
		if !member.Healthy && m.Members[leader].ID == ownID {
			checks = append(checks, site.Check{Name: checkNode, About: member.Name, Sentence: i18n.T(
				"api.checkNodeDown",
				"The node {{.name}} is not responding. Check that it is running; if it is permanently lost, remove it.", "name",
				member.Name,
			)})
		}
	}
	if !m.Warning.IsZero() && len(m.Members) > 1 {
		checks = append(checks, site.Check{Name: checkNodes, Count: len(m.Members), Sentence: m.Warning})
	}
	return checks
}

// corruptionCheck is the failed check for a database that was corrupted on disk while it was open.
var corruptionCheck = site.Check{
	Name: "damage",
	Sentence: i18n.T(
		"api.checkDamage",
		"Part of the stored data is damaged. Restart Holdfast: it quarantines the damaged part and restores missing data from other devices.",
	),
}

// DeviceChecks checks this device's clock, data folder, disk and database, without reading all data.
func DeviceChecks(health *store.Health) []site.Check {
	var checks []site.Check
	for _, check := range []struct {
		name          string
		trouble, fine i18n.Text
	}{
		{"clock", health.ClockSuspicion, i18n.T("api.checkClock", "The clock is consistent with those of other devices.")},
		{"folder", health.FolderWarning, i18n.T("api.checkFolder", "The data folder is on a local disk.")},
		{"rebuilt", rebuiltMessage(health.Rebuilt), i18n.T("api.checkDatabase", "The database is complete.")},
	} {
		result := site.Check{Name: check.name, OK: check.trouble.IsZero(), Sentence: check.trouble, About: health.Rebuilt}
		if result.OK {
			result.Sentence = check.fine
		}
		checks = append(checks, result)
	}
	checks = append(checks, diskCheck(health))
	if health.TablesDamaged {
		checks = append(checks, corruptionCheck)
	}
	if health.PurgeWaiting {
		checks = append(checks, site.Check{Name: "purge", OK: true, Sentence: i18n.T(
			"api.checkPurge",
			"Erased content is still in this device's files. Its removal starts after at most {{.minutes}} minutes, or when Holdfast is closed.",
			"minutes", int(store.PurgeDelayMax.Minutes()),
		)})
	}
	return checks
}

// rebuiltMessage tells the user where the files of a corrupt database were moved. It returns the empty text if folder is empty.
func rebuiltMessage(folder string) i18n.Text {
	if folder == "" {
		return i18n.Text{}
	}
	return i18n.T(
		"api.rebuilt",
		"Part of the stored data was damaged. It is being restored from this device's log and from other devices; the damaged files are kept in {{.folder}}.",
		"folder", folder,
	)
}

// GetClusterHealth returns the cluster's recovery and backup status and all its health checks, followed by those of the jobs and
// the records. The status route leaves the latter out, because scripts take a failed check there for a fault of the device.
func GetClusterHealth(ctx context.Context, v *Monitor) (ClusterHealth, error) {
	health, err := BuildClusterHealth(ctx, v)
	health.Checks = slices.Concat(health.Checks, v.Jobs.Checks(), v.RecordChecks(ctx))
	return health, err
}
