package service

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket"
)

// dueReasonRequired explains how to override the due time.
var dueReasonRequired = i18n.T(
	"ticket.dueReasonRequired", "The due time is calculated from the SLA. To override it, enter a reason together with the new time.",
)

// guardManualDueTime refuses a manual due time without a reason, unless the edit picks one of two conflicting values that have one.
func guardManualDueTime(c *desk.GuardContext) (*record.Reason, error) {
	r, id, edited := c.Reader, c.Mutation.Record, c.Edited
	if due, sets := edited[ticket.FieldDueOverride]; !sets || len(due) == 0 || desk.HasText(edited[ticket.FieldDueReason]) {
		return nil, nil
	}
	state, err := r.Committed(id)
	if err != nil || state != nil && desk.ResolvesConflict(state, edited, ticket.FieldDueOverride, ticket.FieldDueReason) {
		return nil, err
	}
	return record.NewReason(desk.ReasonMissing, dueReasonRequired, nil), nil
}
