package service

import (
	"maps"
	"slices"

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
	return len(conclusion(state)) > 0 || len(unreported(state)) > 0
}

// conclusion returns the mutations that make an inspection agree with its results. Its time and meter reading are those of the newest
// report, whichever has arrived first.
func conclusion(state *record.State) (mutations []record.Mutation) {
	recorded := maintenance.ValidResults(state)
	if len(recorded) == 0 || state.Archived {
		return nil
	}
	var results []maintenance.InspectionResult
	for _, result := range recorded {
		results = append(results, result.InspectionResult)
	}
	newest := recorded[len(recorded)-1]
	status, values := outcome(results, newest.When())
	current := state.Text(trait.FieldStatus)
	if current == maintenance.Cancelled {
		values[trait.FieldCancelReason] = nil
	}
	if current != status && current != maintenance.Failed { // an erased result still counts
		return []record.Mutation{transition(state, status, values)}
	}
	for _, field := range slices.Sorted(maps.Keys(values)) {
		if newest.Edit != recorded[0].Edit && !state.Shown(field).Equal(values[field]) {
			mutations = append(mutations, state.SetMutation(field, values[field]))
		}
	}
	return mutations
}

func isConclusionObsolete(c *desk.ProposalContext) (bool, error) {
	if first := &c.Edit.Mutations[0]; exists(c.State) && first.Op == record.OpTransition {
		return c.State.Text(trait.FieldStatus) != first.From, nil
	}
	return !exists(c.State) || isOvertaken(c), nil
}

// followUp concludes an inspection whose results have arrived late, and reports failed items.
func followUp(c *desk.JobContext) ([]record.Draft, error) {
	if !mayNeedFollowUp(c.Desk, c.State) {
		return nil, nil
	}
	var drafts []record.Draft
	if mutations := conclusion(c.State); len(mutations) > 0 {
		drafts = append(drafts, desk.SystemDraft(c.State.Space, actionConclude, mutations))
	}
	reports, err := reportFindings(c)
	return append(drafts, reports...), err
}
