package syncer

import (
	"context"
	"fmt"
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
)

const (
	// drillCheckInterval is how often a desktop in a drill asks the nodes whether it must return.
	drillCheckInterval = 2 * time.Second
	// drillSilenceMax is how long no node may answer before the outage counts as real.
	drillSilenceMax = 15 * time.Second
)

// RecallUnsupported is the reason for a recall by a device without Config.Recall.
const RecallUnsupported = "unsupported"

// Drill is a simulated outage, in which a desktop syncs only with the others that are in it. The zero value is none.
type Drill struct {
	ID record.ID
	// Devices may be in the drill too. No other desktop is dialled.
	Devices []record.DeviceID
}

// RecallFunc returns why a device must return from a drill, or "". isCutOff says that the device that is asked is in a real outage.
// left holds why each device that has left the drill did so.
type RecallFunc func(drill record.ID, device record.DeviceID, isCutOff bool) (reason string, left map[record.DeviceID]string)

// drillState is this device's part in a drill.
type drillState struct {
	Drill
	recalled string                     // why a peer has called it back
	left     map[record.DeviceID]string // by the latest answer of a node with a leader; replaced, never modified
	// answeredAt is when a node with a leader last answered, in real time. It outlasts the drill, so that reconnecting is no outage.
	answeredAt time.Time
}

func (d *drillState) isOn() bool { return d.ID != record.ID{} && d.recalled == "" }

// isSimulated reports whether the nodes are known to work although this device has no session with them.
func (d *drillState) isSimulated() bool { return time.Since(d.answeredAt) < drillSilenceMax }

// avoids reports whether the drill keeps this device from syncing with a peer that is not in it. In a real outage, any desktop will do.
func (d *drillState) avoids(role enrol.Role) bool {
	return d.isOn() && (role == enrol.Node || d.isSimulated())
}

// skips reports whether a peer is not worth dialling during the drill.
func (d *drillState) skips(p *peer) bool {
	return p.Role != enrol.Node && d.avoids(p.Role) && !slices.Contains(d.Devices, p.Device)
}

// drillCard is the part of a peer card about drills.
type drillCard struct {
	ID record.ID `cbor:"1,keyasint,omitzero"` // the sender's drill
	// Asks says that the sender wants a drillAnswer, unless the receiver is in the same drill.
	Asks bool `cbor:"2,keyasint"`
}

// drillAnswer follows the cards. Without a recall, the connection is closed and no session begins.
type drillAnswer struct {
	Recall    string                     `cbor:"1,keyasint,omitempty"`
	HasLeader bool                       `cbor:"2,keyasint,omitempty"`
	Left      map[record.DeviceID]string `cbor:"3,keyasint,omitempty"`
}

// errKeptApart ends a connection because of a drill. Like a cancellation, it is not shown as a failure.
var errKeptApart = fmt.Errorf("a drill keeps the devices apart: %w", context.Canceled)

// SetDrill begins, changes or ends this device's part in a drill. It returns the reason if a peer has recalled the device, which has then
// resumed syncing already, and what the nodes have said about those that have left.
func (s *Syncer) SetDrill(drill Drill) (recalled string, left map[record.DeviceID]string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if drill.ID != s.drill.ID {
		s.endDrillSessions()
		s.drill.recalled, s.drill.left = "", nil
		if drill.ID != (record.ID{}) {
			s.drill.answeredAt = time.Now()
		}
	}
	s.drill.Drill = drill
	s.endAvoidedSessions()
	return s.drill.recalled, s.drill.left
}

// endDrillSessions ends the sessions with desktops and dials at once, so that a device that returns to the nodes does not connect the
// others to them. The caller holds mu.
func (s *Syncer) endDrillSessions() {
	for _, t := range s.sessions {
		if t.peer.Role != enrol.Node {
			t.cancel()
		}
	}
	s.retryLocked()
}

// endAvoidedSessions ends the sessions that the drill does not allow. The caller holds mu.
func (s *Syncer) endAvoidedSessions() {
	for _, t := range s.sessions {
		if s.isAvoided(t) {
			t.cancel()
		}
	}
}

// isAvoided reports whether the drill rules out a session. The caller holds mu.
func (s *Syncer) isAvoided(t *peerSession) bool {
	return s.drill.avoids(t.peer.Role) && t.drill.ID != s.drill.ID
}

// buildDrillCard returns what a peer is told about this device's drill.
func (s *Syncer) buildDrillCard(to enrol.Identity) *drillCard {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.drill.isOn() {
		return &drillCard{}
	}
	return &drillCard{ID: s.drill.ID, Asks: s.drill.avoids(to.Role)}
}

// settleDrill asks or answers, after the cards, whether a device must return from its drill. It returns errKeptApart if it need not.
func (s *Syncer) settleDrill(framed *frameConn, to enrol.Identity, mine, theirs *drillCard) error {
	if mine.ID == theirs.ID {
		return nil
	}
	var given, received drillAnswer
	if theirs.Asks {
		given = s.answerDrill(theirs.ID, to.Device)
		raw, err := record.Encode(given)
		if err == nil {
			err = framed.WriteFrame(raw)
		}
		if err != nil {
			return err
		}
	}
	if mine.Asks {
		raw, err := framed.ReadFrame()
		if err == nil {
			err = record.Decode(raw, &received)
		}
		if err != nil {
			return err
		}
		received.HasLeader = received.HasLeader && to.Role == enrol.Node
		s.recordDrillAnswer(mine.ID, to.Device, received)
	}
	if theirs.Asks && given.Recall == "" || mine.Asks && received.Recall == "" {
		return errKeptApart
	}
	return nil
}

// answerDrill tells a device in a drill whether it must return.
func (s *Syncer) answerDrill(drill record.ID, device record.DeviceID) drillAnswer {
	s.mu.Lock()
	_, hasLeader := s.nodeContact()
	isCutOff := !hasLeader && !s.drill.isSimulated()
	s.mu.Unlock()
	if s.cfg.Recall == nil {
		return drillAnswer{Recall: RecallUnsupported}
	}
	reason, left := s.cfg.Recall(drill, device, isCutOff)
	return drillAnswer{Recall: reason, HasLeader: hasLeader, Left: left}
}

// recordDrillAnswer notes that the nodes work, and ends this device's part in the drill if it is recalled.
func (s *Syncer) recordDrillAnswer(drill record.ID, from record.DeviceID, answer drillAnswer) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if drill != s.drill.ID || !s.drill.isOn() {
		return
	}
	if p := s.peers[from]; p != nil {
		p.lastError = nil
	}
	if answer.HasLeader {
		s.drill.answeredAt, s.drill.left = time.Now(), answer.Left
	}
	if s.drill.recalled = answer.Recall; answer.Recall != "" {
		s.endDrillSessions()
	}
}
