package syncer

import (
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/enrol"
	"holdfast/sync/session"
)

// OutageCause says why this device's edits are not being committed.
type OutageCause string

// The causes of an outage.
const (
	OutageNoNode   OutageCause = "no_node"   // this desktop reaches no node, although it may reach other desktops
	OutageNoLeader OutageCause = "no_leader" // this Raft member knows no leader, or none of this desktop's nodes does
	OutageStalled  OutageCause = "stalled"   // a node is connected, but has committed none of the waiting edits for stalledAfter
	OutagePaused   OutageCause = "paused"    // the user works offline
	OutageDrill    OutageCause = "drill"     // this desktop ignores the nodes for a drill, and they work
)

// Outage is a period in which this device has no working leader. The zero value means that there is none.
type Outage struct {
	Cause OutageCause
	// Since is the last contact with a node or leader, which may precede this run of the program. For OutageStalled it is the time
	// since when edits have waited.
	Since time.Time
}

// IsZero reports whether there is no outage.
func (o Outage) IsZero() bool { return o.Cause == "" }

// leaderContact is what the syncer observes about its way to the leader at one moment.
type leaderContact struct {
	isRaftMember bool
	isReachable  bool // a Raft member knows a leader, or a desktop has a session with a node that reports no loss of it
	hasNode      bool // a desktop has a session with a node, with or without a leader
	isPaused     bool
	isSimulated  bool // the nodes answer, but a drill keeps this desktop from them
	hasWaiting   bool // there are tentative edits
	isImporting  bool // a snapshot is being downloaded, and the outcomes of those edits can only follow it
	// isDecidable reports whether a leader could decide any of them. It reads the store, so it is called only after a long wait.
	isDecidable func() bool
}

// outageTracker derives the current Outage from a series of observations. It is not safe for concurrent use.
type outageTracker struct {
	current      Outage
	lastContact  time.Time // when the leader was last known to be reachable
	wasReachable bool
	wasPaused    bool
	changedAt    time.Time // when wasReachable or wasPaused last changed, which begins the grace period
	waitingSince time.Time // since when edits have waited without any commit; zero if none are waiting
}

// newOutageTracker returns a tracker of periods without a working leader, which starts out of contact. lastContact is the last contact with
// a node in an earlier run; now replaces it if it is zero or in the future.
func newOutageTracker(lastContact, now time.Time) outageTracker {
	if lastContact.IsZero() || lastContact.After(now) {
		lastContact = now
	}
	return outageTracker{lastContact: lastContact, changedAt: now}
}

// update records this device's present contact with the leader and returns the current outage, which is zero if there is none. A lost
// connection counts only after offlineGrace, because starting, switching nodes and elections take a moment. A new connection gets the same
// time to commit the edits that have waited for it.
func (t *outageTracker) update(c leaderContact, now time.Time) Outage {
	if c.isReachable || t.wasReachable {
		t.lastContact = now
	}
	if c.isReachable != t.wasReachable || c.isPaused != t.wasPaused || now.Before(t.changedAt) {
		t.wasReachable, t.wasPaused, t.changedAt = c.isReachable, c.isPaused, now
	}
	if !c.hasWaiting || c.isImporting {
		t.waitingSince = time.Time{}
	} else if t.waitingSince.IsZero() || now.Before(t.waitingSince) {
		t.waitingSince = now
	}
	t.current = t.classify(c, now)
	return t.current
}

// classify returns the cause and start of the outage that the present contact with the leader amounts to: sync is paused, there has been no
// node or no leader for offlineGrace, or decidable edits have waited for stalledAfter. It is zero otherwise, and always on a Raft member
// that has a leader. update must have recorded c first.
func (t *outageTracker) classify(c leaderContact, now time.Time) Outage {
	isSettled := now.Sub(t.changedAt) >= offlineGrace
	switch {
	case c.isReachable && c.isRaftMember:
		return Outage{}
	case c.isPaused && !c.isReachable:
		return Outage{OutagePaused, t.lastContact}
	case c.isSimulated && !c.isReachable:
		return Outage{OutageDrill, t.lastContact}
	case !c.isReachable && isSettled && (c.isRaftMember || c.hasNode):
		return Outage{OutageNoLeader, t.lastContact}
	case !c.isReachable && isSettled:
		return Outage{OutageNoNode, t.lastContact}
	}
	isOverdue := !t.waitingSince.IsZero() && now.Sub(t.waitingSince) >= stalledAfter
	if isOverdue && (isSettled || t.current.Cause == OutageStalled) && c.isDecidable() {
		return Outage{OutageStalled, t.waitingSince}
	}
	return Outage{}
}

