package session

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// snapshotAbove is the default of Config.SnapshotAbove.
const snapshotAbove = 512

// shouldOfferSnapshot reports whether to offer the peer a snapshot instead of single commits, if Config.Snapshots is set. That holds if the
// peer is on an abandoned branch, if it has no commits and there are more than Config.SnapshotAbove, or if those that it lacks have been
// trimmed and it either has none or accepts a replacement of its own.
func (s *Session) shouldOfferSnapshot(state *spaceState, frontier record.Frontier) bool {
	switch {
	case s.cfg.Snapshots == nil:
		return false
	case state.peerAbandoned:
		return true
	case state.sentCommit == 0:
		return frontier.Commit > s.cfg.SnapshotAbove || state.trimmed
	}
	return state.trimmed && s.peer.AcceptsReplacement
}

// isOfferObsolete reports whether an offer that the peer has not accepted is no longer of use to it.
func (s *Session) isOfferObsolete(state *spaceState) bool {
	return !state.accepted && (state.peerFrontier.Commit >= state.source.Frontier().Commit ||
		state.peerFrontier.Commit > 0 && !s.peer.AcceptsReplacement)
}

// nextSnapshotMessage opens a snapshot and returns its offer or, once that is accepted, returns the next chunk. It returns nil while
// the peer has not answered. After the last chunk it closes the snapshot and counts its commits as sent.
func (s *Session) nextSnapshotMessage(ctx context.Context, state *spaceState) (Message, error) {
	if state.source == nil {
		source, err := s.cfg.Snapshots.Open(ctx, state.space)
		if err != nil {
			return nil, err
		}
		state.source, state.accepted, state.after = source, false, nil
		records, err := source.Records()
		return &SnapshotOffer{Frontier: source.Frontier(), RecordsFirst: true, Records: records}, err
	}
	if !state.accepted {
		return nil, nil
	}
	chunk, err := state.source.Next(state.after, batchBytes)
	if err != nil {
		return nil, err
	}
	size := 0
	for _, row := range chunk.Rows {
		size += len(row.Key) + len(row.Value)
	}
	state.after = chunk.Last
	s.trackInFlight(size)
	if chunk.Done {
		frontier := state.source.Frontier()
		state.sentCommit, state.sentChain = frontier.Commit, frontier.Chain
		s.dropSource(state)
	}
	return &Snapshot{Space: state.space, Chunk: chunk}, nil
}

// handleSnapshotWant starts sending the offered snapshot, with a preview if the peer wants the records first.
func (s *Session) handleSnapshotWant(m *SnapshotWant) error {
	state, err := s.sharedSpace(m.Space)
	if err != nil {
		return err
	}
	if state.source == nil || state.accepted {
		return violation("session.SnapshotWant", "a snapshot is wanted that was not offered")
	}
	state.accepted, state.after = true, m.After
	if !m.RecordsFirst {
		return nil
	}
	state.source.RecordsFirst()
	return s.queuePreview(state)
}

// previewBytes bounds a preview. Compressed, it takes a few seconds on a slow link.
const previewBytes = 2 * batchBytes

// queuePreview queues the records that users want to see first. The preview is sent in addition to the snapshot and is not
// acknowledged.
func (s *Session) queuePreview(state *spaceState) error {
	if s.cfg.SyncFirst == nil {
		return nil
	}
	ids := s.cfg.SyncFirst(state.space)
	states, err := state.source.Preview(ids[:min(len(ids), RowsMax)], previewBytes)
	if len(states) > 0 {
		s.controlQueue = append(s.controlQueue, &Preview{Space: state.space, States: states})
	}
	return err
}

// handlePreview passes the records sent ahead of a snapshot to the running import, so that users see them early. Without an import it
// is a protocol violation.
func (s *Session) handlePreview(m *Preview) error {
	state, err := s.sharedSpace(m.Space)
	if err != nil {
		return err
	}
	if state.sink == nil {
		return violation("session.Preview", "records came ahead of a snapshot that was not asked for")
	}
	return s.asViolation(state.sink.Preview(m.States))
}

