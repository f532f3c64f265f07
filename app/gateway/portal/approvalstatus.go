package portal

import (
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/approval"
)

// approvalStatus is what a visitor sees of a record's approval. It omits the reasons that other approvers gave.
type approvalStatus struct {
	Groups []approvalGroup
	Vote   *approval.Vote // the visitor's latest
}

// approvalGroup is a group of approvers, with those who have decided or else those who can.
type approvalGroup struct{ Label, Progress string }

// approvalStatus returns the visitor's own vote and the groups that decide the current round, unless that was withdrawn undecided.
func (v *visit) approvalStatus(state *record.State) (status approvalStatus) {
	round, votes := approval.CurrentRound(state), approvals.VotesOn(v.services.Desk, state)
	for _, vote := range votes {
		if vote.By == v.person.ID {
			status.Vote = &vote
		}
	}
	if round == nil || !v.mayRead(state) && !v.followsDirectly(state) {
		return status
	}
	result, isOpen := approval.Tally(round, votes), len(state.Refs(trait.FieldDeciders)) > 0
	if current := approvals.Of(v.services.Desk, state, v.person.ID); current != nil && current.TooFew {
		isOpen = true
	}
	if state.Kind == ticket.Request && !isOpen && result.Outcome == approval.Refused &&
		v.services.Desk.PhaseOf(state) == string(workflow.Open) {
		return status // it was reopened, so the rejection no longer applies
	}
	for _, group := range result.Groups {
		if !group.Advisory && (isOpen || group.Outcome != approval.Waiting) {
			progress := v.Localize(v.progressOf(group, result.Counted))
			status.Groups = append(status.Groups, approvalGroup{v.Locale.Term(group.Label), progress})
		}
	}
	return status
}

// progressOf says who has approved or rejected for a group, or from whom it still needs how many approvals.
func (v *visit) progressOf(group approval.GroupResult, counted []approval.Vote) i18n.Text {
	byOutcome := map[approval.Outcome][]string{}
	for _, seat := range group.Seats {
		outcome, person, isImported := approval.Waiting, seat, false
		for _, vote := range counted {
			if vote.Seat == seat && (vote.By == seat || !group.SharesApprover) {
				isImported = vote.Imported
				outcome, person = map[bool]approval.Outcome{true: approval.Approved, false: approval.Refused}[vote.Yes], vote.By
			}
		}
		name := v.services.Desk.NameOf(person)
		if isImported {
			name = v.Localize(i18n.T("portal.importedVoter", "{{.name}} (imported)", "name", name))
		}
		byOutcome[outcome] = append(byOutcome[outcome], name)
	}
	names, missing := strings.Join(byOutcome[group.Outcome], ", "), group.Needed-group.Yes
	switch {
	case names == "":
		return i18n.T("portal.groupWithoutApprover", "No approver has been assigned yet")
	case group.Outcome == approval.Approved:
		return i18n.T("portal.groupApproved", "Approved by {{.names}}", "names", names)
	case group.Outcome == approval.Refused:
		return i18n.T("portal.groupRejected", "Rejected by {{.names}}", "names", names)
	case missing >= len(byOutcome[approval.Waiting]):
		return i18n.T("portal.groupWaiting", "Waiting for {{.names}}", "names", names)
	}
	return i18n.N(
		"portal.groupWaitingForSome", missing, "Waiting for {{.count}} approval from any of: {{.names}}",
		"Waiting for {{.count}} approvals from any of: {{.names}}", "names", names,
	)
}