// recordCommit notes that a commit has arrived, which restarts the time after which waiting edits count as a stalled leader.
func (t *outageTracker) recordCommit() { t.waitingSince = time.Time{} }

// noLeaderSince returns since when this device has had no working leader, without waiting for the grace period, or zero if it has one.
func (t *outageTracker) noLeaderSince() time.Time {
	if !t.wasReachable && t.current.IsZero() {
		return t.lastContact
	}
	return t.current.Since
}

// mayBeginOutage reports whether time alone can begin an outage, so that the syncer must observe again without an event.
func (t *outageTracker) mayBeginOutage() bool {
	return t.current.IsZero() && (!t.wasReachable || !t.waitingSince.IsZero())
}

// NoLeaderSince returns since when this device has had no working leader, or zero if it has one. Unlike Status.Outage it allows no grace
// period. After a restart, the time may precede the start of the program.
func (s *Syncer) NoLeaderSince() time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.updateOutage(s.cfg.Store.PendingCount(), s.cfg.Wall())
	return s.outages.noLeaderSince()
}

// IsLeaderless reports whether an edit that is saved now will stay tentative, because this device has no working leader.
func (s *Syncer) IsLeaderless() bool { return !s.NoLeaderSince().IsZero() }

// updateOutage records this device's present contact with the leader, and returns the current outage, which is zero if there is none.
// waiting is the number of tentative edits. The caller holds mu.
func (s *Syncer) updateOutage(waiting int, now time.Time) Outage {
	hasNode, hasLeader := s.nodeContact()
	return s.outages.update(leaderContact{
		isRaftMember: s.cfg.Raft != nil, isReachable: hasLeader, hasNode: hasNode, isPaused: s.paused, hasWaiting: waiting > 0,
		isImporting: s.isImporting(), isDecidable: s.hasDecidableEdit, isSimulated: s.drill.isSimulated(),
	}, now)
}

// nodeContact reports whether a desktop has a live session with a node, and whether this device or such a node knows a leader. The caller
// holds mu.
func (s *Syncer) nodeContact() (hasNode, hasLeader bool) {
	if s.cfg.Raft != nil {
		return false, s.isConnected()
	}
	for _, t := range s.sessions {
		if status := t.session.Status(); !s.paused && t.peer.Role == enrol.Node && !t.withheld && status.Live {
			hasNode, hasLeader = true, hasLeader || !status.NoLeader
		}
	}
	return hasNode, hasLeader
}

// isImporting reports whether a session is downloading a snapshot. The caller holds mu.
func (s *Syncer) isImporting() bool {
	for _, t := range s.sessions {
		status := t.session.Status()
		if status.Live && slices.ContainsFunc(status.Spaces, func(space session.SpaceStatus) bool { return space.TotalRecords > 0 }) {
			return true
		}
	}
	return false
}

// announceLeaderLoss makes a node's sessions tell their peers when it loses or regains its leader, because an idle desktop has no other
// way to notice a lost quorum. The caller holds mu.
func (s *Syncer) announceLeaderLoss() {
	if noLeader := s.cfg.Raft != nil && !s.isConnected(); s.noLeader.Swap(noLeader) != noLeader {
		s.pollSessions()
	}
}

// decidableScanLimit is the number of tentative edits that hasDecidableEdit examines in each space, oldest first.
const decidableScanLimit = 200

// hasDecidableEdit reports whether a working leader would decide any of the oldest decidableScanLimit tentative edits of each space. It
// would not decide one that needs a missing record or a newer release, one from a device that a restore has removed, or the later edits
// of the same incarnation.
func (s *Syncer) hasDecidableEdit() bool {
	for _, space := range s.cfg.Store.Spaces() {
		examined := map[record.Incarnation]bool{}
		for _, edit := range s.cfg.Store.PendingAfter(space, store.PendingCursor{}, decidableScanLimit) {
			if !examined[edit.ID.Incarnation] && s.cfg.Devices.KeyOf(edit.ID.Device) != nil && record.Ready(s.cfg.Store, edit) {
				return true
			}
			examined[edit.ID.Incarnation] = true
		}
	}
	return false
}

// lastNodeContact returns when this desktop last exchanged data with a node, or zero if it never has or is a Raft member.
func (s *Syncer) lastNodeContact() time.Time {
	var last time.Time
	for _, p := range s.peers {
		if s.cfg.Raft == nil && p.Role == enrol.Node && p.Exchanged.After(last) {
			last = p.Exchanged
		}
	}
	return last
}
