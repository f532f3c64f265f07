package session

import (
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// A commit can set aside all the edits that this side reported. The peer must learn how much is really held, or it never sends its own
// continuation.
func TestEditsSetAsideAreReportedAgain(t *testing.T) {
	shrunk, settled, live := record.Incarnation{Number: 1}, record.Incarnation{Number: 2}, record.Incarnation{Number: 3}
	sh := newSpaceState("org")
	sh.reportedHeld[shrunk], sh.reportedHeld[settled], sh.reportedHeld[live] = 10, 7, 4
	held := map[record.Incarnation]uint64{shrunk: 5, settled: 7, live: 9}
	sh.markSetAside([]store.Tail{{Incarnation: live, Held: 9}}, func(_ record.Space, of record.Incarnation) uint64 { return held[of] })
	if !sh.toReport[shrunk] || sh.toReport[settled] || sh.toReport[live] {
		t.Errorf("to be told of: %v", sh.toReport)
	}
	if _, known := sh.reportedHeld[settled]; known || sh.reportedHeld[live] != 4 {
		t.Errorf("remembered: %v", sh.reportedHeld)
	}
}

// A fork is noticed at the edit that arrives, which may lie after the fork point. Any commit of the peer's continuation resumes the
// incarnation, even one that does not reach that edit.
func TestAForkIsTriedAgainWithEachCommitOfIt(t *testing.T) {
	of := record.Incarnation{Number: 1}
	for _, c := range []struct {
		what          string
		before, after []store.Tail
		held          uint64 // where there is no tail
		left          bool
	}{
		{
			"nothing of it is committed", []store.Tail{{Incarnation: of, Committed: 1, Held: 4}},
			[]store.Tail{{Incarnation: of, Committed: 1, Held: 4}}, 0, true,
		},
		{
			"the other continuation is committed in part, and this one is gone", []store.Tail{{Incarnation: of, Committed: 1, Held: 4}},
			nil, 3, false,
		},
		{
			"one of them is committed in part", []store.Tail{{Incarnation: of, Committed: 1, Held: 4}},
			[]store.Tail{{Incarnation: of, Committed: 2, Held: 4}}, 0, false,
		},
		{"it was seen with nothing tentative here", nil, nil, 3, true},
		{"none of it was committed", []store.Tail{{Incarnation: of, Held: 1}}, []store.Tail{{Incarnation: of, Held: 1}}, 0, true},
	} {
		sh := newSpaceState("org")
		held := func(record.Space, record.Incarnation) uint64 { return c.held }
		sh.peerHeld[of], sh.sent[of] = 5, 5
		sh.markForked(of, c.before, held)
		repaired := sh.retryForks(c.after, held)
		if asked := len(repaired) == 1 && repaired[0] == of; asked == c.left {
			t.Errorf("%s: the peer is asked for its continuation: %v", c.what, asked)
		}
		if sh.isForked(of) != c.left {
			t.Errorf("%s: it is left alone: %v", c.what, sh.isForked(of))
		}
		if _, known := sh.peerHeld[of]; known != c.left {
			t.Errorf("%s: what the peer was thought to hold is known: %v", c.what, known)
		}
	}
}

// A peer that has set its own continuation aside asks for this one, and gets it although nothing more was committed here.
func TestRequestForEditsClearsFork(t *testing.T) {
	of := record.Incarnation{Number: 1}
	for _, c := range []struct {
		what         string
		forked       bool
		from         uint64
		left, resent bool
	}{
		{"it asks for what is here", true, 13, false, true},
		{"it asks behind what is here, as it did before it knew of the fork", true, 16, true, false},
		{"it asks again for what got lost", false, 13, false, true},
	} {
		sh := newSpaceState("org")
		sh.peerHeld[of], sh.sent[of] = 15, 13
		if c.forked {
			sh.markForked(of, []store.Tail{{Incarnation: of, Committed: 12, Held: 13}}, nil)
		}
		sh.noteEditsRequested(of, c.from, 13)
		if sh.isForked(of) != c.left || sh.sent[of] < 13 != c.resent {
			t.Errorf("%s: it is left alone: %v, sent as far as %d", c.what, sh.isForked(of), sh.sent[of])
		}
		if _, known := sh.peerHeld[of]; c.forked && known != c.left {
			t.Errorf("%s: what the peer was thought to hold is known: %v", c.what, known)
		}
	}
}
