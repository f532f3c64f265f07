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

// ownClock is what this device stamps its work with: its wall clock, put right where that runs behind those of the sync nodes. One that runs ahead is left
// alone, as the leader cuts its stamps back.
type ownClock struct {
	wall clock.Wall

	noting sync.Mutex // held while a meeting with a node is followed

	mu     sync.Mutex
	behind time.Duration
	since  time.Time // when that was found, by the wall clock
}

// setRightMin is how exactly a clock has to be moved by what it was behind for that to count as setting it right.
const setRightMin = time.Minute

func (c *ownClock) now() time.Time {
	now := c.wall()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.behind == 0 {
		return now
	}
	jumped := now.Round(0).Sub(c.since.Round(0)) - now.Sub(c.since) // what the wall clock shows beyond the time that went by
	if (jumped - c.behind).Abs() < setRightMin {
		c.behind = 0
	}
	return now.Add(c.behind)
}

func (c *ownClock) correct(behind time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.behind, c.since = behind, c.wall()
}

func (c *ownClock) isBehind() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.behind
}

// compareClocks draws the conclusions from how far the clocks of two devices that met are apart: a desktop goes by that of a node, and a node notes on the
// desktop's record how wrong its clock is, so that both times of all that it writes are known.
func (sh *Service) compareClocks(ctx context.Context, peer transport.Peer) {
	var err error
	switch {
	case !sh.replica.IsNode() && peer.Role == enrol.Node:
		err = sh.followClock(peer.Skew)
	case sh.replica.IsNode() && peer.Role != enrol.Node:
		err = sh.replica.noteClock(ctx, peer)
	}
	if err != nil && ctx.Err() == nil {
		sh.log.Warn("that two clocks are apart could not be noted; it is when the devices meet again", "error", err)
	}
}

func (sh *Service) followClock(behind time.Duration) error {
	if behind <= limit.ClockTolerance {
		behind = 0
	}
	sh.replica.clock.noting.Lock()
	defer sh.replica.clock.noting.Unlock()
	sh.replica.clock.correct(behind)
	if (behind - sh.place.Behind).Abs() < setRightMin {
		return nil
	}
	sh.place.Behind = behind
	return sh.remember()
}

func (s *Replica) noteClock(ctx context.Context, peer transport.Peer) error {
	off := peer.Skew
	if off.Abs() <= limit.ClockTolerance {
		off = 0
	}
	state, err := s.Store.View(identity.DeviceRecord(peer.Device))
	if err != nil || state == nil {
		return err
	}
	noted := time.Duration(state.Shown(identity.FieldClockOff).AsInteger()) * time.Second
	if (off - noted).Abs() < setRightMin {
		return nil
	}
	m := record.Mutation{Op: record.OpSet, Record: state.ID, Field: identity.FieldClockOff, Seen: state.SeenIn(identity.FieldClockOff)}
	if off != 0 {
		m.Value = record.Integer(int64(off / time.Second))
	}
	_, err = s.Store.Append(ctx, record.Draft{Space: state.Space, Action: "note_clock", Mutations: []record.Mutation{m}})
	return err
}
