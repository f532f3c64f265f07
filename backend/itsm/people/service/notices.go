package service

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	knowledgeservice "holdfast/backend/itsm/knowledge/service"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// noticesWithMerges returns the notifications for the people of a record, including those from the tickets that it was merged into. Only
// agents are notified of replies that are meant for another merged ticket, or that come from somebody who joined through a merge.
func noticesWithMerges(s *desk.RecordCache, state *record.State) []notification.Notice {
	state = ticketservice.WithCurrentPeople(s, state)
	private := map[record.ID]bool{}
	all := slices.DeleteFunc(notification.ForRecord(state, s.Desk().PhaseOf(state)), func(n notification.Notice) bool {
		if _, known := private[n.Author]; !known {
			private[n.Author] = ticketservice.JoinedByMerge(s, state, n.Author)
		}
		return (private[n.Author] || !ticket.AudienceIncludes(n.Audience, state.ID)) && !s.Desk().IsAgent(n.Person)
	})
	if conversion.IsFormer(state) || len(state.Shown(ticket.FieldMergedInto)) > 0 && lineage.Continues(s, state, lineage.Move) {
		return all // its people are notified through the current record
	}
	if grant, isApproved := approvals.GrantOf(s.Desk(), state); isApproved {
		all = append(all, notification.ForGrant(state, grant)...)
	}
	current := state
	for _, target := range ticketservice.MergeTargets(s, state) {
		all = append(all, notification.FromMergeTarget(state, target.Ticket, s.Desk().PhaseOf(target.Ticket), target.Since)...)
		current = target.Ticket
	}
	if ticketservice.WasCancelled(s.Desk(), current) && !state.Archived {
		all = append(all, notification.ForCancellation(current, state.Ref(trait.FieldCaller))...)
	}
	all = append(all, notification.ForReviewers(state, knowledgeservice.Reviewers(s.Desk(), state))...)
	return append(all, noticesForLeaversTeam(s, state)...)
}
