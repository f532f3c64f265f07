package api

import (
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerMentions adds the route to list the records in which the user was mentioned and that they have not opened since.
func (s *routes) registerMentions(router *web.Router) {
	web.Handle(router, http.MethodGet, "/mentions", "list-mentions",
		"List the current user's unread mentions; removing the user from a record's field mentioned marks one as read",
		web.WithoutInput(s.Server, site.ListMentions))
}
