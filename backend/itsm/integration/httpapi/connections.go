package httpapi

import (
	"net/http"

	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/web"
)

// registerConnections adds the routes that list the integrations with their status, set a secret, and list the messages that they
// exchanged.
func (s routes) registerConnections(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/connections", "list-connections", "List the integrations with their status",
		web.WithoutInput(s.Server, integrationservice.ListConnections),
	)
	web.Handle(
		router, http.MethodPost, "/connections/{id}/secret", "set-secret", "Set or generate the secret of an integration or an API token",
		web.WithIDAndBody(s.Server, integrationservice.SetSecret),
	)
	web.Handle(
		router, http.MethodGet, "/records/{id}/traffic", "traffic",
		"List the emails and webhook calls of an integration, or the emails about a record",
		web.WithID(s.Server, integrationservice.ListTraffic),
	)
}
