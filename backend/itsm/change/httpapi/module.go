// Package httpapi serves changes, with risk, schedule conflicts, CAB meetings and releases.
package httpapi

import (
	"holdfast/app/api"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/meeting"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
)

// Module returns what the change area adds to the API.
func Module() api.Module {
	return api.Module{
		Routes:  register,
		Classes: routeClasses,
		Kinds: map[string]api.Presenter{
			change.Change: {
				PDFSection:      ticketapi.PrintTimeSpent,
				TemplateField:   change.FieldProcedure,
				ApprovalSummary: changeSummary,
			},
			meeting.Meeting: {HostsVotes: true},
		},
	}
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// register adds all of the area's routes.
func register(router *api.Router, server *api.Server) {
	s := routes{server}
	s.registerOutcomes(router)
	s.registerChangeCalendar(router)
	s.registerChanges(router)
	s.registerMeetings(router)
	s.registerNotices(router)
	s.registerReleases(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = api.RouteClasses{
	api.ForBrowser: {
		"add-minute", "answer-risk", "attend", "change-calendar", "change-schedule", "change-success", "draft-notice",
		"draft-release-notes", "get-aftermath", "get-agenda", "get-risk", "list-clashes", "list-clashing-changes", "list-due-reviews",
		"list-recent-changes", "read-period-times", "send-notice",
	},
}
