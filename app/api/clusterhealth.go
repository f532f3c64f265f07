package api

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/store"
)

// ClusterHealth reports whether the cluster can be recovered, and which problems of this device or the cluster need attention.
type ClusterHealth struct {
	Recoveries  []Recovery `json:"recoveries" doc:"past recoveries of the cluster, oldest first"`
	RecoveryKey *time.Time `json:"recoveryKey" doc:"when the recovery key was made; null when there is none"`
	MakesKeys   bool       `json:"makesKeys" doc:"the recovery key can be created on this device"`
	MayManage   bool       `json:"mayManage" doc:"the user may create backups and keys, and change the cluster's membership"`
	Backup      *Backup    `json:"backup,omitempty" doc:"the newest verified backup of this device"`
	BackupFile  string     `json:"backupFile" doc:"a suggested path for the next backup"`
	Node        bool       `json:"node" doc:"this device is a node of the Raft cluster, so its backup covers the cluster"`
	Checks      []Check    `json:"checks" nullable:"true"`
}

// Recovery is one disaster recovery of the cluster.
type Recovery struct {
	Generation string    `json:"generation"`
	At         time.Time `json:"at"`
	Device     string    `json:"device" doc:"the name of the device from which the cluster was recovered"`
}

// Renumbering is a record whose number changed when the cluster was recovered.
type Renumbering struct {
	Record Ref      `json:"record"`
	Former []string `json:"former" doc:"its former numbers, which searches still find"`
}

// RenumberedRecords lists the renumbered records, ordered by their current number.
type RenumberedRecords struct {
	Records []Renumbering `json:"records"`
}

// listRenumbered responds with the records whose number changed in a disaster recovery, and their former numbers. Numbers that a ticket
// had at another site are left out.
func (s syncRoutes) listRenumbered(_ context.Context, _ *None) (*Body[RenumberedRecords], error) {
	v, err := s.Services("api.renumbered")
	if err != nil {
		return nil, err
	}
	list := RenumberedRecords{Records: []Renumbering{}}
	for _, item := range v.Tables.Renumbered() {
		if former := numbersOfSite(item.Row.Space.Site(), item.Former); len(former) > 0 {
			list.Records = append(list.Records, Renumbering{*v.Ref(item.Row.ID), former})
		}
	}
	return Respond(list, nil)
}

// numbersOfSite drops the numbers that a ticket had at another site before it was moved, since a move is not a renumbering.
func numbersOfSite(site string, numbers []string) []string {
	if site == "" {
		return numbers // organisation-wide records have no site code in their numbers
	}
	return slices.DeleteFunc(slices.Clone(numbers), func(number string) bool { return !strings.Contains(number, "-"+site+"-") })
}

// importedSiteHint is the error message for a filter by the site from which an imported export came.
const importedSiteHint = "No records are of the site %[1]s. Those that were brought in from there are this site's now, " +
	"and are found by their old numbers: search for %[1]s."

// hasFormerNumber reports whether any record has a former number that contains part.
func hasFormerNumber(v *Services, part string) bool {
	return slices.ContainsFunc(v.Tables.Renumbered(), func(item query.Renumbered) bool {
		return slices.ContainsFunc(item.Former, func(number string) bool { return strings.Contains(number, part) })
	})
}

// The names of the checks other than the doctor's. Scripts depend on them, so names are never changed or removed.
const (
	checkBackup      = "backup"
	checkBackupAge   = "backup_age"
	checkRecoveryKey = "recovery_key"
	checkNodes       = "nodes"
	checkNode        = "node"
	checkLeader      = "no_leader"
	checkOutside     = "node_outside"
	checkDisk        = "disk"
	checkNewer       = "needs_newer"
)

// maxBackupAgeDays is the age at which the newest backup fails its check.
const maxBackupAgeDays = 7

// getClusterHealth responds with the cluster's recovery and backup status and all its health checks.
func (s syncRoutes) getClusterHealth(ctx context.Context, _ *None) (*Body[ClusterHealth], error) {
	v, err := s.Services("api.care")
	if err != nil {
		return nil, err
	}
	return Respond(buildClusterHealth(ctx, v))
}

// buildClusterHealth returns the cluster's recovery status with the recovery, membership, device and version checks. A revoked device
// gets no recovery or membership checks.
func buildClusterHealth(ctx context.Context, v *Services) (ClusterHealth, error) {
	cluster, err := v.Sync.ClusterHealth(ctx)
	if err != nil {
		return cluster, err
	}
	members, err := v.Sync.Members(ctx)
	if err != nil {
		return cluster, err
	}
	health := v.Store.Health()
	if !v.Sync.Status().Revoked { // a revoked device must neither be backed up nor recover the cluster
		cluster.Checks = slices.Concat(cluster.Checks, cluster.recoveryChecks(v.Now()), members.checks(v.Device.String()))
	}
	cluster.Checks = slices.Concat(cluster.Checks, deviceChecks(&health), newerVersionChecks(v))
	return cluster, nil
}

