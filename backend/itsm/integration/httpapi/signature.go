package httpapi

import (
	"net/http"

	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/web"
)

// registerSignature adds the routes that read and set the user's email signature.
func (s routes) registerSignature(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/mail/signature", "signature", "Get the user's email signature",
		web.WithoutInput(s.Server, integrationservice.GetSignature),
	)
	web.Handle(
		router, http.MethodPut, "/mail/signature", "set-signature", "Set the user's email signature",
		web.WithBody(s.Server, integrationservice.PutSignature),
	)
}
