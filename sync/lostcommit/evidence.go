// Package lostcommit recovers the commits that a node lost when its data folder was restored from an old copy, and keeps it from issuing
// their record numbers again. The evidence is a desktop, the witness, that holds commits which the leader lacks.
//
// Commits are not signed by the cluster, so a witness's outcomes are never adopted. Its edits are verified by their authors' signatures and
// decided again, in the original order and with the original times, which gives the same outcomes and numbers. Where the two histories have
// diverged, a new generation makes the witness hand over its commits as tentative edits.
package lostcommit

import (
	"slices"
	"time"

	"holdfast/backend/engine/record"
)

const (
	// One witness may be mistaken or lying, so alone it stops the leader only for a limited time. For a single node that is long enough
	// for a closed laptop to come back. It is brief if several nodes agree, because a majority of them would have had to be restored.
	stopSingleNode   = time.Hour
	stopSeveralNodes = 2 * time.Minute
	// evidenceMax keeps the stored evidence within one named value of the store.
	evidenceMax = 128
)

// evidence reports that a witness holds commits of one space that this node lacks.
type evidence struct {
	Witness  record.DeviceID `cbor:"1,keyasint"`
	Frontier record.Frontier `cbor:"2,keyasint"` // the witness's
	// Diverged is true if replaying cannot reach that frontier.
	Diverged bool `cbor:"3,keyasint,omitempty"`
	// Confirmed is the Unix time at which this node, as the leader and with its whole log applied, still lacked the commits. Until then
	// it is zero: the node may merely be behind its leader.
	Confirmed int64 `cbor:"4,keyasint,omitempty"`
	// Superseded is true if a new generation has abandoned the frontier and the witness has yet to hand over its commits.
	Superseded bool `cbor:"5,keyasint,omitempty"`
	// Trimmed is true if the witness may not have all those commits in its log, so that a new generation would lose some.
	Trimmed bool `cbor:"6,keyasint,omitempty"`

	download *download
}

// isReplayable reports whether the commits are confirmed as missing and can still be recovered by replaying them.
func (e *evidence) isReplayable() bool { return e.Confirmed != 0 && !e.Diverged && !e.Superseded }

// isExpired reports whether the evidence was confirmed at least limit ago. Unconfirmed evidence never expires.
func (e *evidence) isExpired(now time.Time, limit time.Duration) bool {
	return e.Confirmed != 0 && now.Sub(time.Unix(e.Confirmed, 0)).Abs() >= limit
}

// mustStop reports whether the leader has to stop deciding edits: while any evidence is unconfirmed or was confirmed less than limit
// ago, and indefinitely while two desktops have evidence that no new generation has superseded.
func mustStop(all []*evidence, now time.Time, limit time.Duration) bool {
	var witnesses []record.DeviceID
	for _, e := range all {
		if !e.isExpired(now, limit) {
			return true
		}
		if !e.Superseded && !slices.Contains(witnesses, e.Witness) {
			witnesses = append(witnesses, e.Witness)
		}
	}
	return len(witnesses) > 1
}
