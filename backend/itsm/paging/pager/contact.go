package pager

import (
	"time"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/outbound"
)

// Contact is a device's contact with the cluster at one moment.
type Contact struct {
	IsLeader      bool
	NoLeaderSince time.Time   // zero while a leader, or a node that may have one, is reachable
	PausedSince   time.Time   // zero unless the user works offline
	LastExchange  time.Time   // with any other device; zero if there has been none
	Connected     []record.ID // the device records of the connected peers
}

const (
	// sleepMin is the gap between two passes of the loop from which the computer is taken to have slept.
	sleepMin = 30 * time.Second
	// absenceMax is how long a device may have been out of contact when it starts or wakes up, and still page for what it holds. After
	// a longer absence, somebody has probably dealt with those incidents.
	absenceMax = 15 * time.Minute
)

// watch derives the outbound.Situation from a series of observations. It is not safe for concurrent use.
type watch struct {
	outbound.Situation
	lastPass time.Time // real wall time
	// trustedFrom is the earliest exchange with another device that makes this device's data recent enough.
	trustedFrom time.Time
}

// noticeSleep detects that the program has started or the computer has slept: this is the first call, or the last was at least sleepMin ago
// in real time (wall). It then resets the situation to awake since now, so that the device syncs before it pages for what it held.
func (w *watch) noticeSleep(wall, now time.Time) {
	wall = wall.Round(0) // the monotonic clock stops during sleep
	isStart, gap := w.lastPass.IsZero(), wall.Sub(w.lastPass)
	if w.lastPass = wall; gap < sleepMin {
		return
	}
	switch {
	case isStart:
		w.trustedFrom = now.Add(-absenceMax)
	case gap > absenceMax:
		w.trustedFrom = now.Add(limit.StallTime) // until then, a dead connection may still look alive
	}
	w.Situation = outbound.Situation{AwakeSince: now}
}

// observe updates the watch with this device's present contact with the cluster and returns the resulting situation. isNewRole says that
// since the last call the device has become or ceased to be the leader, or has lost or regained contact with one.
func (w *watch) observe(c Contact, now time.Time) (s outbound.Situation, isNewRole bool) {
	isNewRole = c.IsLeader == w.LeaderSince.IsZero() || c.NoLeaderSince.IsZero() != w.NoLeaderSince.IsZero()
	if !c.IsLeader {
		w.LeaderSince = time.Time{}
	} else if w.LeaderSince.IsZero() {
		w.LeaderSince = now
	}
	w.NoLeaderSince = c.NoLeaderSince
	switch {
	case !c.PausedSince.IsZero():
		w.AwakeSince, w.SyncedAt, w.trustedFrom = c.PausedSince, time.Time{}, now
	case w.SyncedAt.IsZero() && !c.LastExchange.Before(w.trustedFrom):
		w.SyncedAt = now.Add(outbound.SyncGrace)
	}
	return w.Situation, isNewRole
}
