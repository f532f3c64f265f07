package api

import (
	"net/http"

	"holdfast/backend/engine/identity"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerLists adds the routes for people, teams and sites, search, boards, calendars, mentions and the Markdown preview.
func (s *routes) registerLists(router *web.Router) {
	s.HandleList(router, "people", "People", identity.Person)
	s.HandleList(router, "teams", "Teams", identity.Team)
	s.HandleList(router, "sites", "Sites", identity.Site)
	for _, single := range []struct{ path, id string }{{"people", "get-person"}, {"teams", "get-team"}, {"sites", "get-site"}} {
		web.Handle(
			router, http.MethodGet, "/"+single.path+"/{id}", single.id, "Get a record with all its fields",
			web.OfRecord(s.Server, site.AnyKind, getRecord),
		)
	}
	web.Handle(
		router, http.MethodPost, "/markdown/preview", "preview-markdown", "Render Markdown as it will be shown",
		web.WithBody(s.Server, previewMarkdown),
	)
	web.Handle(
		router, http.MethodGet, "/search", "search", "Search all records by text, number or address",
		web.WithReadContext(s.Server, site.SearchRecords),
	)
	web.Handle(
		router, http.MethodGet, "/board", "get-board",
		"Group records into columns by status or another field, with the first records of each column",
		web.WithReadContext(s.Server, site.GetBoard),
	)
	web.Handle(
		router, http.MethodGet, "/calendar", "get-calendar", "Group records by the day of a date field, with the first records of each day",
		web.WithReadContext(s.Server, site.GetCalendar),
	)
	web.Handle(router, http.MethodGet, "/mentions", "list-mentions",
		"List the current user's unread mentions; removing the user from a record's field mentioned marks one as read",
		web.WithoutInput(s.Server, site.ListMentions))
}
