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

// NewCheck returns the cache entry for a record whose deadlines a job has just checked. changed and due are the record's last edit and due
// time, and next is when it must be checked again, or zero if no deadline is ahead.
func NewCheck(changed, due clock.Stamp, next time.Time) Check {
	if next.IsZero() {
		return Check{changed: changed, due: due}
	}
	return Check{changed: changed, due: due, next: clock.At(next)}
}

// IsCurrent reports whether a job can skip checking a record's deadlines again: its list row shows the same last edit and due time as at
// the previous check, and its next deadline has not come.
func (c Check) IsCurrent(row *query.Row, now time.Time) bool {
	return c.changed == row.Edited && c.due == row.Due && (c.next == 0 || now.Before(c.next.Time()))
}

// Scan runs one pass of a job that checks records' deadlines. It calls scan with the cached results of the previous pass, or with none if
// the rules have changed since, and caches the map that scan returns unless that is nil. Only one pass runs at a time.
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

// Len returns the number of records whose last deadline check is cached. It does not wait for a running Scan.
func (c *CheckCache) Len() int { return int(c.count.Load()) }

// CheckBytes is the size of one check in a snapshot: a record id and three stamps.
const CheckBytes = 16 + 3*8

// Snapshot encodes the cached deadline checks, so that Restore can load them at the program's next start. It returns false during a Scan.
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

// Restore replaces the cached deadline checks with those that Snapshot encoded in raw. The caller must make sure that they were made under
// the same configuration as rules.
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
