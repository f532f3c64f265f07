package service

import (
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/site"
)

// invalid returns the error with a message, or nil if that is empty.
func invalid(problem i18n.Text) error {
	if problem.IsZero() {
		return nil
	}
	return fault.New(fault.Invalid, "api.maintenance", problem)
}

// itemProblem checks the limits of a reading.
func itemProblem(edit site.EnteredValues) i18n.Text {
	for _, field := range []string{maintenance.FieldMin, maintenance.FieldMax} {
		text := edit.Added.Text(field)
		if whole, fraction, isAmbiguous := maintenance.Ambiguity(text); isAmbiguous {
			return i18n.T(
				"maintenance.ambiguousLimit", "The limit “{{.value}}” can be read in two ways. Enter {{.whole}} or {{.fraction}}.",
				"value", text, "whole", whole, "fraction", fraction,
			)
		}
		if _, isValid := maintenance.ParseDecimal(text); text != "" && !isValid {
			return i18n.T(
				"maintenance.invalidLimit", "“{{.value}}” is not a valid limit. Enter a number without a unit or thousands separators.",
				"value", text,
			)
		}
	}
	lower, hasLower := maintenance.ParseDecimal(edit.Result.Text(maintenance.FieldMin))
	if upper, hasUpper := maintenance.ParseDecimal(edit.Result.Text(maintenance.FieldMax)); hasLower && hasUpper && lower > upper {
		return i18n.T("maintenance.reversedLimits", "The lower limit is above the upper limit. Correct one of the two.")
	}
	return i18n.Text{}
}

// planObjection refuses to activate a plan that would never create an inspection.
func planObjection(_ *desk.Desk, state *record.State, to string, value desk.FieldValues) (required []string, why i18n.Text) {
	switch {
	case to != maintenance.Active:
	case len(value(asset.FieldClass)) == 0 && len(state.Refs(trait.FieldAssets)) == 0:
		why = i18n.T("maintenance.noAssets", "Choose a class or at least one asset first.")
	case value(maintenance.FieldInterval).AsInteger() <= 0 && value(maintenance.FieldMeterInterval).AsInteger() <= 0:
		why = i18n.T("maintenance.noInterval", "Fill in “Repeat every” or “Meter interval” first.")
	}
	return nil, why
}

// inspectionObjection leaves the outcome of an inspection to its results.
func inspectionObjection(_ *desk.Desk, state *record.State, to string, _ desk.FieldValues) (required []string, why i18n.Text) {
	if (to == maintenance.Passed || to == maintenance.Failed) && len(maintenance.ValidResults(state)) == 0 {
		why = i18n.T("maintenance.fillForm", "Fill in the inspection form. Its answers decide whether the inspection passes.")
	}
	return nil, why
}

// guardIndirectWork requires the permissions for what the system does because of an edit: a plan creates and assigns inspections, and a
// failed item creates an incident. An automated edit counts only if it creates a plan or changes its status, so that a successor can
// take a leaver's place.
func guardIndirectWork(c *desk.GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		m := &c.Mutations[i]
		var needed []string
		switch {
		case m.Field == maintenance.FieldResults && m.Op == record.OpAppend:
			needed = []string{maintenance.KindInspection + "." + policy.Edit, policy.TicketCreate}
		case m.Op.Redacts() || c.IsAutomated && m.Op != record.OpCreate && m.Op != record.OpTransition:
		case c.KindOf(m.Record) == maintenance.KindPlan:
			needed = []string{
				maintenance.KindPlan + "." + policy.Edit, maintenance.KindInspection + "." + policy.Create,
				maintenance.KindInspection + "." + policy.Assign, policy.TicketCreate,
			}
		case c.KindOf(m.Record) == maintenance.KindItem:
			needed = []string{maintenance.KindPlan + "." + policy.Edit}
		}
		for _, permission := range needed {
			if decision := c.Desk.Rulebook().Policy.May(c.Roles, permission); !decision.Allowed {
				return desk.Forbidden(decision.Reason), nil
			}
		}
	}
	return nil, nil
}

// clearedByReopening empties what the results of an inspection had decided.
func clearedByReopening(from, _ string) []string {
	if from == maintenance.Passed || from == maintenance.Failed {
		return []string{maintenance.FieldInspectedAt, asset.FieldMeter}
	}
	return nil
}
