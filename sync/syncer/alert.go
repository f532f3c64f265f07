package syncer

import (
	"time"

	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/session"
)

// alertMemory is how long a node's alert counts without a session. It outlasts the longest wait between two attempts, because a device
// whose history has diverged never gets beyond the Hello.
const alertMemory = 2 * backoffMax

// nodeAlert is what a node reported last.
type nodeAlert struct {
	alert session.Alert
	at    time.Time
}

// alertView is what the alert of a device depends on.
type alertView struct {
	own      session.Alert
	isMember bool // of the Raft cluster
	isLeader bool
	leader   record.DeviceID
	live     map[record.DeviceID]session.Alert // of the nodes with a live session
	recent   map[record.DeviceID]session.Alert // of the other nodes, within alertMemory
}

// displayed returns the lost-commit alert that users see. A follower shows the leader's, or else its own, and a desktop the highest of its
// connected nodes, or else of recent ones. A leader without an alert of its own shows its connected nodes', capped at AlertUnresolved.
func (v *alertView) displayed() session.Alert {
	switch {
	case v.isLeader && v.own == session.AlertNone:
		// A former leader holds the evidence, which does not stop this one.
		return min(highestAlert(v.live), session.AlertUnresolved)
	case v.isMember:
		if alert := max(v.live[v.leader], v.recent[v.leader]); alert != session.AlertNone {
			return alert
		}
		return v.own
	case len(v.live) > 0:
		return highestAlert(v.live)
	}
	return highestAlert(v.recent)
}

// sentTo returns the alert to send to a peer of the role. A follower sends other nodes only its own, so that no alert circles among
// them after its cause has ended.
func (v *alertView) sentTo(role enrol.Role) session.Alert {
	if v.isLeader || v.isMember && role != enrol.Node {
		return v.displayed()
	}
	return v.own
}

// highestAlert returns the most severe of the nodes' warnings about lost commits, or AlertNone if there is none.
func highestAlert(alerts map[record.DeviceID]session.Alert) (highest session.Alert) {
	for _, alert := range alerts {
		highest = max(highest, alert)
	}
	return highest
}

// SetAlert sets the warning about lost commits that this node raises from its own evidence.
func (s *Syncer) SetAlert(alert session.Alert) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.ownAlert != alert {
		s.ownAlert = alert
		s.wakeSupervisor()
	}
}

// recordAlert remembers the alert that a node reported, with the time, and wakes the supervisor.
func (s *Syncer) recordAlert(node record.DeviceID, alert session.Alert) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.alerts[node] = nodeAlert{alert, s.cfg.Wall()}
	s.wakeSupervisor()
}

// updateAlerts chooses the alerts for nodes and desktops, makes the sessions send them if they changed, and returns the one that users
// see. The caller holds mu.
func (s *Syncer) updateAlerts() session.Alert {
	v := s.alertView()
	toNodes, toDesktops := uint64(v.sentTo(enrol.Node)), uint64(v.sentTo(enrol.Desktop))
	nodesChanged, desktopsChanged := s.nodesAlert.Swap(toNodes) != toNodes, s.desktopsAlert.Swap(toDesktops) != toDesktops
	if nodesChanged || desktopsChanged {
		s.pollSessions()
	}
	return v.displayed()
}

// alertFor returns the alert that updateAlerts last chose for peers of a role.
func (s *Syncer) alertFor(role enrol.Role) session.Alert {
	if role == enrol.Node {
		return session.Alert(s.nodesAlert.Load())
	}
	return session.Alert(s.desktopsAlert.Load())
}

// alertView collects the warnings about lost commits that this device, its connected nodes and recently connected ones have raised,
// together with this device's Raft role. The caller holds mu.
func (s *Syncer) alertView() alertView {
	v := alertView{own: s.ownAlert, live: map[record.DeviceID]session.Alert{}, recent: map[record.DeviceID]session.Alert{}}
	if s.cfg.Raft != nil {
		leader := s.cfg.Raft.Leader()
		v.isMember, v.isLeader, v.leader = true, leader.Self, leader.Leader
	}
	for node, reported := range s.alerts {
		if t := s.sessions[node]; t != nil && t.session.Status().Live {
			v.live[node] = reported.alert
		} else if s.cfg.Wall().Sub(reported.at).Abs() < alertMemory {
			v.recent[node] = reported.alert
		}
	}
	return v
}
