package session

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// pruneAbove is how many extra incarnations a session remembers in a space before it drops the fully committed ones.
const pruneAbove = 256

// collectOutgoing returns everything that may be sent now: progress, ephemeral and control messages, then as much data as the send window
// allows. It also renews requests for dropped data and missing files, and updates the status. An error ends the session, and so do
// Config.IsOutdated returning true and a snapshot that cannot be renewed.
func (s *Session) collectOutgoing(ctx context.Context) ([]Message, error) {
	if s.stage != stageLive {
		return nil, nil
	}
	s.recordWindow.resetIfIdle(s.cfg.Now())
	tails := make(map[record.Space][]store.Tail, len(s.order))
	var data []Message
	for _, space := range s.order {
		state := s.shared[space]
		if len(state.installed) > 0 {
			if err := s.awaitInstallation(state); err != nil {
				return s.fail(err)
			}
		}
		if state.isWithdrawalDue {
			if err := s.withdrawAbandonedSpace(ctx, state); err != nil {
				return s.fail(err)
			}
		}
		tails[space] = s.replica.Tails(space)
		if len(state.peerHeld)+len(state.sent)+len(state.reportedHeld) > 3*len(tails[space])+pruneAbove {
			state.pruneCommitted(tails[space], s.replica.HeldSequence)
		}
		for _, incarnation := range state.retryForks(tails[space], s.replica.HeldSequence) {
			if err := s.requestEdits(state, incarnation, s.replica.HeldSequence(space, incarnation)); err != nil {
				return s.fail(err)
			}
		}
		s.resumeCommitsAfterImport(state)
		if err := s.retryDroppedEdits(state); err != nil {
			return s.fail(err)
		}
		messages, err := s.nextSpaceMessages(ctx, state, tails[space])
		if err != nil {
			return s.fail(err)
		}
		data = append(data, messages...)
	}
	files, err := s.nextBlobMessages()
	if err != nil {
		return s.fail(err)
	}
	data = append(data, files...)
	if s.mustReconnect || s.cfg.IsOutdated != nil && s.cfg.IsOutdated() {
		return s.End(), nil
	}
	s.requestBlobs()
	var out []Message
	if progress := s.nextProgress(tails); progress != nil {
		out = append(out, progress)
	}
	out = slices.Concat(out, s.nextEphemeralMessages(), s.controlQueue, data)
	s.controlQueue = nil
	s.updateStatus(tails)
	return out, nil
}

// nextSpaceMessages first accepts a pending snapshot offer. Unless the session is receive-only, it then returns a space's commits, its
// edits with their authors' introductions, and its sketch, until the send window is full or the peer has everything. It records them as
// sent, and queues a preview of what has to wait.
func (s *Session) nextSpaceMessages(ctx context.Context, state *spaceState, tails []store.Tail) ([]Message, error) {
	if err := s.acceptSnapshotOffer(ctx, state); err != nil {
		return nil, err
	}
	if s.cfg.ReceiveOnly {
		return nil, nil
	}
	var out []Message
	for !s.isPeerInstalling(state) && (s.recordWindow.hasRoom() || s.isFirstOfferDue(state)) {
		m, err := s.nextCommitsMessage(ctx, state)
		if m == nil && err == nil && state.source == nil && s.recordWindow.hasRoom() {
			m, err = s.nextEditsMessage(state, tails)
		}
		if err != nil {
			return nil, err
		}
		if m == nil && len(state.unsentSketch) > 0 && s.recordWindow.hasRoom() {
			m = s.nextSketchPart(state)
		}
		if m == nil {
			break
		}
		if edits, ok := m.(*Edits); ok {
			if introduction := s.introduce(state, edits.Incarnation.Device); introduction != nil {
				out = append(out, introduction)
			}
		}
		out = append(out, m)
	}
	return out, s.queueRecentRecords(state)
}

// trackInFlight records a sent message with size bytes of commits, edits or a snapshot as unacknowledged, together with the previews that
// preceded it. On a slow link its compressed size counts. Otherwise repetitive rows would make the link seem fast, and the signatures and
// hashes after them would clog it.
func (s *Session) trackInFlight(m Message, size, previewBytes int) {
	wire := size
	if s.recordWindow.size < fastWindowBytes && size > compressedAboveBytes {
		if frame, err := Encode(m); err == nil { // sending the message reports the error
			wire = s.cfg.WireBytes(frame)
		}
	}
	s.track(s.recordWindow.send(size+previewBytes, wire+previewBytes, s.cfg.Now()))
}

