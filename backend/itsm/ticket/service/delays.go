package service

import (
	"context"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/approval"
	"holdfast/backend/site"
)

// listDelays counts the requests whose fulfilment tasks the leader has yet to create, and names the SLA work that only the leader does.
func listDelays(_ context.Context, r *site.ReadContext, _ time.Time) ([]site.Delay, error) {
	requests := 0
	for _, state := range r.TentativeRecords() {
		if awaitsFulfilmentTasks(r, state) {
			requests++
		}
	}
	return []site.Delay{
		{
			Key: "fulfilment", Label: i18n.T("ticket.delayFulfilment", "Requests whose fulfilment tasks are not created yet"),
			Count: &requests,
		},
		{Key: "sla_escalations", Label: i18n.T("ticket.delayEscalations", "SLA warnings by email, and SLA escalations")},
	}, r.Cache.Err()
}

// awaitsFulfilmentTasks reports whether the leader will create the tasks of a request's form once it has the tentative edits: the
// request is provisionally approved, or it is new and needs no approval.
func awaitsFulfilmentTasks(r *site.ReadContext, state *record.State) bool {
	submission := r.Desk.FormOf(state)
	if submission == nil || len(submission.FulfilmentTasks()) == 0 || !r.Desk.IsActive(state) {
		return false
	}
	if status := approvals.Of(r.Desk, state, r.Actor.Person); status != nil {
		return status.Provisional && status.Result.Outcome == approval.Approved
	}
	policy := submission.Approvers(state.Text(trait.FieldDescription))
	return r.Desk.IsTentative(state.ID, state.Created.Edit) && (policy == nil || len(policy.Groups) == 0)
}
