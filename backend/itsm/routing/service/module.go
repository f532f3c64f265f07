// Package service assigns tickets automatically on the leader, checks absences, and finds the past tickets that resemble a new one.
// It also computes the area's views and documents.
package service

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Module returns what the routing area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Rules:   map[string]desk.KindRules{identity.Person: {Permission: absencePermission}},
		Fields:  desk.FieldRules{SystemOnly: []string{trait.FieldAssignmentLog}},
		Guards:  []desk.Guard{{Stage: desk.EachMutation, Check: guardAbsence}},
		Actions: map[string]desk.SystemAction{ActionAssign: {IsObsolete: isAssignmentObsolete}},
	}
}

// absencePermission lets whoever assigns tickets enter a colleague's absence, as when somebody calls in sick.
func absencePermission(m *record.Mutation) string {
	if m.Field == identity.FieldAbsences {
		return policy.TicketAssign
	}
	return ""
}

// guardAbsence refuses an absence that does not consist of two dates in order.
func guardAbsence(c *desk.GuardContext) (*record.Reason, error) {
	if c.Mutation.Field != identity.FieldAbsences || c.Mutation.Op != record.OpAdd {
		return nil, nil
	}
	if _, valid := identity.ParseAbsence(c.Mutation.Value.AsText()); valid {
		return nil, nil
	}
	return desk.Invalid(i18n.T(
		"routing.invalidAbsence", "An absence needs a first day and a last day that is not before it, such as 2027-07-05/2027-07-16.",
	)), nil
}
