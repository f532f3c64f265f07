package health

import (
	"maps"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
)

// The names of the checks. Metrics, scripts and alert rules depend on them, so they never change.
const (
	Reachable      = "reachable"
	Quorum         = "quorum"
	Replication    = "replication"
	Unsynced       = "unsynced"
	DiskSpace      = "disk"
	Database       = "database"
	Certificate    = "certificate"
	Backup         = "backup"
	Mail           = "mail"
	BackupSchedule = "backup_schedule"
	Pages          = "pages"
)

// State is the result of a check.
type State string

// The states. A check is Unknown if there is no current sample to judge by.
const (
	OK      State = "ok"
	Failing State = "failing"
	Unknown State = "unknown"
)

// The thresholds at which checks fail.
const (
	maxLagAge          = time.Minute
	maxLagCommits      = 10_000
	maxUnsyncedAge     = 15 * time.Minute
	maxMailAge         = time.Hour
	maxBackupAge       = 7 * 24 * time.Hour
	minCertificateLife = 14 * 24 * time.Hour
	// A disk needs a twentieth of its size free, but at least minFreeBytes, and never more than ampleFreeBytes.
	minFreeBytes, ampleFreeBytes = 1_000_000_000, 10_000_000_000
)

// Check is the result of one check, of a node or of the whole cluster.
type Check struct {
	Name  string
	Node  *Node // nil for the cluster
	State State
	Value i18n.Text // what was measured, in a few words
	// IsAdvisory marks a failure that is shown, but opens no incident.
	IsAdvisory bool
	// IsUnused marks a check that passes only because its feature is not set up.
	IsUnused bool

	certificate certificateFinding
}

// Report is the health of a cluster as of its newest observation. On a device that is offline, it is thus the last known health.
type Report struct {
	AsOf       time.Time // zero if no node has ever reported
	Nodes      []Node
	Leader     *Node // nil if no current sample is from a leader
	LastBackup time.Time
	Checks     []Check
}

// Evaluate runs all checks on the nodes' latest observations.
func Evaluate(nodes []Node) *Report {
	r := &Report{Nodes: nodes}
	for i := range nodes {
		if nodes[i].At.After(r.AsOf) {
			r.AsOf = nodes[i].At
		}
		if nodes[i].LastBackup.After(r.LastBackup) {
			r.LastBackup = nodes[i].LastBackup
		}
	}
	for i := range nodes {
		if node := &nodes[i]; r.isCurrent(node) && node.IsLeader && (r.Leader == nil || node.At.After(r.Leader.At)) {
			r.Leader = node
		}
	}
	r.Checks = []Check{r.backupCheck(), r.mailCheck()}
	for i := range nodes {
		r.Checks = append(r.Checks, r.nodeChecks(&nodes[i])...)
	}
	return r
}

// IsStale reports whether no node has reported recently.
func (r *Report) IsStale(now time.Time) bool { return now.Sub(r.AsOf).Abs() >= StaleAfter }

// ExpireIfStale withdraws what a stale report claims about the present: no check passes, no node leads, and the last backup keeps ageing.
// No further check fails, because this device cannot tell whether the nodes are lost or it is offline itself.
func (r *Report) ExpireIfStale(now time.Time) {
	if !r.IsStale(now) {
		return
	}
	r.Leader = nil
	for i := range r.Checks {
		check := &r.Checks[i]
		if check.Name == Backup && !r.LastBackup.IsZero() {
			check.Value = backupText(max(0, now.Sub(r.LastBackup)))
		}
		if check.State != OK {
			continue
		}
		check.State, check.Value = Unknown, lastKnownText(check.Value)
		if check.Name == Reachable || check.Name == Quorum {
			check.Value = unknownText
		}
	}
}

// isCurrent reports whether a node was still reporting at the time of the report.
func (r *Report) isCurrent(node *Node) bool {
	return !node.At.IsZero() && r.AsOf.Sub(node.At) < StaleAfter
}

// judged returns a check that has passed or failed.
func judged(name string, isOK bool, value i18n.Text) Check {
	if isOK {
		return Check{Name: name, State: OK, Value: value}
	}
	return Check{Name: name, State: Failing, Value: value}
}

// unknown returns a check without a result.
func unknown(name string) Check { return Check{Name: name, State: Unknown, Value: unknownText} }

