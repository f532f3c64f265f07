package api

import (
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerOverviews adds the board and calendar routes.
func (s *routes) registerOverviews(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/board", "get-board",
		"Group records into columns by status or another field, with the first records of each column",
		web.WithReadContext(s.Server, site.GetBoard),
	)
	web.Handle(
		router, http.MethodGet, "/calendar", "get-calendar", "Group records by the day of a date field, with the first records of each day",
		web.WithReadContext(s.Server, site.GetCalendar),
	)
}
