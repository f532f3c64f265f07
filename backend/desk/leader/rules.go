package leader

import (
	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
)

// rules joins the desk's rules and those of its parts for the evaluation of one edit, which reached the leader at received.
type rules struct {
	*desk.Desk
	received clock.Stamp
}

var _ interface {
	record.Rules
	record.Reconciler
	record.NumberGapSource
} = rules{}

// Transition implements record.Rules.
func (l rules) Transition(r record.Reader, s *record.State, e *record.Edit, m *record.Mutation) *record.Reason {
	return approvals.CheckTransition(l.Desk, r, s, e, m, l.received)
}

// Consequences implements record.Rules.
func (l rules) Consequences(r record.Reader, e *record.Edit, touched map[record.ID]*record.State) []record.Mutation {
	return l.Desk.Consequences(r, e, touched, l.received)
}

// Reconcile implements record.Reconciler.
func (l rules) Reconcile(r record.Reader, e *record.Edit) (record.Reconciliation, *record.Reason, error) {
	return offline.Reconcile(l.Desk, r, e)
}

// AdaptParked implements record.Reconciler.
func (l rules) AdaptParked(
	r record.Reader, saved *record.Edit, reconciled []record.Mutation, reason *record.Reason,
) ([]record.Mutation, error) {
	return offline.AdaptParked(l.Desk, r, saved, reconciled, reason)
}