// nodeChecks returns the checks of one node. What it has measured itself is unknown once it is silent or unreachable.
func (r *Report) nodeChecks(node *Node) []Check {
	checks := []Check{
		r.reachabilityCheck(node),
		judged(Quorum, node.HasQuorum, yesNo(node.HasQuorum)),
		judged(Replication, node.Lag.Age < maxLagAge && node.Lag.Count < maxLagCommits, backlogText(node.Lag)),
		judged(Unsynced, node.Unsynced.Age < maxUnsyncedAge, backlogText(node.Unsynced)),
		diskCheck(node.Disk),
		judged(Database, !node.IsDamaged, databaseText(node.IsDamaged)),
		r.certificateCheck(&node.Sample),
		scheduleCheck(node.Schedule),
	}
	for i := range checks {
		if i > 0 && (!r.isCurrent(node) || checks[0].State == Failing) {
			checks[i] = unknown(checks[i].Name)
		}
		checks[i].Node = node
	}
	return checks
}

// reachabilityCheck takes the leader's word. Without a leader, a silent node fails only if another reports the loss of the quorum,
// because a laptop that has just connected has not heard from every node yet.
func (r *Report) reachabilityCheck(node *Node) Check {
	if r.Leader != nil {
		if isReachable, isMember := r.Leader.Reachable[node.ID]; isMember {
			return judged(Reachable, isReachable, yesNo(isReachable))
		}
	}
	isQuorumLost := r.Leader == nil &&
		slices.ContainsFunc(r.Nodes, func(other Node) bool { return r.isCurrent(&other) && !other.HasQuorum })
	if isCurrent := r.isCurrent(node); isCurrent || isQuorumLost {
		return judged(Reachable, isCurrent, yesNo(isCurrent))
	}
	return unknown(Reachable)
}

// scheduleCheck judges a node's scheduled backups. A node without a schedule passes, because another node may make the backups.
func scheduleCheck(schedule Schedule) Check {
	check := judged(BackupSchedule, !schedule.IsFailing, scheduleText(schedule))
	check.IsUnused = schedule == Schedule{}
	return check
}

// diskCheck judges the free space of a node's disk.
func diskCheck(disk Disk) Check {
	if disk.Size == 0 && !disk.IsFull {
		return unknown(DiskSpace)
	}
	return judged(DiskSpace, !disk.IsFull && disk.Free >= min(max(disk.Size/20, minFreeBytes), ampleFreeBytes), diskText(disk))
}

// certificateCheck reports a failed renewal, or else the first certificate that is about to expire, or else the next expiry.
func (r *Report) certificateCheck(sample *Sample) Check {
	expiries := sample.Certificates
	if sample.Gateway.Problem != "" {
		return r.judgedCertificate(sample, GatewayCertificate, false)
	}
	if len(expiries) == 0 {
		return unknown(Certificate)
	}
	names := slices.Sorted(maps.Keys(expiries))
	slices.SortStableFunc(names, func(a, b string) int { return expiries[a].Compare(expiries[b]) })
	expiring := slices.IndexFunc(names, func(name string) bool { return expiries[name].Sub(r.AsOf) < sample.warningPeriod(name) })
	return r.judgedCertificate(sample, names[max(0, expiring)], expiring < 0)
}

// judgedCertificate returns a certificate check that is about the named certificate.
func (r *Report) judgedCertificate(sample *Sample, name string, isOK bool) Check {
	expiry := sample.Certificates[name]
	finding := certificateFinding{name: name, expiry: expiry, hasExpired: !expiry.IsZero() && r.AsOf.After(expiry), gateway: sample.Gateway}
	check := judged(Certificate, isOK, finding.value())
	check.certificate = finding
	return check
}

// backupCheck judges the newest backup of any node, since each covers the cluster. The lack of a first backup is advisory on a new cluster,
// and on a desktop, where people try Holdfast with the sample data.
func (r *Report) backupCheck() Check {
	age := max(0, r.AsOf.Sub(r.LastBackup))
	isRecent := !r.LastBackup.IsZero() && age < maxBackupAge
	if !isRecent && (r.AsOf.IsZero() || slices.ContainsFunc(r.Nodes, func(node Node) bool { return node.At.IsZero() })) {
		return unknown(Backup) // the node that has never reported may be the one that makes the backups
	}
	if !r.LastBackup.IsZero() {
		return judged(Backup, isRecent, backupText(age))
	}
	isOverdue := slices.ContainsFunc(r.Nodes, func(node Node) bool { return !node.IsDesktop && r.AsOf.Sub(node.Joined) >= maxBackupAge })
	return Check{Name: Backup, State: Failing, Value: noBackupText, IsAdvisory: !isOverdue}
}

// mailCheck judges the mail queue as the leader sees it, which is the node that sends.
func (r *Report) mailCheck() Check {
	if r.Leader == nil {
		return unknown(Mail)
	}
	return judged(Mail, r.Leader.Mail.Age < maxMailAge, backlogText(r.Leader.Mail))
}
