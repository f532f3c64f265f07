package httpapi

import (
	"net/http"

	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/web"
)

// registerMailboxTest adds the routes that start a mailbox's test and return its result.
func (s routes) registerMailboxTest(router *web.Router) {
	web.Handle(
		router, http.MethodPost, "/connections/{id}/test", "test-mailbox", "Have the leader test a mailbox step by step",
		web.WithRecordAndBody(s.Server, connection.KindMailbox, integrationservice.RequestMailboxTest),
	)
	web.Handle(
		router, http.MethodGet, "/connections/{id}/test", "mailbox-test", "Get the result of a mailbox's latest test",
		web.WithID(s.Server, integrationservice.GetMailboxTest),
	)
}
