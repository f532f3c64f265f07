package health

import "time"

// How long a check must keep failing to raise its alert, and keep passing to clear it. A backup gets longer, because a computer that was
// switched off first has to make up for the one that it missed, and a failed one is retried.
const (
	RaiseAfter       = 5 * time.Minute
	raiseBackupAfter = time.Hour
	ClearAfter       = 2 * time.Minute
)

// Series identifies the condition that the check watches.
func (c *Check) Series() string {
	if c.Node == nil {
		return c.Name
	}
	return c.Name + " " + c.Node.ID
}

// IsAboutAvailability reports whether the check fails when nodes are down or cannot reach each other.
func (c *Check) IsAboutAvailability() bool { return c.Name == Reachable || c.Name == Quorum }

// Group is the same for the checks that one cause makes fail on several nodes, so that they share an incident.
func (c *Check) Group() string {
	switch {
	case c.IsAboutAvailability():
		return "availability"
	case c.Name == Unsynced, c.Name == Certificate:
		return c.Name
	}
	return c.Series()
}

// RaiseDelay returns how long the check must keep failing before it raises an alert.
func (c *Check) RaiseDelay() time.Duration {
	if c.Name == Backup || c.Name == BackupSchedule {
		return raiseBackupAfter
	}
	return RaiseAfter
}

// Streaks counts for how many consecutive rounds conditions have held. It counts rounds instead of reading the clock, so that time in which
// the computer slept, or which its clock skipped, never counts as failure. The zero value is ready for use.
type Streaks struct {
	previous, current map[string]int
	lastRound         time.Time
}

// NextRound begins a round. It ends the streaks that the last round did not extend, and all of them after a gap.
func (s *Streaks) NextRound(now time.Time) {
	s.previous, s.current = s.current, map[string]int{}
	// Round(0) drops the monotonic reading, which stands still during sleep.
	if now.Round(0).Sub(s.lastRound).Abs() >= ClearAfter {
		s.previous = nil
	}
	s.lastRound = now
}

// Extend notes that a condition holds in this round, and reports whether it has now held for length. The streak then starts again.
func (s *Streaks) Extend(condition string, length time.Duration) bool {
	rounds := s.previous[condition] + 1
	if rounds >= int(length/Interval) {
		return true
	}
	s.current[condition] = rounds
	return false
}
