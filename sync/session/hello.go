package session

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"holdfast/backend/engine/record"
)

// handleHello checks the peer's identity and version, learns of recoveries, selects the shared spaces and makes the session live. On a
// node it reports commits that only the peer holds; on a desktop it may withdraw the commits of a space that a recovery abandoned.
func (s *Session) handleHello(ctx context.Context, m *Hello) error {
	const op = "session.Hello"
	switch {
	case m.Protocol.From > ProtocolTo || m.Protocol.To < ProtocolFrom:
		return sessionError(CodeProtocol, op)
	case m.Device == s.cfg.Self:
		return sessionError(CodeSameDevice, op)
	case !s.cfg.Peer.IsZero() && m.Device != s.cfg.Peer:
		return sessionError(CodeWrongDevice, op)
	case m.Cluster != s.cfg.Cluster:
		return sessionError(CodeOtherCluster, op)
	}
	s.peer = *m
	s.peer.Positions, s.peer.Generations = nil, nil
	s.handleAlert(m.Alert)
	if err := s.learnRecoveries(ctx, m); err != nil {
		return err
	}
	if err := s.reportLostCommits(m.Positions); err != nil {
		return err
	}
	offered := map[record.Space]bool{}
	for _, position := range m.Positions {
		state := s.shared[position.Frontier.Space]
		if state == nil {
			continue // this side does not share the space
		}
		offered[state.space] = true
		if err := s.acceptInitialPosition(state, position); err != nil {
			return err
		}
	}
	maps.DeleteFunc(s.shared, func(space record.Space, _ *spaceState) bool { return !offered[space] })
	s.order = slices.SortedFunc(maps.Keys(s.shared), compareSendOrder)
	for _, space := range s.order {
		if err := s.withdrawAbandonedSpace(ctx, s.shared[space]); err != nil {
			return err
		}
	}
	s.stage = stageLive
	return nil
}

// compareSendOrder puts the organisation first, then the restricted spaces, then the sites. A member thus receives a newly restricted
// record before the commit that erases it from its site's space, and is never left with only its placeholder.
func compareSendOrder(a, b record.Space) int {
	rank := func(space record.Space) int {
		switch {
		case space == record.Organisation:
			return 0
		case space.IsRestricted():
			return 1
		}
		return 2
	}
	return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a, b))
}

// acceptInitialPosition records the frontier and tails of a space that the peer states in its Hello. It fails if the frontier cannot be
// reconciled with the local one.
func (s *Session) acceptInitialPosition(state *spaceState, position Position) error {
	theirs, mine := position.Frontier, s.replica.Frontier(state.space)
	if err := s.checkCompatible(mine, theirs); err != nil {
		return err
	}
	s.notePeerPosition(state, theirs)
	if !state.peerAbandoned {
		state.catchUp = theirs.Commit
	}
	for _, tail := range position.Tails {
		state.peerHeld[tail.Incarnation] = max(state.peerHeld[tail.Incarnation], tail.Held)
	}
	return nil
}

// checkCompatible returns an error for two frontiers that no exchange of commits can reconcile.
func (s *Session) checkCompatible(mine, theirs record.Frontier) error {
	const op = "session.compatible"
	generations := s.cfg.Generations
	switch {
	case mine.Commit == 0 || theirs.Commit == 0 || generations.IsAbandoned(mine) || generations.IsAbandoned(theirs):
		return nil
	case mine.Generation != theirs.Generation && max(mine.Generation, theirs.Generation) > generations.Generation():
		return sessionError(CodeGenerationBehind, op)
	case mine.Commit == theirs.Commit && mine.Chain != theirs.Chain:
		return sessionError(CodeHistoryDiffers, op)
	}
	return nil
}
