package httpapi

import (
	"net/http"

	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/web"
)

// registerAlertLog adds the route that lists a ticket's alert log.
func (s routes) registerAlertLog(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/records/{id}/alert-log", "alert-log",
		"List the pages and major incident updates that were sent about a ticket through notification channels",
		web.WithID(s.Server, integrationservice.ListAlertLog),
	)
}
