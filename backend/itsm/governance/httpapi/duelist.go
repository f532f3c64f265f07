package httpapi

import (
	"net/http"

	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/web"
)

// registerDue adds the route that lists the user's due governance work, such as reviews, control tests and policies to read.
func (s routes) registerDue(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/due", "list-due", "List your governance tasks that are overdue or due within two weeks",
		web.WithoutInput(s.Server, governanceservice.ListDue),
	)
}
