// Package httpapi serves the suggestions from similar tickets and the availability of a team's members, and describes automatic
// assignments for a ticket's history.
package httpapi

import (
	"holdfast/app/api"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/routing"
)

// Module returns what the routing area adds to the API.
func Module() api.Module {
	return api.Module{
		Routes: func(router *api.Router, server *api.Server) {
			routes{server}.registerSuggestions(router)
			routes{server}.registerAccuracy(router)
			routes{server}.registerAvailability(router)
		},
		Classes: api.RouteClasses{
			api.ForBrowser: {"ticket-suggestions", "suggestion-accuracy", "team-availability", "ticket-availability"},
		},
		Fields:        map[string]api.FieldOptions{trait.FieldAssignmentLog: api.Computed | api.Internal},
		DescribeEntry: describeAssignment,
	}
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// describeAssignment says why a person got a ticket. It names no number of tickets, because that would count restricted ones.
func describeAssignment(v *api.Services, field string, value record.Value) (i18n.Text, bool) {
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
