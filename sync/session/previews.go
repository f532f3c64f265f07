package session

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

const (
	// syncFirstBytes bounds the records that precede a snapshot. Compressed, they take a few seconds on a slow link.
	syncFirstBytes = 2 * batchBytes

	// previewCreditMax is how many bytes of recent records may be sent at once, which takes half a second at 256 kbit/s. Previews are not
	// acknowledged, so each Progress of the peer earns previewCreditStep more. That keeps them to about a fifth of a slow link.
	previewCreditMax  = 16 << 10
	previewCreditStep = 4 << 10
	// previewCommitsMax is how many of the newest commits are searched for recent records, and previewQueueMax how many of those records
	// may wait for credit in each space, apart from erased and restricted ones.
	previewCommitsMax = 10_000
	previewQueueMax   = 256
)

// acceptsPreviews reports whether this side takes previews of recent records. Nothing verifies them, so they must come from a node.
func (s *Session) acceptsPreviews() bool {
	return s.cfg.Trusted && s.cfg.Snapshots != nil && !s.cfg.CommitsFromRaft
}

func (s *Session) earnPreviewCredit() {
	s.previewCredit = min(s.previewCredit+previewCreditStep, previewCreditMax)
}

// selectSyncFirst reads the snapshot's records that users want to see first. They are sent in addition to the snapshot.
func (s *Session) selectSyncFirst(state *spaceState) (err error) {
	if s.cfg.SyncFirst == nil {
		return nil
	}
	ids := s.cfg.SyncFirst(state.space)
	size := syncFirstBytes
	if len(state.after) > 0 { // a link that keeps dropping must not spend its time on previews
		size = min(size, s.recordWindow.size)
	}
	state.syncFirst, err = state.source.Preview(ids[:min(len(ids), RowsMax)], size)
	return err
}

// nextSyncFirstMessage returns the next of the records that precede a snapshot. A preview is not acknowledged, so its size counts towards
// the chunk that follows it.
func (s *Session) nextSyncFirstMessage(state *spaceState) *Preview {
	m := &Preview{Space: state.space}
	for _, encoded := range state.syncFirst {
		if len(m.States) > 0 && state.untrackedBytes+len(encoded) > s.recordWindow.messageBytes() {
			break
		}
		m.States, state.untrackedBytes = append(m.States, encoded), state.untrackedBytes+len(encoded)
	}
	state.syncFirst = state.syncFirst[len(m.States):]
	return m
}

// queueRecentRecords queues a preview of the records whose commits have to wait for the send window or a snapshot, newest first. It does
// not wait for the window itself.
func (s *Session) queueRecentRecords(state *spaceState) error {
	if !s.peer.AcceptsPreviews || s.cfg.Snapshots == nil || s.previewCredit <= 0 {
		return nil
	}
	frontier := s.replica.Frontier(state.space)
	if state.sentCommit >= frontier.Commit || state.peerAbandoned || s.cfg.Generations.IsAbandoned(frontier) {
		state.toPreview = nil
		return nil
	}
	if state.peerFrontier.Commit == 0 && !state.accepted {
		return nil // the peer does not hold the space yet
	}
	if s.recordWindow.hasRoom() && state.source == nil && !s.isPeerInstalling(state) {
		return nil // the commits will arrive about as soon as a preview
	}
	ids, err := s.recordsToPreview(state, frontier.Commit)
	if err != nil || len(ids) == 0 {
		return err
	}
	p, rest, err := s.cfg.Snapshots.CurrentPreview(state.space, ids, s.previewCredit)
	if err != nil {
		return err
	}
	for _, id := range ids[:len(ids)-len(rest)] {
		p.Erasures = append(p.Erasures, state.toPreview[id].Erasures...)
		delete(state.toPreview, id)
	}
	for _, encoded := range p.States {
		s.previewCredit -= len(encoded)
	}
	if len(p.States) > 0 {
		s.controlQueue = append(s.controlQueue, &Preview{
			Space: p.Space, States: p.States, Generation: p.Generation, Commit: p.Commit, Erasures: p.Erasures,
		})
	}
	return nil
}

// recordsToPreview brings state.toPreview up to the commit last, and returns its records, the most recently written first.
func (s *Session) recordsToPreview(state *spaceState, last uint64) ([]record.ID, error) {
	searched := max(state.previewedCommit, state.sentCommit, last-min(last, previewCommitsMax))
	if searched < last {
		if state.toPreview == nil {
			state.toPreview = map[record.ID]store.RecentWrite{}
		}
		if err := s.cfg.Snapshots.AddRecentWrites(state.toPreview, state.space, searched+1, last); err != nil {
			return nil, err
		}
		state.previewedCommit = last
	}
	var kept []record.ID
	for _, id := range slices.SortedFunc(maps.Keys(state.toPreview), func(a, b record.ID) int {
		return cmp.Or(cmp.Compare(state.toPreview[b].Commit, state.toPreview[a].Commit), bytes.Compare(a[:], b[:]))
	}) {
		if w := state.toPreview[id]; w.Commit > state.sentCommit && (len(kept) < previewQueueMax || len(w.Erasures) > 0) {
			kept = append(kept, id)
		} else {
			delete(state.toPreview, id)
		}
	}
	return kept, nil
}

// handlePreview shows the records that were sent ahead. A preview that this side has not asked for is a protocol violation.
func (s *Session) handlePreview(m *Preview) error {
	state, err := s.sharedSpace(m.Space)
	switch {
	case err != nil:
		return err
	case m.Commit == 0 && state.sink != nil:
		return s.asViolation(state.sink.Preview(m.States))
	case m.Commit > 0 && s.acceptsPreviews():
		p := store.Preview{Space: m.Space, Generation: m.Generation, Commit: m.Commit, States: m.States, Erasures: m.Erasures}
		return s.asViolation(s.cfg.Snapshots.Preview(p))
	}
	return violation("session.Preview", "a preview came that was not asked for")
}
