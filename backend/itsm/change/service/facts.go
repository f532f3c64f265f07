package service

import (
	"cmp"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/change"
	"holdfast/backend/service/metrics"
)

// changeFact records in f a closed change's type and first service, and when it was closed. TrackRecord says whether it succeeded.
// It records nothing for a change that is archived or has no closure code.
func changeFact(c *desk.FactContext, f *metrics.Fact) error {
	state := c.State
	if state.Archived || state.Text(change.FieldClosureCode) == "" || c.Desk.PhaseOf(state) != string(workflow.Closed) {
		return nil
	}
	f.Keys[metrics.Category] = state.Text(change.FieldType)
	f.Keys[metrics.Service] = cmp.Or(uuid.UUIDs(state.Refs(change.FieldServices)).Strings()...)
	closed := cmp.Or(state.Time(trait.FieldClosedAt), state.Origin(trait.FieldStatus).When().Time())
	f.AddValue(metrics.ChangeClosed, closed, 0)
	return nil
}
