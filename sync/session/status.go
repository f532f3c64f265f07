package session

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// Status is what a session knows of its peer.
type Status struct {
	Peer   record.DeviceID
	Role   Role
	Live   bool // both sides have sent Hello, and the session has not ended
	Spaces []SpaceStatus
	// NoLeader is true if the peer is a node and reports that it knows no Raft leader.
	NoLeader bool
	// Covered is true if the peer has confirmed that it holds everything that this side held at the last step, in every space of
	// Config.Spaces. A restricted space that a desktop does not share is left out.
	Covered bool
	// Behind is true if the peer has reported commits or edits that this side lacks. It is not computed on a Raft member.
	Behind bool
	// Congested is true if the peer's news may be stuck behind a file, because the peer does not pace files or the link has just slowed.
	Congested bool
	// Uploading and Downloading are true while files are on their way to and from the peer.
	Uploading, Downloading bool
	// Received counts the data messages from the peer, and Delivered those that the peer has acknowledged.
	Received, Delivered uint64
	// Err is why the session failed, or nil.
	Err error
}

// SpaceStatus is the progress of both sides in one space.
type SpaceStatus struct {
	Space   record.Space
	Mine    record.Frontier
	Theirs  record.Frontier
	Covered bool
	// Received is true if the peer is not on an abandoned branch and this side holds all its tentative edits. It is computed only if
	// Config.Witness is set.
	Received bool
	// DigestDiffers is true if both sides are at the same commit of the same history but hold different states, so one of them is
	// damaged.
	DigestDiffers bool
	// ImportedRecords of TotalRecords have arrived in a running snapshot import. Both are zero if there is none or the peer does not
	// state the total.
	ImportedRecords, TotalRecords uint64
}

// Status returns what the session knew after its last step. It may be called from any goroutine.
func (s *Session) Status() Status {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.status
}

// updateStatus recomputes and stores the session's status: its message counts and, for each space, both frontiers, the snapshot's progress
// and whether the peer holds everything, including the tentative edits in tails.
func (s *Session) updateStatus(tails map[record.Space][]store.Tail) {
	status := Status{
		Peer: s.peer.Device, Role: s.peer.Role, Live: true, Covered: true, Received: s.receivedCount,
		Delivered: s.sentCount - uint64(len(s.inFlight)), NoLeader: s.cfg.Trusted && s.peer.NoLeader,
		Uploading: len(s.uploads) > 0 || s.blobWindow.inFlight > 0, Downloading: len(s.downloads) > 0,
	}
	status.Congested = status.Downloading && s.wasChunkLate
	for _, space := range s.cfg.Spaces {
		mine := s.replica.Frontier(space)
		st := s.shared[space]
		if st == nil {
			isExempt := space.IsRestricted() && s.peer.Role != RoleNode
			status.Covered = status.Covered && (isExempt || mine.Commit == 0 && len(s.replica.Tails(space)) == 0)
			continue
		}
		spaceStatus := SpaceStatus{Space: space, Mine: mine, Theirs: st.peerFrontier}
		spaceStatus.Covered = st.peerFrontier.Commit >= mine.Commit && !st.peerAbandoned && !s.cfg.Generations.IsAbandoned(mine) &&
			st.peerHoldsAll(tails[space])
		spaceStatus.Received = s.cfg.Witness != nil && s.hasAllPeerEdits(st)
		spaceStatus.DigestDiffers = mine.Commit == st.peerFrontier.Commit && st.peerFrontier.Digest != record.Hash{} &&
			mine.Digest != st.peerFrontier.Digest
		if st.sink != nil {
			spaceStatus.ImportedRecords, spaceStatus.TotalRecords = st.importProgress()
		}
		status.Covered = status.Covered && spaceStatus.Covered
		status.Behind = status.Behind || !s.cfg.CommitsFromRaft && (mine.Commit < st.peerFrontier.Commit || s.awaitsEdits(st))
		status.Spaces = append(status.Spaces, spaceStatus)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.status = status
}

// importProgress returns the progress of the running import in records, or zeros if it is not known yet. After a sketch it is an estimate,
// because the records come last.
func (st *spaceState) importProgress() (records, total uint64) {
	records, total = st.sink.Records(), st.offer.Records
	if st.baseIndex != nil {
		share, isKnown := st.baseIndex.Progress()
		if !isKnown {
			return 0, 0
		}
		records = max(records, uint64(share*float64(total)))
	}
	return min(records, total), total
}

// awaitsEdits reports whether the peer holds tentative edits that this side lacks and could store.
func (s *Session) awaitsEdits(state *spaceState) bool {
	for incarnation, held := range state.peerHeld {
		if !state.isForked(incarnation) && !state.unknownAuthors[incarnation] && s.replica.HeldSequence(state.space, incarnation) < held {
			return !state.peerAbandoned
		}
	}
	return false
}

// peerHoldsAll reports whether the peer has confirmed that it holds all of this side's tentative edits in the space. tails gives the
// last such edit of each incarnation.
func (st *spaceState) peerHoldsAll(tails []store.Tail) bool {
	return !slices.ContainsFunc(tails, func(tail store.Tail) bool { return st.peerHeld[tail.Incarnation] < tail.Held })
}

// markStatusEnded marks the status as ended with err and keeps the rest, so Covered stays true if the peer had confirmed everything.
func (s *Session) markStatusEnded(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.status.Live, s.status.Err = false, err
}
