package syncer

import (
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/session"
)

const (
	// stalledAfter is how long nothing of what waits is decided, while a node is connected, before other nodes are dialled beside it: it may be cut off from
	// the group, or take nothing over any more because its disk is full.
	stalledAfter = time.Minute
	// stalledFor is how long another node is preferred then.
	stalledFor = 10 * time.Minute
)

// noteStall marks the connected nodes when nothing comes back through them. The caller holds mu.
func (s *Syncer) noteStall(waiting int, now time.Time) {
	switch {
	case s.cfg.Group != nil:
	case waiting == 0 || !s.reached():
		s.undecided = time.Time{}
	case s.undecided.IsZero():
		s.undecided = now
	case now.Sub(s.undecided) >= stalledAfter:
		s.undecided = now
		for device := range s.talks {
			if p := s.peers[device]; p != nil && p.Role == enrol.Node {
				p.stalled = now
			}
		}
	}
}

// stalled gives the nodes that something waited at in vain not long ago, and those that lack commits of this desktop: only the leader
// can tell whether these are lost, so it has to meet the desktop. The caller holds mu.
func (s *Syncer) stalled() map[record.DeviceID]bool {
	stalled, now := map[record.DeviceID]bool{}, s.cfg.Wall()
	for device, p := range s.peers {
		if ago := now.Sub(p.stalled); !p.stalled.IsZero() && ago >= 0 && ago < stalledFor { // the clock may have been set back
			stalled[device] = true
		}
	}
	for device, t := range s.talks {
		if s.cfg.Group == nil && t.peer.Role == enrol.Node && slices.ContainsFunc(t.session.Status().Spaces, peerLags) {
			stalled[device] = true
		}
	}
	return stalled
}

func peerLags(s session.SpaceStatus) bool { return s.Theirs.Commit < s.Mine.Commit }
