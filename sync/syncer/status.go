package syncer

import (
	"bytes"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/session"
)

// State summarises the sync status.
type State string

// The states.
const (
	UpToDate State = "up_to_date" // nothing is undecided here, and a peer has all that this device has
	Syncing  State = "sharing"    // data is being transferred
	Waiting  State = "waiting"    // peers have all that this device has; some of it is not decided yet
	Offline  State = "cut_off"    // no peer is reachable; on a node, there is no leader
	Paused   State = "paused"     // "Work offline"
)

// Status is the sync status of this device.
type Status struct {
	State   State
	Since   time.Time // when Offline or Paused began; zero otherwise
	Waiting int       // edits that are not decided yet
	Peers   []PeerStatus
	// Import is the progress of a first sync, or nil if none is running.
	Import   *ImportProgress
	Inactive bool // a node said that this device's person is inactive
	// Alert is the cluster's warning about a restored node, whichever node raised it.
	Alert session.Alert
	// Outage is set while this device has no working leader, even if it syncs with other desktops.
	Outage Outage
	// Uploading and Downloading are true while files are on their way. State describes only the edits.
	Uploading, Downloading bool
}

// PeerStatus is one other device.
type PeerStatus struct {
	Device       record.DeviceID
	Name         string
	Address      string // where it was last reached, or is said to be; may be empty
	Role         enrol.Role
	Person       record.ID
	Connected    bool
	LastExchange time.Time  // zero: never
	Covered      bool       // it has confirmed that it holds everything that this device holds; only while Connected
	LastError    *PeerError // why it could not be reached last, or nil
	// HistoryMismatches counts the sessions of this run that ended because the histories differ. Unlike LastError, it outlasts the next
	// connection, which may follow within a second.
	HistoryMismatches int
}

// PeerError is the code and user-facing message of a failure to sync with a peer.
type PeerError struct {
	Code     fault.Code
	Sentence i18n.Text
}

// equal reports whether two errors, either of which may be nil, have the same code and wording.
func (e *PeerError) equal(other *PeerError) bool {
	if e == other || e == nil || other == nil {
		return e == other
	}
	return e.Code == other.Code && e.Sentence.String() == other.Sentence.String()
}

// Status recomputes and returns the sync status, and notifies the listeners if it has changed.
func (s *Syncer) Status() Status {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := s.currentStatus()
	if s.publishStatus(now) {
		s.wakeSupervisor() // this status may be a transient one from the middle of a step
	}
	return now
}

// publishStatus stores the status and notifies the listeners if it has changed, and reports whether it has. The caller holds mu.
func (s *Syncer) publishStatus(now Status) bool {
	if s.status.looksSame(&now) {
		return false
	}
	s.status = now
	for c := range s.listeners {
		wakeup.Signal(c)
	}
	return true
}

// Changes returns a channel that is signalled when the status changes, and a function that unsubscribes.
func (s *Syncer) Changes() (<-chan struct{}, func()) {
	c := make(chan struct{}, 1)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.listeners[c] = struct{}{}
	return c, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.listeners, c)
	}
}

// PeerCommit returns the commit number that a connected peer reports for a space, or zero if unknown.
func (s *Syncer) PeerCommit(device record.DeviceID, space record.Space) uint64 {
	for _, item := range s.Spaces(device) {
		if item.Space == space {
			return item.Theirs.Commit
		}
	}
	return 0
}

// Spaces returns the progress of this device and a connected peer in each shared space. It returns nil without a session, or while the
// peer withholds its commits, because the gap then says nothing about their histories.
func (s *Syncer) Spaces(device record.DeviceID) []session.SpaceStatus {
	s.mu.Lock()
	defer s.mu.Unlock()
	if t := s.sessions[device]; t != nil && !t.withheld {
		return t.session.Status().Spaces
	}
	return nil
}

// currentStatus recomputes the status. On the way it updates the peers' progress, the alerts, the stall and outage detection and the time
// since when the device is offline, and tells peers about a lost leader. The caller holds mu.
func (s *Syncer) currentStatus() Status {
	for _, t := range s.sessions {
		s.recordSessionStatus(t)
	}
	now := s.cfg.Wall()
	status := Status{Waiting: s.cfg.Store.PendingCount(), Peers: s.peerStatuses(), Import: s.importProgress(now), Inactive: s.Inactive()}
	status.Uploading, status.Downloading = s.fileTransfers()
	status.Alert = s.updateAlerts()
	s.detectStall(status.Waiting, now)
	status.Outage = s.updateOutage(status.Waiting, now)
	s.announceLeaderLoss()
	s.avoidLeaderlessNodes(status.Outage, now)
	connected := s.isConnected()
	switch {
	case connected:
		s.offlineSince = time.Time{}
	case s.offlineSince.IsZero():
		s.offlineSince = now
	}
	switch {
	case s.paused:
		status.State, status.Since = Paused, s.pausedAt
	case status.Outage.Cause == OutageDrill:
		status.State, status.Since = Offline, status.Outage.Since
	case !connected && now.Sub(s.offlineSince) >= offlineGrace:
		status.State, status.Since = Offline, s.offlineSince
	case !connected, !s.isInSync():
		status.State = Syncing
	case status.Waiting > 0 && s.cfg.Raft != nil:
		status.State = Syncing
	case status.Waiting > 0:
		status.State = Waiting
	default:
		status.State = UpToDate
	}
	return status
}

