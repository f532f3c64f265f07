package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/maintenance"
)

const actionConclude = "conclude_inspection"

// mayNeedFollowUp includes inspections whose findings are all reported, because another one may have waited for their incident.
func mayNeedFollowUp(_ *desk.Desk, state *record.State) bool {
	return needsFollowUp(state) || state.Kind == maintenance.KindInspection && len(state.Texts(maintenance.FieldReported)) > 0
}

func needsFollowUp(state *record.State) bool {
	if state.Kind != maintenance.KindInspection {
		return false
	}
	_, isDue := conclusion(state)
	return isDue || len(unreported(state)) > 0
}

// conclusion returns the transition that makes an inspection's status agree with its results, if it does not.
func conclusion(state *record.State) (m record.Mutation, isDue bool) {
	recorded := maintenance.ResultsOf(state)
	if len(recorded) == 0 || state.Archived {
		return m, false
	}
	var results []maintenance.InspectionResult
	for _, result := range recorded {
		results = append(results, result.InspectionResult)
	}
	status, values := outcome(results, recorded[len(recorded)-1].When())
	current := state.Text(trait.FieldStatus)
	if current == maintenance.Cancelled {
		values[trait.FieldCancelReason] = nil
	}
	return transition(state, status, values), current != status && current != maintenance.Failed // an erased result still counts
}

func isConclusionObsolete(c *desk.ProposalContext) (bool, error) {
	return !exists(c.State) || c.State.Text(trait.FieldStatus) != c.Edit.Mutations[0].From, nil
}

// followUp concludes an inspection whose results have arrived late, and reports failed items.
func followUp(c *desk.JobContext) ([]record.Draft, error) {
	if !mayNeedFollowUp(c.Desk, c.State) {
		return nil, nil
	}
	var drafts []record.Draft
	if m, isDue := conclusion(c.State); isDue {
		drafts = append(drafts, desk.SystemDraft(c.State.Space, actionConclude, []record.Mutation{m}))
	}
	reports, err := reportFindings(c)
	return append(drafts, reports...), err
}