// handleSnapshotOffer remembers an offer for acceptSnapshotOffer, unless an import is already running. A download of lost commits is
// reported as failed instead. An offer to a side that takes no snapshots is a protocol violation.
func (s *Session) handleSnapshotOffer(m *SnapshotOffer) error {
	state, err := s.sharedSpace(m.Frontier.Space)
	if err != nil {
		return err
	}
	if s.reportDownloadFailed(false) {
		return nil
	}
	if s.cfg.Snapshots == nil || s.cfg.CommitsFromRaft {
		return violation("session.SnapshotOffer", "a snapshot was offered to a side that takes none")
	}
	if state.sink == nil {
		state.offer = m
	}
	return nil
}

// acceptSnapshotOffer begins the import of a pending offer and requests its chunks, as soon as no other session is importing a snapshot
// of the space. It drops an offer that is no longer useful or may not replace the local commits.
func (s *Session) acceptSnapshotOffer(ctx context.Context, state *spaceState) error {
	if state.offer == nil || state.sink != nil {
		return nil
	}
	mine := s.replica.Frontier(state.space)
	if useless := mine.Commit > 0 && (!s.cfg.Trusted || mine.Commit >= state.offer.Frontier.Commit); s.isOnAbandonedBranch(state) &&
		!s.mayReplace(mine, state.offer.Frontier) ||
		!s.isOnAbandonedBranch(state) && useless {
		state.offer = nil // the state arrived another way; the peer continues from this side's next Progress
		return nil
	}
	if !s.cfg.Claims.tryAcquire(spaceClaimKey(state)) {
		return nil
	}
	sink, err := s.beginImport(ctx, state)
	if err != nil {
		s.cfg.Claims.release(spaceClaimKey(state))
		if fault.Is(err, fault.Conflict) {
			state.offer = nil // another session was faster
			return nil
		}
		return err
	}
	state.sink = sink
	s.controlQueue = append(s.controlQueue, &SnapshotWant{Space: state.space, After: sink.After(), RecordsFirst: state.offer.RecordsFirst})
	return nil
}

// handleSnapshot imports one chunk of a snapshot, and finishes the import after the last one.
func (s *Session) handleSnapshot(ctx context.Context, m *Snapshot) error {
	state, err := s.sharedSpace(m.Space)
	if err != nil {
		return err
	}
	s.receivedCount++
	if state.sink == nil {
		return violation("session.Snapshot", "a snapshot came that was not asked for")
	}
	if err := state.sink.Add(ctx, m.Chunk); err != nil {
		return s.asViolation(err)
	}
	if !m.Chunk.Done {
		return nil
	}
	err = state.sink.Finish(ctx)
	if err == nil {
		state.notePeerFrontier(state.offer.Frontier)
	}
	s.dropSink(state)
	if fault.Is(err, fault.Conflict) {
		return nil // the state arrived another way first
	}
	return s.asViolation(err)
}

// spaceClaimKey returns the key in Claims that lets only one session at a time import a snapshot of the space.
func spaceClaimKey(state *spaceState) string { return "space/" + string(state.space) }

// dropSnapshot ends a space's outgoing and incoming snapshot transfers.
func (s *Session) dropSnapshot(state *spaceState) {
	s.dropSource(state)
	s.dropSink(state)
}

// dropSource closes the snapshot that this side offered, if any.
func (s *Session) dropSource(state *spaceState) {
	if state.source != nil {
		state.source.Close()
		state.source = nil
	}
}

// dropSink forgets a running import and its offer, and releases the claim on the space. What was imported stays for a later attempt.
func (s *Session) dropSink(state *spaceState) {
	if state.sink != nil {
		s.cfg.Claims.release(spaceClaimKey(state))
		state.sink, state.offer = nil, nil
	}
}