// importProgress sums the snapshot imports of all sessions, adds that as a sample to the meter and returns the meter's progress.
// Without an import it resets the meter and returns nil.
func (s *Syncer) importProgress(now time.Time) *ImportProgress {
	var records, total uint64
	for _, t := range s.sessions {
		for _, item := range t.session.Status().Spaces {
			records, total = records+item.ImportedRecords, total+item.TotalRecords
		}
	}
	if total == 0 {
		s.imports = importMeter{}
		return nil
	}
	s.imports.update(now, records, total)
	progress := s.imports.current
	return &progress
}

// isConnected reports whether there is a live session or, on a Raft member, whether there is a leader. A session in which the peer
// withholds its data, because this device's user is inactive, does not count.
func (s *Syncer) isConnected() bool {
	if s.cfg.Raft != nil {
		return !s.cfg.Raft.Leader().Leader.IsZero()
	}
	for _, t := range s.sessions {
		if t.session.Status().Live && !t.withheld {
			return true
		}
	}
	return false
}

// isInSync reports whether some peer has everything that this device has, and no peer is known to have more. A session that is quiet or
// congested proves nothing, and one with a node leaves the answer in doubt. It is always true on a Raft member.
func (s *Syncer) isInSync() bool {
	if s.cfg.Raft != nil {
		return true
	}
	isCovered := false
	for _, t := range s.sessions {
		status := t.session.Status()
		if !status.Live {
			continue
		}
		isStale := status.Congested || t.quiet.hasExpired()
		if !t.withheld && (status.Behind || isStale && t.peer.Role == enrol.Node) {
			return false
		}
		isCovered = isCovered || status.Covered && !status.Behind && !isStale
	}
	return isCovered
}

// fileTransfers reports whether files are on their way. A node's serving of files is routine, and is left out. The caller holds mu.
func (s *Syncer) fileTransfers() (uploading, downloading bool) {
	for _, t := range s.sessions {
		if status := t.session.Status(); status.Live {
			uploading, downloading = uploading || status.Uploading && s.cfg.Raft == nil, downloading || status.Downloading
		}
	}
	return uploading, downloading
}

// peerStatuses returns the status of every known peer, sorted by device ID. A session that carries data in only one direction because a
// user is inactive does not count as connected. The caller holds mu.
func (s *Syncer) peerStatuses() []PeerStatus {
	all := make([]PeerStatus, 0, len(s.peers))
	for device, p := range s.peers {
		item := PeerStatus{
			Device: device, Name: p.Name, Role: p.Role, Person: p.Person, LastExchange: p.Exchanged, LastError: p.lastError,
			HistoryMismatches: p.mismatches,
		}
		item.Address = p.displayAddress()
		if t := s.sessions[device]; t != nil {
			item.Connected = t.session.Status().Live && !t.withheld && !t.uploadsOnly
			item.Covered = item.Connected && p.covered
			if t.address != "" {
				item.Address = t.address
			}
		}
		all = append(all, item)
	}
	slices.SortFunc(all, func(a, b PeerStatus) int { return bytes.Compare(a.Device[:], b.Device[:]) })
	return all
}

// looksSame reports whether two statuses look the same to users. Exchange times change constantly and are ignored.
func (s *Status) looksSame(other *Status) bool {
	if (s.Import == nil) != (other.Import == nil) || s.Import != nil && *s.Import != *other.Import {
		return false
	}
	return s.State == other.State && s.Since.Equal(other.Since) && s.Waiting == other.Waiting && s.Inactive == other.Inactive &&
		s.Uploading == other.Uploading && s.Downloading == other.Downloading &&
		s.Alert == other.Alert && s.Outage.Cause == other.Outage.Cause && s.Outage.Since.Equal(other.Outage.Since) &&
		slices.EqualFunc(s.Peers, other.Peers, func(a, b PeerStatus) bool {
			return a.Device == b.Device && a.Name == b.Name && a.Address == b.Address && a.Role == b.Role && a.Connected == b.Connected &&
				a.Covered == b.Covered && a.LastError.equal(b.LastError)
		})
}
