package session

// Alert is a node's warning about a restore from an old copy. It is only shown to people: nothing is decided by it. It travels in Hello and
// Progress under keys that earlier releases ignore.
type Alert uint64

// The alerts. Where nodes disagree, the highest one is shown. Numbers are only ever appended.
const (
	AlertNone       Alert = 0
	AlertUnresolved Alert = 1 // commits are missing, and the leader issues numbers nevertheless
	AlertRecovering Alert = 2 // the leader has stopped while it recovers them
	AlertStopped    Alert = 3 // the leader has stopped and needs an administrator
	AlertNodesApart Alert = 4 // commits are missing, and the nodes also differ from each other
)

// alert gives what this side reports now, and notes that the peer is told.
func (s *Session) alert() Alert {
	if s.cfg.Alert != nil {
		s.sentAlert = s.cfg.Alert()
	}
	return s.sentAlert
}

// takeAlert passes on a node's alert. A desktop cannot raise one.
func (s *Session) takeAlert(alert Alert) {
	s.peer.Alert = alert
	if s.cfg.Trusted && s.cfg.Alerted != nil {
		s.cfg.Alerted(alert)
	}
}
