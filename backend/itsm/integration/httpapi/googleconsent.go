package httpapi

import (
	"net/http"

	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/web"
)

// registerGoogleConsent adds the routes that start and finish a sign-in with Google.
func (s routes) registerGoogleConsent(router *web.Router) {
	web.Handle(
		router, http.MethodPost, "/connections/{id}/google-consent", "start-google-consent", "Start a sign-in with Google for a mailbox",
		web.WithRecordAndBody(s.Server, connection.KindMailbox, integrationservice.StartGoogleConsent),
	)
	web.Handle(
		router, http.MethodPost, "/connections/{id}/google-consent/finish", "finish-google-consent",
		"Finish a sign-in with Google and save the mailbox's secret",
		web.WithRecordAndBody(s.Server, connection.KindMailbox, integrationservice.FinishGoogleConsent),
	)
}
