// Package httpapi serves mailbox tests, mail files, the spam list, previews and signatures.
package httpapi

import (
	"net/http"

	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/inbound"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/web"
)

// Module returns what the mail area adds to the API.
func Module() web.Module { return web.Module{Routes: register, Classes: routeClasses} }

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"upload-mail-file", "add-mail-files", "list-spam", "read-spam", "release-spam", "block-sender", "list-blocked-senders",
		"unblock-sender", "preview-mail", "send-test-mail", "test-mail", "convert-logo", "signature", "set-signature", "test-mailbox",
		"mailbox-test", "start-google-consent", "finish-google-consent",
	},
}

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	registerSpam(router, s)
	web.Handle(
		router, http.MethodPost, "/connections/{id}/test", "test-mailbox", "Have the leader test a mailbox step by step",
		web.WithRecordAndBody(s, connection.KindMailbox, mailservice.RequestMailboxTest),
	)
	web.Handle(
		router, http.MethodGet, "/connections/{id}/test", "mailbox-test", "Get the result of a mailbox's latest test",
		web.WithID(s, mailservice.GetMailboxTest),
	)
	web.Handle(
		router, http.MethodPost, "/connections/{id}/google-consent", "start-google-consent", "Start a sign-in with Google for a mailbox",
		web.WithRecordAndBody(s, connection.KindMailbox, mailservice.StartGoogleConsent),
	)
	web.Handle(
		router, http.MethodPost, "/connections/{id}/google-consent/finish", "finish-google-consent",
		"Finish a sign-in with Google and save the mailbox's secret",
		web.WithRecordAndBody(s, connection.KindMailbox, mailservice.FinishGoogleConsent),
	)
	web.Handle(
		router, http.MethodPut, "/mail-files/{item}", "upload-mail-file", "Upload the next chunk of an .eml or .msg file",
		web.WithReadContext(s, uploadMailFile),
	)
	web.Handle(
		router, http.MethodPost, "/mail-files", "add-mail-files", "Create tickets from uploaded .eml and .msg files",
		web.WithBody(s, inbound.AddMailFiles),
	)
	web.Handle(
		router, http.MethodPost, "/mail/preview", "preview-mail", "Render an example email with a template and a branding",
		web.WithBody(s, mailservice.PreviewMail),
	)
	web.Handle(
		router, http.MethodPost, "/mail/test", "send-test-mail", "Have the leader send an example email",
		web.WithBody(s, mailservice.RequestTestMail),
	)
	web.Handle(
		router, http.MethodGet, "/mail/test", "test-mail", "Get the outcome of the latest example email",
		web.WithoutInput(s, mailservice.GetTestMail),
	)
	web.Handle(
		router, http.MethodPost, "/mail/logo", "convert-logo", "Convert a PNG, JPEG, GIF or WebP picture to a logo for the branding",
		web.WithBody(s, convertLogo),
	)
	web.Handle(
		router, http.MethodGet, "/mail/signature", "signature", "Get the user's email signature",
		web.WithoutInput(s, mailservice.GetSignature),
	)
	web.Handle(
		router, http.MethodPut, "/mail/signature", "set-signature", "Set the user's email signature",
		web.WithBody(s, mailservice.PutSignature),
	)
}
