package session

import (
	"context"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// snapshotAbove is the default of Config.SnapshotAbove.
const snapshotAbove = 512

// nodeReturnTime is how long an interrupted import waits for its node, because a desktop's snapshot would start it over.
const nodeReturnTime = 2 * time.Minute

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

// isFirstOfferDue reports whether to offer a snapshot of a space that the peer lacks although the send window is full. The peer can then
// show previews of the space while it receives an earlier one.
func (s *Session) isFirstOfferDue(state *spaceState) bool {
	return s.peer.AcceptsPreviews && state.sentCommit == 0 && state.source == nil &&
		s.shouldOfferSnapshot(state, s.replica.Frontier(state.space))
}

// isOfferObsolete reports whether an offer that the peer has not accepted is no longer of use to it.
func (s *Session) isOfferObsolete(state *spaceState) bool {
	return !state.accepted && (state.peerFrontier.Commit >= state.source.Frontier().Commit ||
		state.peerFrontier.Commit > 0 && !s.peer.AcceptsReplacement)
}

// nextSnapshotMessage opens a snapshot and returns its offer or, once that is accepted, returns the next preview or chunk. It returns
// nil while the peer has not answered. After the last chunk it closes the snapshot and counts its commits as sent.
func (s *Session) nextSnapshotMessage(ctx context.Context, state *spaceState) (Message, error) {
	if state.source == nil {
		source, err := s.cfg.Snapshots.Open(ctx, state.space)
		if err != nil {
			return nil, err
		}
		state.source, state.receiver = source, receiverOf(source)
		if state.sentCommit == 0 { // Config.SyncFirst chooses among the snapshot's own records
			state.previewedCommit = max(state.previewedCommit, source.Frontier().Commit)
		}
		return s.offerSnapshot(state)
	}
	if !state.accepted || state.awaitedCells > 0 || s.awaitsSparseChunks(state) {
		return nil, nil
	}
	if state.source.PrecedesErasure() || s.peer.AcceptsRenewal && state.source.PrecedesPurge() {
		return s.renewSnapshot(ctx, state)
	}
	if state.unamended > 0 {
		return s.nextAmendmentMessage(state)
	}
	size, previewBytes := 0, state.untrackedBytes
	if previewBytes == 0 && len(state.syncFirst) > 0 {
		return s.nextSyncFirstMessage(state), nil
	}
	chunk, omission, err := state.nextChunk(max(1, s.recordWindow.messageBytes()-previewBytes))
	if err != nil {
		return nil, err
	}
	if omission != nil {
		size += len(chunk.Last) + len(omission.Hash) + 8*len(omission.Obsolete)
		state.sparseChunks = append(state.sparseChunks, s.sentCount)
	}
	for _, row := range chunk.Rows {
		size += len(row.Key) + len(row.Value)
	}
	state.after, state.untrackedBytes = chunk.Last, 0
	m := &Snapshot{Space: state.space, Chunk: chunk, Omission: omission}
	s.trackInFlight(m, size, previewBytes)
	if chunk.Done {
		frontier := state.source.Frontier()
		state.sentCommit, state.sentChain = frontier.Commit, frontier.Chain
		state.peerInstalls = frontier
		state.trimmed = false // what was committed during the transfer is in the log, and needs no second snapshot
		s.dropSource(state)
	}
	return m, nil
}

// nextAmendmentMessage returns the next changes to the rows that the peer received before the snapshot was renewed.
func (s *Session) nextAmendmentMessage(state *spaceState) (Message, error) {
	a, err := state.source.NextAmendment(state.unamended, state.after, s.recordWindow.messageBytes())
	if err != nil {
		return nil, s.asViolation(err)
	}
	m, size := &Snapshot{Space: state.space, Amendment: a}, 0
	for _, row := range a.Rows {
		size += len(row.Key) + len(row.Value)
	}
	for _, key := range a.Deleted {
		size += len(key)
	}
	state.unamended = a.Remaining
	s.trackInFlight(m, size, 0)
	return m, nil
}

// offerSnapshot returns the offer of state.source, whose answer it then awaits.
func (s *Session) offerSnapshot(state *spaceState) (*SnapshotOffer, error) {
	state.accepted, state.after, state.sourceIndex, state.peerSketch, state.syncFirst = false, nil, nil, nil, nil
	records, err := state.source.Records()
	// A transfer that has begun in key order would start over in another.
	offer := &SnapshotOffer{Frontier: state.source.Frontier(), RecordsFirst: !state.receiver.IsTooDifferent, Records: records}
	if s.peer.AcceptsRenewal {
		offer.Renewal = state.source.Renewal()
	}
	if s.continuesPeerHistory(state, offer.Frontier) {
		s.reportPeerTails(state)
		if state.peerFrontier.Commit > 0 {
			state.awaitedCells = state.receiver.FirstCells(offer.Frontier.Commit - state.peerFrontier.Commit)
			offer.Salt = state.receiver.Salt
		}
		offer.TailsReported, offer.SketchCells = true, state.awaitedCells
	}
	return offer, err
}

// renewSnapshot returns the offer of a current snapshot in place of one that holds erased data. A node or a bundle's reader takes no such
// offer, so its session ends instead. No answer to an earlier offer may be outstanding.
func (s *Session) renewSnapshot(ctx context.Context, state *spaceState) (Message, error) {
	if !s.peer.AcceptsRenewal {
		s.mustReconnect = true
		return nil, nil
	}
	if err := state.source.Renew(ctx); err != nil {
		return nil, err
	}
	offer, err := s.offerSnapshot(state)
	offer.IsRenewal = true
	return offer, err
}

// continuesPeerHistory reports whether this side is a node whose frontier follows the peer's commits, if any, within their generation.
func (s *Session) continuesPeerHistory(state *spaceState, frontier record.Frontier) bool {
	return s.cfg.CommitsFromRaft && !state.peerAbandoned &&
		(state.peerFrontier.Commit == 0 || state.peerFrontier.Generation == frontier.Generation)
}

// reportPeerTails queues a report of what this node holds of the peer's own tentative edits, which goes out ahead of any data. Without it
// the peer might send an edit that was committed and erased meanwhile.
func (s *Session) reportPeerTails(state *spaceState) {
	for incarnation := range state.peerHeld {
		if incarnation.Device == s.peer.Device {
			state.toReport[incarnation] = true
		}
	}
}

// handleSnapshotWant starts sending the offered snapshot, with a preview if the peer wants the records first.
func (s *Session) handleSnapshotWant(m *SnapshotWant) error {
	state, err := s.sharedSpace(m.Space)
	if err != nil {
		return err
	}
	usesSketch := state.awaitedCells > 0 && (m.SendsSketch || m.IsReading)
	if state.source == nil || state.accepted && !usesSketch {
		return violation("session.SnapshotWant", "a snapshot is wanted that was not offered")
	}
	state.accepted, state.after, state.unamended = true, m.After, m.Unamended
	if usesSketch || !m.RecordsFirst {
		state.source.KeyOrder() // an earlier session may have chosen otherwise
	}
	if usesSketch {
		return s.compareSketch(state, m.IsReading)
	}
	state.awaitedCells = 0
	if !m.RecordsFirst {
		return nil
	}
	state.source.RecordsFirst()
	return s.selectSyncFirst(state)
}

// handleSnapshotOffer remembers an offer for acceptSnapshotOffer, or answers a repeated one with a sketch. A renewal ends a running import.
// A download of lost commits is reported as failed instead. An offer to a side that takes no snapshots is a protocol violation.
func (s *Session) handleSnapshotOffer(ctx context.Context, m *SnapshotOffer) error {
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
	if m.IsRenewal {
		s.dropSink(state)
	}
	if state.sink == nil {
		state.offer = m
	} else if state.baseIndex != nil {
		return s.sendSketch(ctx, state, m.SketchCells)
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
	key := spaceClaimKey(state)
	if s.isPaced && !s.cfg.Trusted && s.cfg.Claims.isReservedForNodes(key, s.cfg.Now()) || !s.cfg.Claims.tryAcquire(key) {
		return nil
	}
	sendsSketch := state.offer.SketchCells > 0 && mine.Commit > 0
	if sendsSketch {
		state.offer.RecordsFirst = false // rows are merged in key order, and readers see a replacement only when it is complete
	}
	sink, err := s.beginImport(ctx, state)
	if err != nil {
		s.cfg.Claims.release(key)
		if fault.Is(err, fault.Conflict) {
			state.offer = nil // another session was faster
			return nil
		}
		return err
	}
	state.sink = sink
	if sendsSketch {
		return s.sendSketch(ctx, state, state.offer.SketchCells)
	}
	s.controlQueue = append(s.controlQueue, &SnapshotWant{
		Space: state.space, After: sink.After(), RecordsFirst: state.offer.RecordsFirst, Unamended: sink.Unamended(),
	})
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
	if m.Amendment != nil {
		return s.asViolation(state.sink.Amend(ctx, m.Amendment))
	}
	chunk, err := state.completeChunk(m)
	if err != nil {
		return err
	}
	if err := state.sink.Add(ctx, chunk); err != nil {
		return s.asViolation(err)
	}
	if !m.Chunk.Done {
		return nil
	}
	return s.install(ctx, state)
}

// spaceClaimKey returns the key in Claims that lets only one session at a time import a snapshot of the space.
func spaceClaimKey(state *spaceState) string { return "space/" + string(state.space) }

// dropSnapshot ends a space's outgoing and incoming snapshot transfers. It waits for an installation that has begun.
func (s *Session) dropSnapshot(state *spaceState) {
	if state.installed != nil {
		_ = s.awaitInstallation(state) // after a failure, the next session resumes the import
	}
	if state.sink != nil && s.cfg.Trusted {
		s.cfg.Claims.reserveForNodes(spaceClaimKey(state), s.cfg.Now().Add(nodeReturnTime))
	}
	s.dropSource(state)
	s.dropSink(state)
}

// dropSource closes the snapshot that this side offered, if any.
func (s *Session) dropSource(state *spaceState) {
	if state.source != nil {
		state.source.Close()
		state.source, state.sourceIndex, state.awaitedCells, state.syncFirst = nil, nil, 0, nil
		state.receiver, state.peerSketch = nil, nil
	}
}

// dropSink forgets a running import and its offer, and releases the claim on the space. What was imported stays for a later attempt.
func (s *Session) dropSink(state *spaceState) {
	if state.sink != nil {
		s.cfg.Claims.release(spaceClaimKey(state))
		state.sink, state.offer = nil, nil
		state.dropBase()
	}
}
