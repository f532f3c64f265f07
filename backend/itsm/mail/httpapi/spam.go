package httpapi

import (
	"net/http"

	"holdfast/backend/itsm/mail/inbound"
	"holdfast/backend/web"
)

// registerSpam adds the routes of the spam list and of blocked senders.
func registerSpam(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/spam", "list-spam", "List the emails that are held as spam",
		web.WithReadContext(s, inbound.ListSpam),
	)
	web.Handle(
		router, http.MethodGet, "/spam/{id}", "read-spam", "Get the text of a held email",
		web.WithID(s, inbound.ReadSpam),
	)
	web.Handle(
		router, http.MethodPost, "/spam/{id}/release", "release-spam", "Have a held email received",
		web.WithID(s, inbound.ReleaseSpam),
	)
	web.Handle(
		router, http.MethodPost, "/records/{id}/block-sender", "block-sender", "Block the sender of a ticket or a received email",
		web.WithID(s, inbound.BlockSender),
	)
	web.Handle(
		router, http.MethodGet, "/blocked-senders", "list-blocked-senders", "List the blocked senders",
		web.WithoutInput(s, inbound.ListBlockedSenders),
	)
	web.Handle(
		router, http.MethodPost, "/blocked-senders/{id}/unblock", "unblock-sender", "Unblock a sender",
		web.WithID(s, inbound.UnblockSender),
	)
}
