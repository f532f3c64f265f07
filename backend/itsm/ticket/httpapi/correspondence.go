package httpapi

import (
	"net/http"

	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerCorrespondence adds the routes that send an email on a ticket and suggest its recipients.
func (s routes) registerCorrespondence(router *web.Router) {
	web.Handle(
		router, http.MethodPost, "/tickets/{id}/emails", "send-ticket-email",
		"Send a reply to chosen recipients, a forward, or a message of a side conversation",
		web.WithRecordAndBody(s.Server, site.AnyKind, integrationservice.SendEmail),
	)
	web.Handle(
		router, http.MethodGet, "/tickets/supplier-contacts", "list-supplier-contacts",
		"List the email addresses of suppliers and their contacts", web.WithoutInput(s.Server, integrationservice.ListSupplierContacts),
	)
}
