package session

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// install finishes an import whose last chunk has arrived. That may copy the whole database, so it runs in the background if the peer
// takes this side's edits meanwhile.
func (s *Session) install(ctx context.Context, state *spaceState) error {
	sink, installed := state.sink, make(chan error, 1)
	job := func() { installed <- sink.Finish(ctx) }
	state.installed = installed
	state.dropBase()
	if s.cfg.Background != nil && state.offer.TailsReported {
		s.cfg.Background(job)
		return nil
	}
	job()
	return s.awaitInstallation(state)
}

// awaitInstallation waits until the space's snapshot is installed, and ends its import.
func (s *Session) awaitInstallation(state *spaceState) error {
	err := <-state.installed
	state.installed = nil
	if err == nil {
		state.notePeerFrontier(state.offer.Frontier)
	}
	s.dropSink(state)
	if fault.Is(err, fault.Conflict) {
		return nil // the state arrived another way first
	}
	return s.asViolation(err)
}

// awaitInstallationFor waits for a running installation if m builds on its result. Only a peer that sends no previews meanwhile sends
// such a message that early.
func (s *Session) awaitInstallationFor(m Message) error {
	var space record.Space
	switch m := m.(type) {
	case *Commits:
		space = m.Space
	case *Edits:
		space = m.Space
	case *SnapshotOffer:
		space = m.Frontier.Space
	case *Snapshot:
		space = m.Space
	}
	if state := s.shared[space]; state != nil && state.installed != nil {
		return s.awaitInstallation(state)
	}
	return nil
}

// isPeerInstalling reports whether the peer has been sent a whole snapshot and has yet to report its frontier. Until then it gets previews,
// because it could not apply commits.
func (s *Session) isPeerInstalling(state *spaceState) bool {
	return s.peer.AcceptsPreviews && state.peerFrontier.Commit < state.peerInstalls.Commit &&
		s.continuesPeerHistory(state, state.peerInstalls)
}
