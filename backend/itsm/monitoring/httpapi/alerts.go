package httpapi

import (
	"net/http"

	monitoringservice "holdfast/backend/itsm/monitoring/service"
	"holdfast/backend/web"
)

// registerAlerts adds the routes that create an alert source's token, and list the alerts behind an incident.
func (s routes) registerAlerts(router *web.Router) {
	web.Handle(
		router, http.MethodPost, "/alert-sources/{id}/token", "make-source-token", "Generate a new token for an alert source",
		web.WithID(s.Server, monitoringservice.CreateSourceToken),
	)
	web.Handle(
		router, http.MethodGet, "/tickets/{id}/alerts", "incident-alerts", "List an incident's alerts",
		web.WithID(s.Server, monitoringservice.ListIncidentAlerts),
	)
}