// track records a sent data message as unacknowledged.
func (s *Session) track(m sentMessage) {
	s.inFlight = append(s.inFlight, m)
	s.sentCount++
}

// newProgress returns a Progress message with the fields that every one carries.
func (s *Session) newProgress() *Progress {
	return &Progress{
		Received: s.receivedCount, Alert: s.reportAlert(), NoLeader: s.reportNoLeader(), OtherTransfers: s.reportTransfers(),
		FlushMillis: uint8(min(s.flushTime.Milliseconds(), math.MaxUint8)),
	}
}

// nextProgress returns a Progress message with what has changed since the last one and records that as reported, or returns nil if
// nothing has changed.
func (s *Session) nextProgress(tails map[record.Space][]store.Tail) *Progress {
	sentAlert, sentNoLeader := s.sentAlert, s.sentNoLeader
	m := s.newProgress()
	for _, space := range s.order {
		state, frontier := s.shared[space], s.replica.Frontier(space)
		frontier.Space = space
		position := Position{Frontier: frontier}
		if frontier.Commit != state.checkedAt {
			state.checkedAt = frontier.Commit
			state.markSetAside(tails[space], s.replica.HeldSequence)
		}
		for _, tail := range tails[space] {
			if tail.Held != state.reportedHeld[tail.Incarnation] {
				state.toReport[tail.Incarnation] = true
			}
		}
		for _, incarnation := range slices.SortedFunc(maps.Keys(state.toReport), record.Incarnation.Compare) {
			held := s.replica.HeldSequence(space, incarnation)
			state.reportedHeld[incarnation] = held
			position.Tails = append(position.Tails, HeldTail{incarnation, held})
		}
		if frontier.Commit != state.reportedCommit || frontier.Generation != state.reportedGeneration || len(position.Tails) > 0 {
			m.Positions = append(m.Positions, position)
		}
		state.reportedGeneration, state.reportedCommit = frontier.Generation, frontier.Commit
		clear(state.toReport)
	}
	// The protocol requires positions sorted by space name, which is not the order in which spaces are sent.
	slices.SortFunc(m.Positions, func(a, b Position) int { return cmp.Compare(a.Frontier.Space, b.Frontier.Space) })
	if s.cfg.NextPeerUpdate != nil {
		m.PeerUpdate = s.cfg.NextPeerUpdate()
	}
	if m.Received == s.acknowledgedCount && len(m.Positions) == 0 && m.Alert == sentAlert && m.NoLeader == sentNoLeader &&
		len(m.PeerUpdate) == 0 {
		return nil
	}
	s.acknowledgedCount = m.Received
	return m
}

// handleProgress frees the acknowledged part of the send window, records the peer's alert and new positions, and passes a trusted peer's
// update to Config.OnPeerUpdate. It fails for an impossible acknowledgement or a frontier that cannot be reconciled.
func (s *Session) handleProgress(m *Progress) error {
	acknowledged := s.sentCount - uint64(len(s.inFlight))
	if m.Received < acknowledged || m.Received > s.sentCount {
		return violation("session.Progress", "messages are acknowledged that were not sent")
	}
	s.blobWindow.flushTime = time.Duration(m.FlushMillis) * time.Millisecond
	for _, sent := range s.inFlight[:m.Received-acknowledged] {
		sent.window.acknowledge(sent, s.cfg.Now())
	}
	s.inFlight = s.inFlight[m.Received-acknowledged:]
	s.earnPreviewCredit()
	s.peer.NoLeader, s.peerTransfers = m.NoLeader, m.OtherTransfers
	if len(m.PeerUpdate) > 0 && s.cfg.Trusted && s.cfg.OnPeerUpdate != nil {
		s.cfg.OnPeerUpdate(m.PeerUpdate)
	}
	if m.Alert != s.peer.Alert {
		s.handleAlert(m.Alert)
	}
	for _, position := range m.Positions {
		state, err := s.sharedSpace(position.Frontier.Space)
		if err != nil {
			return err
		}
		if err := s.checkCompatible(s.replica.Frontier(state.space), position.Frontier); err != nil {
			return err
		}
		s.notePeerPosition(state, position.Frontier)
		for _, tail := range position.Tails {
			if tail.Held < state.peerHeld[tail.Incarnation] {
				state.lowerPeerHeld(tail.Incarnation, tail.Held)
			}
			if !state.notePeerHeld(tail.Incarnation, tail.Held) {
				return violation("session.Progress", "there are too many incarnations")
			}
		}
	}
	return nil
}
