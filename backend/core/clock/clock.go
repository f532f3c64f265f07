// Package clock implements a hybrid logical clock (Kulkarni et al., "Logical Physical Clocks", OPODIS 2014), whose stamps stay close to
// the wall clock and never run backwards on a replica.
package clock

import (
	"sync"
	"time"

	"holdfast/backend/core/limit"
)

// Stamp is a hybrid logical time: 48 bits of Unix milliseconds, then 16 bits of a logical counter. Stamps compare as numbers.
type Stamp uint64

const logicalBits = 16

// At converts a time to a stamp: its Unix milliseconds with a logical counter of zero. Times before 1970 become zero.
func At(t time.Time) Stamp {
	ms := t.UnixMilli()
	if ms < 0 {
		return 0
	}
	return Stamp(ms) << logicalBits
}

// Time returns the stamp's wall-clock part in UTC, to the millisecond.
func (s Stamp) Time() time.Time { return time.UnixMilli(int64(s >> logicalBits)).UTC() }

// Add moves the stamp by d, keeping the logical part.
func (s Stamp) Add(d time.Duration) Stamp { return s + Stamp(d.Milliseconds())<<logicalBits }

// Wall reads the wall clock. Production code uses time.Now; tests supply their own.
type Wall func() time.Time

// Hybrid issues stamps. It is safe for concurrent use.
type Hybrid struct {
	wall Wall
	mu   sync.Mutex
	last Stamp
}

// NewHybrid makes a clock that never issues a stamp at or below floor (the newest stamp the replica has stored).
func NewHybrid(wall Wall, floor Stamp) *Hybrid { return &Hybrid{wall: wall, last: floor} }

// Now issues the next stamp: the wall clock's, or the previous stamp plus one if the wall clock has not advanced.
func (h *Hybrid) Now() Stamp {
	h.mu.Lock()
	defer h.mu.Unlock()
	if now := At(h.wall()); now > h.last {
		h.last = now
	} else {
		h.last++
	}
	return h.last
}

// Observe advances the clock to a remote stamp, so that later writes sort after what was read. It moves at most limit.ClockStepMax
// beyond the wall clock, so one wrong clock cannot drag the others along.
func (h *Hybrid) Observe(remote Stamp) {
	h.mu.Lock()
	defer h.mu.Unlock()
	bound := At(h.wall()).Add(limit.ClockStepMax)
	h.last = max(h.last, min(remote, bound))
}

// IsFarAhead reports whether the clock is further ahead of the wall clock than remote stamps can explain, which means that the wall
// clock was wrong and has been corrected.
func (h *Hybrid) IsFarAhead() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.last > At(h.wall()).Add(2*limit.ClockStepMax)
}

// TimeOrZero converts a stamp to a time. An unset (zero) stamp becomes the zero time, not 1970.
func TimeOrZero(at Stamp) time.Time {
	if at == 0 {
		return time.Time{}
	}
	return at.Time()
}
