package service

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/change"
)

// preapprovedFields say what a standard change does and risks. Its template gives them when it is created.
var preapprovedFields = []string{change.FieldType, change.FieldRisk, change.FieldOutage, change.FieldPlan, change.FieldBackoutPlan}

// lacksPreapproval reports whether a standard change needs approval after all: nobody has published its template, or it has a high risk
// and somebody who may not approve changes has edited one of preapprovedFields.
func lacksPreapproval(d *desk.Desk, state *record.State) bool {
	if state.Text(change.FieldType) != change.Standard {
		return false
	}
	if choices, key := d.Rulebook().Choices, state.Text(change.FieldProcedure); choices != nil && key != "" &&
		!slices.ContainsFunc(choices(change.Change, change.FieldProcedure), func(c record.Choice) bool { return c.Key == key }) {
		return true
	}
	if !change.Moderate.Below(change.Risk(state.Text(change.FieldRisk))) {
		return false
	}
	whole, _ := d.Workflow(change.Change)
	approve, _, _ := whole.Decision(whole.ApprovalState())
	return slices.ContainsFunc(preapprovedFields, func(field string) bool {
		written := state.Origin(field)
		if len(state.Shown(field)) == 0 || written.Edit == state.Created.Edit {
			return false
		}
		roles, err := desk.RolesOf(d.Views(), written.Author)
		return err != nil || !whole.MayTake(approve.From, approve.To, roles)
	})
}
