package service

import (
	"slices"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/change"
)

// preapprovedFields say what a standard change does and risks.
var preapprovedFields = []string{change.FieldType, change.FieldRisk, change.FieldOutage, change.FieldPlan, change.FieldBackoutPlan}

// lacksPreapproval reports whether a standard change needs approval after all: nobody has published its template, or it or its template has
// a high risk and somebody who may not approve changes has edited one of preapprovedFields, or created it with other values. An
// approver's later edit of such a field accepts the values with which the change was created.
func lacksPreapproval(d *desk.Desk, state *record.State) bool {
	if state.Text(change.FieldType) != change.Standard {
		return false
	}
	if choices, key := d.Rulebook().Choices, state.Text(change.FieldProcedure); choices != nil && key != "" &&
		!slices.ContainsFunc(choices(change.Change, change.FieldProcedure), func(c record.Choice) bool { return c.Key == key }) {
		return true
	}
	template := templateOf(d, state)
	isHigh := func(risk string) bool { return change.Moderate.Below(change.Risk(risk)) }
	if !isHigh(state.Text(change.FieldRisk)) && !isHigh(template[change.FieldRisk]) {
		return false
	}
	whole, _ := d.Workflow(change.Change)
	approve, _, _ := whole.Decision(whole.ApprovalState())
	isByApprover := func(field string) bool {
		roles, err := desk.RolesOf(d.Views(), state.Origin(field).Author)
		return err == nil && len(state.Shown(field)) > 0 && whole.MayTake(approve.From, approve.To, roles)
	}
	isCreationAccepted := slices.ContainsFunc(preapprovedFields, isByApprover)
	return slices.ContainsFunc(preapprovedFields, func(field string) bool {
		isAsCreated := state.Origin(field).Edit == state.Created.Edit
		isAccepted := isAsCreated && (isCreationAccepted || isAsInTemplate(template, state, field))
		return len(state.Shown(field)) > 0 && !isAccepted && !isByApprover(field)
	})
}

// templateOf returns the fields of a standard change's published template, or nil.
func templateOf(d *desk.Desk, state *record.State) map[string]string {
	if published := d.Rulebook().Configuration; published != nil {
		for _, template := range published.Templates {
			if template.Kind == change.Change && template.Key == state.Text(change.FieldProcedure) {
				return template.Fields
			}
		}
	}
	return nil
}

// isAsInTemplate reports whether a field of a standard change has the value that its template gives.
func isAsInTemplate(template map[string]string, state *record.State, field string) bool {
	given := strings.TrimSpace(template[field])
	if field == change.FieldOutage {
		return !state.Shown(field).AsFlag() || given == "yes" || given == "true"
	}
	return given == strings.TrimSpace(state.Text(field))
}
