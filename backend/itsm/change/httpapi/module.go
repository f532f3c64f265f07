// Package httpapi serves changes, with risk, schedule conflicts, CAB meetings and releases.
package httpapi

import (
	"net/http"

	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/meeting"
	"holdfast/backend/itsm/change/release"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Module returns what the change area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: routeClasses}
}

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/changes/{id}/aftermath", "get-aftermath", "List the incidents that a change may have caused",
		web.OfRecord(s, change.Change, changeservice.GetChangeOutcome),
	)
	web.Handle(
		router, http.MethodGet, "/tickets/{id}/recent-changes", "list-recent-changes", "List the changes that may have caused a ticket",
		web.OfRecord(s, site.AnyKind, changeservice.ListRecentChanges),
	)
	web.Handle(
		router, http.MethodGet, "/changes/reviews", "list-due-reviews",
		"List your emergency changes that await their post-implementation review",
		web.WithoutInput(s, changeservice.ListDueReviews),
	)
	web.Handle(
		router, http.MethodGet, "/changes/success", "change-success", "Get the change success rate",
		web.WithReadContext(s, getSuccessRate),
	)

	web.HandleDownload(
		router, changeservice.ChangeCalendarPath, "change-calendar",
		"Download changes, maintenance windows and change freezes as iCalendar",
		"text/calendar",
		web.WithDownload(s, changeCalendar),
	)
	web.Handle(
		router, http.MethodPost, "/config/period-times", "read-period-times", "Read the times of an iCalendar file",
		web.WithReadContext(s, readPeriodTimes),
	)

	web.Handle(
		router, http.MethodGet, "/changes/clashing", "list-clashing-changes", "List your planned changes that have schedule conflicts",
		web.WithoutInput(s, changeservice.ListConflictingChanges),
	)
	web.Handle(
		router, http.MethodGet, "/changes/schedule", "change-schedule",
		"List the changes in a period by affected record, with maintenance windows and change freezes",
		web.WithReadContext(s, changeservice.GetSchedule),
	)
	web.Handle(
		router, http.MethodGet, "/changes/{id}/clashes", "list-clashes", "List a change's schedule conflicts",
		web.WithRecord(s, change.Change, listConflicts),
	)
	web.Handle(
		router, http.MethodGet, "/changes/{id}/risk", "get-risk", "Get a change's risk assessment",
		web.OfRecord(s, change.Change, getRisk),
	)
	web.Handle(
		router, http.MethodPost, "/changes/{id}/risk", "answer-risk", "Answer questions of a change's risk assessment",
		web.WithRecord(s, change.Change, answerRisk),
	)

	web.Handle(
		router, http.MethodGet, "/meetings/{id}/agenda", "get-agenda", "Get the agenda of a CAB meeting",
		web.OfRecord(s, meeting.Meeting, changeservice.GetAgenda),
	)
	web.Handle(
		router, http.MethodPost, "/meetings/{id}/minutes", "add-minute", "Add to the minutes on a change in a CAB meeting",
		web.WithRecord(s, meeting.Meeting, addMinute),
	)
	web.Handle(
		router, http.MethodPost, "/meetings/{id}/attendance", "attend",
		"Join a CAB meeting, so that the chair can record your votes, or leave it",
		web.WithRecord(s, meeting.Meeting, attend),
	)

	web.Handle(
		router, http.MethodGet, "/changes/{id}/notice", "draft-notice",
		"Draft a notice to the users affected by a change. Nothing is saved",
		web.WithRecord(s, change.Change, draftNotice),
	)
	web.Handle(
		router, http.MethodPost, "/changes/{id}/notice", "send-notice",
		"Send a notice to the users affected by a change. It appears in My work",
		web.WithRecord(s, change.Change, sendNotice),
	)

	web.Handle(
		router, http.MethodGet, "/releases/{id}/notes", "draft-release-notes",
		"Draft release notes from a release's contents. Nothing is saved", web.WithRecord(s, release.Release, draftNotes),
	)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"add-minute", "answer-risk", "attend", "change-calendar", "change-schedule", "change-success", "draft-notice",
		"draft-release-notes", "get-aftermath", "get-agenda", "get-risk", "list-clashes", "list-clashing-changes", "list-due-reviews",
		"list-recent-changes", "read-period-times", "send-notice",
	},
}
