package cluster

import (
	"context"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/transport"
)

// correctedClock stamps this device's edits. It is the wall clock, moved forward if that is behind the sync nodes' clocks. A clock that
// is ahead is not corrected, because the leader caps its stamps.
type correctedClock struct {
	wall clock.Wall

	saveMu sync.Mutex // held while a node's measurement is applied and saved

	mu         sync.Mutex
	behind     time.Duration
	measuredAt time.Time // when the lag was measured, by the wall clock
}

// clockAdjustmentTolerance is how closely a jump of the wall clock must match the lag to count as the user setting the clock right.
// Smaller changes of a lag are not saved.
const clockAdjustmentTolerance = time.Minute

// now returns this computer's time plus the amount by which it was measured to be behind the sync nodes. It drops that correction once
// the system clock has jumped forward by about the same amount, which means that the clock has been set right.
func (c *correctedClock) now() time.Time {
	now := c.wall()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.behind == 0 {
		return now
	}
	jumped := now.Round(0).Sub(c.measuredAt.Round(0)) - now.Sub(c.measuredAt) // wall-clock time minus monotonic time
	if (jumped - c.behind).Abs() < clockAdjustmentTolerance {
		c.behind = 0
	}
	return now.Add(c.behind)
}

// setLag sets how far the wall clock is behind the nodes' clocks, as measured now.
func (c *correctedClock) setLag(behind time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.behind, c.measuredAt = behind, c.wall()
}

// lag returns the correction that is added to the wall clock.
func (c *correctedClock) lag() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.behind
}

// handleClockSkew acts on the clock skew measured with a peer. A desktop corrects its clock if it is behind a node's, but not if it is
// ahead. A node saves a desktop's skew in that device's record, so that both the claimed and the true time of its edits are known.
func (s *Service) handleClockSkew(ctx context.Context, peer transport.Peer) {
	var err error
	switch {
	case !s.replica.IsNode() && peer.Role == enrol.Node:
		err = s.correctOwnClock(peer.Skew)
	case s.replica.IsNode() && peer.Role != enrol.Node:
		err = s.replica.recordPeerSkew(ctx, peer)
	}
	if err != nil && ctx.Err() == nil {
		s.log.Warn("the clock skew could not be recorded; this is retried when the devices next connect", "error", err)
	}
}

// correctOwnClock applies this desktop's lag behind a node, and saves it if it has changed noticeably. A lag within the tolerance counts
// as none, and so does a clock that is ahead.
func (s *Service) correctOwnClock(behind time.Duration) error {
	if behind <= limit.ClockTolerance {
		behind = 0
	}
	s.replica.clock.saveMu.Lock()
	defer s.replica.clock.saveMu.Unlock()
	s.replica.clock.setLag(behind)
	if (behind - s.place.Behind).Abs() < clockAdjustmentTolerance {
		return nil
	}
	s.place.Behind = behind
	return s.savePlace()
}

// recordPeerSkew saves a desktop's clock skew in its device record if it has changed noticeably.
func (r *Replica) recordPeerSkew(ctx context.Context, peer transport.Peer) error {
	skew := peer.Skew
	if skew.Abs() <= limit.ClockTolerance {
		skew = 0
	}
	state, err := r.Store.View(identity.DeviceRecord(peer.Device))
	if err != nil || state == nil {
		return err
	}
	recorded := time.Duration(state.Shown(identity.FieldClockSkew).AsInteger()) * time.Second
	if (skew - recorded).Abs() < clockAdjustmentTolerance {
		return nil
	}
	m := record.Mutation{Op: record.OpSet, Record: state.ID, Field: identity.FieldClockSkew, Seen: state.SeenIn(identity.FieldClockSkew)}
	if skew != 0 {
		m.Value = record.Integer(int64(skew / time.Second))
	}
	_, err = r.Store.Append(ctx, record.Draft{Space: state.Space, Action: "note_clock", Mutations: []record.Mutation{m}})
	return err
}
