package session

import (
	"maps"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/session/rowdiff"
)

// spaceState is a session's state for one space that both sides read.
type spaceState struct {
	space record.Space
	// peerFrontier is the peer's newest known frontier; its Digest is zero if it was derived from commits. peerHeld is the highest
	// sequence of each incarnation that the peer has confirmed.
	peerFrontier record.Frontier
	peerHeld     map[record.Incarnation]uint64
	// peerAbandoned is true if the peer's commits are on a branch that a recovery abandoned. peerFrontier then keeps its earlier value,
	// if any.
	peerAbandoned bool
	// The peer holds or has been sent the commits up to sentCommit, and sentChain is the chain hash there. Commits below
	// includeEditsBelow are always sent with their edits.
	sentCommit        uint64
	sentChain         record.Hash
	includeEditsBelow uint64
	trimmed           bool // the commits that the peer lacks have been trimmed from the log
	sentOutOfReach    bool // the peer has been told so, because no snapshot can help it
	// sent is the highest sequence of each incarnation that the peer holds or has been sent. cursor is the incarnation served last, for
	// round-robin.
	sent   map[record.Incarnation]uint64
	cursor record.Incarnation
	// These are the generation, commit and sequences last reported to the peer. The generation matters because after a recovery the
	// same commit number may belong to another history.
	reportedGeneration uint64
	reportedCommit     uint64
	reportedHeld       map[record.Incarnation]uint64
	toReport           map[record.Incarnation]bool // to be reported even if reported before
	// catchUp is the commit number in the peer's Hello. Edits are held back until this side has reached it, to avoid sending committed
	// ones.
	catchUp uint64
	// sentTails and receivedTails are true once this side has sent or received Commits.TailsReported.
	sentTails, receivedTails bool
	// rewind is the commit number, and wanted the sequences, from which this side asked the peer to resend. Later data is dropped until
	// they arrive.
	rewind  uint64
	blocked bool // another session's snapshot import keeps commits from being applied
	wanted  map[record.Incarnation]uint64
	// isWithdrawalDue is true if another session's claim kept this one from withdrawing the space's abandoned commits.
	isWithdrawalDue bool
	// unknownAuthors holds the incarnations whose author is not known yet.
	unknownAuthors map[record.Incarnation]bool
	// forked holds the incarnations of which the peer has a different continuation, with the sequence that was committed here when the
	// fork was seen. The fork point is unknown, because the first edit received may lie after it. Each is therefore skipped until more
	// of it is committed, and then retried.
	forked    map[record.Incarnation]uint64
	checkedAt uint64 // the commit at which reportedHeld was last checked for edits that commits have set aside
	// source is the snapshot that this side offered. Once the peer has accepted it, after is the key after which the next chunk starts.
	source   Source
	accepted bool
	after    []byte
	// peerInstalls is the frontier of the last snapshot that was sent completely.
	peerInstalls record.Frontier
	// syncFirst holds the states of source that have yet to be sent ahead of it, and untrackedBytes counts those sent since the last chunk.
	syncFirst      [][]byte
	untrackedBytes int
	// The commits up to previewedCommit have been searched for records to preview. toPreview holds those that have yet to be sent.
	previewedCommit uint64
	toPreview       map[record.ID]store.RecentWrite
	// unamended is how many changes of a renewed snapshot have yet to be sent.
	unamended uint64
	// awaitedCells is the size of the sketch that the peer has yet to send, or 0. sourceIndex is nil if it gets all rows.
	awaitedCells uint64
	peerSketch   rowdiff.Sketch // as much of it as has arrived
	receiver     *rowdiff.Receiver
	sourceIndex  *rowdiff.Index
	sparseChunks []uint64 // Session.sentCount before each chunk with omissions that may be unacknowledged
	// offer is the snapshot that the peer offered, and sink imports it once it has been accepted.
	offer *SnapshotOffer
	sink  Sink
	// installed delivers the result of sink.Finish. It is nil unless that was started in the background.
	installed chan error
	// base is this side's own snapshot, which supplies the rows that the peer leaves out.
	base         Source
	baseIndex    *rowdiff.Index
	unsentSketch rowdiff.Sketch
}

// newSpaceState returns a session's initial sync progress for one space, with nothing sent to or confirmed by the peer.
func newSpaceState(space record.Space) *spaceState {
	return &spaceState{
		space:          space,
		peerHeld:       map[record.Incarnation]uint64{},
		sent:           map[record.Incarnation]uint64{},
		reportedHeld:   map[record.Incarnation]uint64{},
		toReport:       map[record.Incarnation]bool{},
		wanted:         map[record.Incarnation]uint64{},
		unknownAuthors: map[record.Incarnation]bool{},
		forked:         map[record.Incarnation]uint64{},
	}
}

// notePeerHeld records that the peer holds an incarnation up to the sequence held. It returns false if the peer exceeds TailsMax
// incarnations.
func (st *spaceState) notePeerHeld(incarnation record.Incarnation, held uint64) bool {
	if _, known := st.peerHeld[incarnation]; !known && len(st.peerHeld) >= TailsMax {
		return false
	}
	st.peerHeld[incarnation] = max(st.peerHeld[incarnation], held)
	if known, hasSent := st.sent[incarnation]; hasSent {
		st.sent[incarnation] = max(known, held)
	}
	return true
}

// lowerPeerHeld records that the peer now holds an incarnation only up to the sequence held, because it discarded edits of a fork. It
// forgets what was sent, so that sending restarts from there.
func (st *spaceState) lowerPeerHeld(incarnation record.Incarnation, held uint64) {
	st.peerHeld[incarnation] = held
	delete(st.sent, incarnation)
}

