package scheduler

import (
	"encoding/binary"
	"sync"
	"sync/atomic"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
)

// CheckCache remembers which records a job has checked against their due times, so that a run reads only those that changed or whose
// next deadline has come. The zero value is empty. It is safe for concurrent use.
type CheckCache struct {
	mu     sync.Mutex // held during a scan
	checks map[record.ID]Check
	rules  *desk.Rulebook // under which the checks were made
	count  atomic.Int64   // len(checks), readable during a scan
}

// Check is what a record looked like when it was checked, and when it must be checked again at the latest.
type Check struct {
	changed clock.Stamp
	due     clock.Stamp
	next    clock.Stamp // zero: no deadline is ahead
}

// NewCheck describes a check of a record with the given change stamp and due time. next is zero if no deadline is ahead.
func NewCheck(changed, due clock.Stamp, next time.Time) Check {
	if next.IsZero() {
		return Check{changed: changed, due: due}
	}
	return Check{changed: changed, due: due, next: clock.At(next)}
}

// IsCurrent reports whether the record need not be checked again yet.
func (c Check) IsCurrent(row *query.Row, now time.Time) bool {
	return c.changed == row.Edited && c.due == row.Due && (c.next == 0 || now.Before(c.next.Time()))
}

// Scan calls scan with the previous checks, or with none if the rules have changed since, and keeps the map that it returns unless that
// is nil. Only one scan runs at a time.
func (c *CheckCache) Scan(rules *desk.Rulebook, scan func(previous map[record.ID]Check) (map[record.ID]Check, error)) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if rules != c.rules {
		c.checks, c.rules = nil, rules
	}
	checks, err := scan(c.checks)
	if checks != nil {
		c.checks = checks
		c.count.Store(int64(len(checks)))
	}
	return err
}

// Len returns the number of checks that the last scan left.
func (c *CheckCache) Len() int { return int(c.count.Load()) }

// CheckBytes is the size of one check in a snapshot: a record id and three stamps.
const CheckBytes = 16 + 3*8

// Snapshot encodes the checks for the next start. It returns false during a scan.
func (c *CheckCache) Snapshot() (raw []byte, ok bool) {
	if !c.mu.TryLock() {
		return nil, false
	}
	defer c.mu.Unlock()
	raw = make([]byte, 0, CheckBytes*len(c.checks))
	for id, check := range c.checks {
		raw = append(raw, id[:]...)
		for _, at := range []clock.Stamp{check.changed, check.due, check.next} {
			raw = binary.LittleEndian.AppendUint64(raw, uint64(at))
		}
	}
	return raw, true
}

// Restore loads a snapshot that was taken under the same rules.
func (c *CheckCache) Restore(raw []byte, rules *desk.Rulebook) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.checks, c.rules = make(map[record.ID]Check, len(raw)/CheckBytes), rules
	stamp := func(at int) clock.Stamp { return clock.Stamp(binary.LittleEndian.Uint64(raw[at:])) }
	for ; len(raw) >= CheckBytes; raw = raw[CheckBytes:] {
		c.checks[record.ID(raw[:16])] = Check{changed: stamp(16), due: stamp(24), next: stamp(32)}
	}
	c.count.Store(int64(len(c.checks)))
}
