package site

import (
	"bytes"
	"slices"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// directApprovalsMax limits how many tickets of one status are read for the list of direct approvals.
const directApprovalsMax = 50

// directApprovals returns the oldest tickets that await approval without configured approvers, and that the actor's roles may approve.
// The actor's own requests are left out.
func directApprovals(v *Services) ([]PendingDirectApproval, error) {
	var all []PendingDirectApproval
	for _, kind := range v.Kinds {
		machine, hasWorkflow := v.Desk.Workflow(kind.Name)
		if !hasWorkflow || !kind.Has(trait.HasApprovals) || !v.Desk.RulesOf(kind.Name).IsTicket {
			continue
		}
		for _, status := range machine.States() {
			approve, _, asks := machine.Decision(status.Key)
			if !asks {
				continue
			}
			ids := v.Tables.For(kind.Name).Matching(map[string][]string{
				trait.FieldStatus: {status.Key}, trait.FieldDeciders: {query.None},
			})
			if len(ids) == 0 || !slices.Contains(v.Desk.DirectApprovers(approve), v.Actor.Person) {
				continue
			}
			slices.SortFunc(ids, func(a, b record.ID) int { return bytes.Compare(a[:], b[:]) })
			for _, id := range ids[:min(len(ids), directApprovalsMax)] {
				state, err := v.Store.View(id)
				if err != nil {
					return nil, err
				}
				if state != nil && v.Desk.IsUnasked(state) && state.Shown(trait.FieldCaller).AsRef() != v.Actor.Person {
					all = append(all, PendingDirectApproval{Ref: *v.Ref(id), Requester: RequesterName(v, state)})
				}
			}
		}
	}
	return all, nil
}