// newerVersionChecks returns a failed check if tentative edits need a newer version of Holdfast. Such edits stay in the queue, so it is
// enough to examine the oldest.
func newerVersionChecks(v *Services) []Check {
	n := 0
	for _, space := range v.Store.Spaces() {
		for _, edit := range v.Store.PendingAfter(space, store.PendingCursor{}, newerVersionScanLimit) {
			if v.isFromNewerVersion(edit) {
				n++
			}
		}
	}
	if n == 0 {
		return nil
	}
	return []Check{
		{
			Name:     checkNewer,
			Count:    n,
			Sentence: i18n.Verbatim("Some changes were made by a newer Holdfast and wait for it. They are kept; update Holdfast on the nodes and on this device."),
		},
	}
}

// newerVersionScanLimit is the number of tentative edits examined per space, oldest first.
const newerVersionScanLimit = 200

// recoveryChecks checks that there is a recovery key and a recent backup. Only nodes need them.
func (c *ClusterHealth) recoveryChecks(now time.Time) []Check {
	if !c.Node {
		return nil
	}
	checks := []Check{{Name: checkRecoveryKey, OK: c.RecoveryKey != nil, Sentence: i18n.Verbatim("There is a recovery key.")}}
	if c.RecoveryKey == nil {
		checks[0].Sentence = i18n.Verbatim("There is no recovery key, so nothing could be begun anew if the nodes were lost. Make one and keep it on paper.")
	}
	if c.Backup == nil {
		return append(checks, Check{Name: checkBackup, Sentence: i18n.Verbatim("No backup was ever made here. Make one on another disk.")})
	}
	age := Check{Name: checkBackupAge, Count: int(now.Sub(c.Backup.At).Hours() / 24)}
	if age.OK = age.Count < maxBackupAgeDays; age.OK {
		age.Sentence = i18n.Verbatim("The last backup is less than a week old.")
	} else {
		age.Sentence = i18n.Verbatim(fmt.Sprintf("The last backup is %d days old. Make a new one.", age.Count))
	}
	return append(checks, age)
}

// checks returns a failed check for each membership problem: this node being outside the Raft cluster, no leader, unreachable nodes
// (only on the leader) or a risky cluster size. It returns nil on a device that is not a node, or is still starting. ownID is this
// device's id.
func (m *Members) checks(ownID string) []Check {
	if m.ObservedOnly {
		return nil // a device outside the Raft cluster has too little information
	}
	leader := slices.IndexFunc(m.Members, func(item Member) bool { return item.Leader })
	if leader < 0 && m.Starting {
		return nil
	}
	if !m.Outside.IsZero() {
		return []Check{{Name: checkOutside, Sentence: m.Outside}}
	}
	if leader < 0 {
		return []Check{{
			Name: checkLeader, Count: len(m.Members),
			Sentence: i18n.Verbatim("Most of the nodes do not answer, so nothing is agreed; work goes on and is kept. Start them again; if they are gone for good, holdfast recover begins the site anew."),
		}}
	}
	var checks []Check
	for i := range m.Members {
		member := &m.Members[i]
		// Only the leader is in contact with every node.
		if !member.Healthy && m.Members[leader].ID == ownID {
			checks = append(
				checks,
				Check{
					Name:     checkNode,
					About:    member.Name,
					Sentence: i18n.Verbatim("The node " + member.Name + " does not answer. See whether it runs; if it is gone for good, remove it."),
				},
			)
		}
	}
	if !m.Warning.IsZero() && len(m.Members) > 1 {
		checks = append(checks, Check{Name: checkNodes, Count: len(m.Members), Sentence: m.Warning})
	}
	return checks
}

// corruptionCheck is the failed check for a database that was corrupted on disk while it was open.
var corruptionCheck = Check{
	Name:     "damage",
	Sentence: i18n.Verbatim("A part of the stored data is damaged. Start Holdfast again: it sets that part aside and brings back what is missing from other devices."),
}

// deviceChecks checks this device's clock, data folder, disk and database, without reading all data.
func deviceChecks(health *store.Health) []Check {
	var checks []Check
	for _, check := range []struct{ name, trouble, fine string }{
		{"clock", health.ClockSuspicion, "The clock agrees with what others wrote."},
		{"folder", health.FolderWarning, "The data folder is on a local disk."},
		{"rebuilt", rebuiltMessage(health.Rebuilt), "Nothing of the database is missing."},
	} {
		checks = append(checks, Check{
			Name: check.name, OK: check.trouble == "", Sentence: i18n.Verbatim(cmp.Or(check.trouble, check.fine)), About: health.Rebuilt,
		})
	}
	disk := Check{Name: checkDisk, OK: !health.DiskFull, Sentence: i18n.Verbatim("There is room on the disk.")}
	if health.DiskFull {
		disk.Sentence = i18n.Verbatim("The disk is full, and changes are refused until there is room. Free some space.")
	}
	checks = append(checks, disk)
	if health.TablesDamaged {
		checks = append(checks, corruptionCheck)
	}
	return checks
}
