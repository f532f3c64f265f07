package httpapi

import (
	"net/http"

	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/web"
)

// registerAccess adds the route for a person's effective access.
func (s routes) registerAccess(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/people/{id}/access", "person-access", "Show what a person can see and do",
		web.WithID(s.Server, peopleservice.BuildPersonAccess),
	)
}
