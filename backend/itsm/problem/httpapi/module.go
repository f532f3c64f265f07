// Package httpapi serves problems, known errors and workarounds.
package httpapi

import (
	"holdfast/app/api"
	"holdfast/backend/itsm/problem"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
)

// Module returns what the problem area adds to the API.
func Module() api.Module {
	return api.Module{
		Routes:  register,
		Classes: routeClasses,
		Kinds: map[string]api.Presenter{
			problem.Problem: {
				ComputedFields: []string{problem.FieldKnownError}, DescribeTransition: describeTransition,
				PDFSection: ticketapi.PrintTimeSpent,
			},
		},
	}
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// register adds all of the area's routes.
func register(router *api.Router, server *api.Server) {
	s := routes{server}
	s.registerProblems(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = api.RouteClasses{
	api.ForBrowser: {"known-errors", "make-problem", "problem-candidates", "see-workaround", "send-workaround"},
}
