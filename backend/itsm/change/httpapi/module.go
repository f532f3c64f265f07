// Package httpapi serves changes, with risk, schedule conflicts, CAB meetings and releases.
package httpapi

import "holdfast/backend/web"

// Module returns what the change area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: routeClasses}
}

// routes carries the handlers of this package.
type routes struct{ *web.Server }

// register adds all of the area's routes.
func register(router *web.Router, server *web.Server) {
	s := routes{server}
	s.registerOutcomes(router)
	s.registerChangeCalendar(router)
	s.registerChanges(router)
	s.registerMeetings(router)
	s.registerNotices(router)
	s.registerReleases(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"add-minute", "answer-risk", "attend", "change-calendar", "change-schedule", "change-success", "draft-notice",
		"draft-release-notes", "get-aftermath", "get-agenda", "get-risk", "list-clashes", "list-clashing-changes", "list-due-reviews",
		"list-recent-changes", "read-period-times", "send-notice",
	},
}
