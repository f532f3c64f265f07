package session

// Alert is a node's warning about a restore from an old copy. It is only displayed and never affects a decision. It is sent in Hello
// and Progress.
type Alert uint64

// The alerts. Where nodes disagree, the highest one is shown. Numbers are only ever appended.
const (
	AlertNone       Alert = 0
	AlertUnresolved Alert = 1 // commits are missing, and the leader issues numbers nevertheless
	AlertRecovering Alert = 2 // the leader has stopped while it recovers them
	AlertStopped    Alert = 3 // the leader has stopped and needs an administrator
	AlertNodesApart Alert = 4 // the nodes have different commits
)

// reportAlert returns this device's current warning about lost commits, for a Hello or Progress message, and records it as sent.
func (s *Session) reportAlert() Alert {
	if s.cfg.Alert != nil {
		s.sentAlert = s.cfg.Alert()
	}
	return s.sentAlert
}

// handleAlert stores the peer's warning about lost commits in the peer's status. It calls Config.OnAlert only if the peer is a node.
func (s *Session) handleAlert(alert Alert) {
	s.peer.Alert = alert
	if s.cfg.Trusted && s.cfg.OnAlert != nil {
		s.cfg.OnAlert(alert)
	}
}

// reportNoLeader returns whether this device is a node without a leader, for a Hello or Progress message, and records that as sent.
func (s *Session) reportNoLeader() bool {
	s.sentNoLeader = s.cfg.NoLeader != nil && s.cfg.NoLeader()
	return s.sentNoLeader
}
