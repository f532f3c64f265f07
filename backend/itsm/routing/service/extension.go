package service

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/routing"
	"holdfast/backend/site"
)

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{
		Fields:        map[string]site.FieldOptions{trait.FieldAssignmentLog: site.Computed | site.Internal},
		DescribeEntry: describeAssignment,
	}
}

// describeAssignment says why a person got a ticket. It names no number of tickets, because that would count restricted ones.
func describeAssignment(v *site.Services, field string, value record.Value) (i18n.Text, bool) {
	if field != trait.FieldAssignmentLog {
		return i18n.Text{}, false
	}
	assignment := routing.ParseAssignment(value)
	team, person := v.Desk.NameOf(assignment.Team), v.Desk.NameOf(assignment.Person)
	if assignment.Method == identity.AssignByLoad {
		return i18n.T(
			"routing.byLoad", "Load balancing in {{.team}}: {{.person}} had the fewest open tickets.", "team", team, "person", person,
		), true
	}
	return i18n.T("routing.byRoundRobin", "Round robin in {{.team}}: {{.person}} was next in turn.", "team", team, "person", person), true
}