// markForked suspends the exchange of an incarnation that has forked: the peer holds different edits under the same sequences. It notes
// the sequence committed here, computed from this side's tails and heldSequence, so that retryForks can resume once more is committed.
func (st *spaceState) markForked(
	incarnation record.Incarnation, tails []store.Tail, heldSequence func(record.Space, record.Incarnation) uint64,
) {
	st.forked[incarnation] = st.committedSequence(incarnation, tails, heldSequence)
}

// isForked reports whether the exchange of an incarnation is suspended because of a fork.
func (st *spaceState) isForked(incarnation record.Incarnation) bool {
	_, forked := st.forked[incarnation]
	return forked
}

// retryForks resumes and returns the forked incarnations of which more has been committed. If the peer's continuation was committed,
// the local one has been set aside, and the edits that the peer sent meanwhile were dropped and must be requested again.
func (st *spaceState) retryForks(
	tails []store.Tail, heldSequence func(record.Space, record.Incarnation) uint64,
) (resumed []record.Incarnation) {
	for incarnation, before := range st.forked {
		if st.committedSequence(incarnation, tails, heldSequence) > before {
			st.clearFork(incarnation)
			resumed = append(resumed, incarnation)
		}
	}
	slices.SortFunc(resumed, record.Incarnation.Compare)
	return resumed
}

// clearFork resumes the exchange of an incarnation and forgets what the peer was thought to hold of it.
func (st *spaceState) clearFork(incarnation record.Incarnation) {
	delete(st.forked, incarnation)
	delete(st.peerHeld, incarnation)
	delete(st.sent, incarnation)
}

// noteEditsRequested makes sending an incarnation's edits restart at from, as the peer requests, and lifts a suspension for a fork: the
// peer has none from there on, so it must have set aside any other continuation. It does nothing if from is beyond held, the last sequence
// that this side holds.
func (st *spaceState) noteEditsRequested(incarnation record.Incarnation, from, held uint64) {
	if from > held {
		return
	}
	if st.isForked(incarnation) {
		st.clearFork(incarnation)
	}
	st.sent[incarnation] = from - 1
}

// committedSequence returns the highest sequence of an incarnation that is committed here. An incarnation without a tail has no
// tentative edits, so all that is held of it is committed.
func (st *spaceState) committedSequence(
	incarnation record.Incarnation, tails []store.Tail, heldSequence func(record.Space, record.Incarnation) uint64,
) uint64 {
	i, tentative := slices.BinarySearchFunc(tails, incarnation, func(t store.Tail, target record.Incarnation) int {
		return t.Incarnation.Compare(target)
	})
	if tentative {
		return tails[i].Committed
	}
	return heldSequence(st.space, incarnation)
}

// markSetAside finds incarnations without tentative edits of which this side now holds less than it told the peer, because a commit from a
// fork put the local edits in quarantine. It queues a correction, so that the peer sends its edits, and forgets other fully committed ones.
func (st *spaceState) markSetAside(tails []store.Tail, heldSequence func(record.Space, record.Incarnation) uint64) {
	live := make(map[record.Incarnation]bool, len(tails))
	for _, tail := range tails {
		live[tail.Incarnation] = true
	}
	for incarnation, reported := range st.reportedHeld {
		switch {
		case live[incarnation]:
		case heldSequence(st.space, incarnation) < reported:
			st.toReport[incarnation] = true
		default:
			delete(st.reportedHeld, incarnation)
		}
	}
}

// notePeerFrontier records the peer's frontier and counts the commits up to it as sent, unless a later frontier is already known.
func (st *spaceState) notePeerFrontier(frontier record.Frontier) {
	if frontier.Commit < st.peerFrontier.Commit {
		return
	}
	st.peerFrontier = frontier
	if frontier.Commit >= st.sentCommit {
		st.sentCommit, st.sentChain = frontier.Commit, frontier.Chain
	}
}

// pruneCommitted drops the state of incarnations that no longer have uncommitted edits on this side. It keeps any sequence that lies beyond
// what this side holds, such as that of a peer with more edits.
func (st *spaceState) pruneCommitted(tails []store.Tail, heldSequence func(record.Space, record.Incarnation) uint64) {
	live := make(map[record.Incarnation]bool, len(tails))
	for _, tail := range tails {
		live[tail.Incarnation] = true
	}
	retired := func(incarnation record.Incarnation, upTo uint64) bool {
		return !live[incarnation] && heldSequence(st.space, incarnation) >= upTo
	}
	maps.DeleteFunc(st.peerHeld, retired)
	maps.DeleteFunc(st.sent, retired)
	maps.DeleteFunc(st.reportedHeld, retired)
}

// roundRobinOrder returns the tails in the order in which they are served: transfers first, and otherwise starting after the cursor.
func (st *spaceState) roundRobinOrder(tails []store.Tail) []store.Tail {
	at, _ := slices.BinarySearchFunc(tails, st.cursor, func(t store.Tail, c record.Incarnation) int {
		if t.Incarnation.Compare(c) <= 0 {
			return -1
		}
		return 1
	})
	var transfers, others []store.Tail
	for _, tail := range slices.Concat(tails[at:], tails[:at]) {
		if tail.IsTransfer { // the leader would park a later edit of the record if that arrived first
			transfers = append(transfers, tail)
		} else {
			others = append(others, tail)
		}
	}
	return append(transfers, others...)
}
