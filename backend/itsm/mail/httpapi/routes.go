package httpapi

import (
	"net/http"

	"holdfast/backend/itsm/integration/channel"
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/web"
)

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	registerSpam(router, s)
	web.Handle(
		router, http.MethodGet, "/connections", "list-connections", "List the integrations with their status",
		web.WithoutInput(s, integrationservice.ListConnections),
	)
	web.Handle(
		router, http.MethodPost, "/connections/{id}/secret", "set-secret", "Set or generate the secret of an integration or an API token",
		web.WithIDAndBody(s, integrationservice.SetSecret),
	)
	web.Handle(
		router, http.MethodGet, "/records/{id}/traffic", "traffic",
		"List the emails and webhook calls of an integration, or the emails about a record",
		web.WithID(s, integrationservice.ListTraffic),
	)

	web.Handle(
		router, http.MethodPost, "/connections/{id}/test", "test-mailbox", "Have the leader test a mailbox step by step",
		web.WithRecordAndBody(s, connection.KindMailbox, integrationservice.RequestMailboxTest),
	)
	web.Handle(
		router, http.MethodGet, "/connections/{id}/test", "mailbox-test", "Get the result of a mailbox's latest test",
		web.WithID(s, integrationservice.GetMailboxTest),
	)

	web.Handle(
		router, http.MethodPost, "/connections/{id}/google-consent", "start-google-consent", "Start a sign-in with Google for a mailbox",
		web.WithRecordAndBody(s, connection.KindMailbox, integrationservice.StartGoogleConsent),
	)
	web.Handle(
		router, http.MethodPost, "/connections/{id}/google-consent/finish", "finish-google-consent",
		"Finish a sign-in with Google and save the mailbox's secret",
		web.WithRecordAndBody(s, connection.KindMailbox, integrationservice.FinishGoogleConsent),
	)

	web.Handle(
		router, http.MethodGet, "/connections/{id}/groups", "group-mappings", "List the roles and teams that a directory's groups give",
		web.WithID(s, integrationservice.ListGroupMappings),
	)
	web.Handle(
		router, http.MethodPut, "/connections/{id}/groups", "set-group-mappings", "Replace the group mappings of a directory",
		web.WithIDAndBody(s, integrationservice.SetGroupMappings),
	)

	web.Handle(
		router, http.MethodGet, "/channels", "list-channels", "List the notification channels",
		web.WithoutInput(s, integrationservice.ListChannels),
	)
	web.Handle(
		router, http.MethodPut, "/channels/{id}", "save-channel", "Create a notification channel with this id, or replace its settings",
		web.WithIDAndBody(s, integrationservice.SaveChannel),
	)
	web.Handle(
		router, http.MethodPost, "/channels/{id}/test", "test-channel", "Send a test message through a notification channel",
		web.WithRecordAndBody(s, channel.Kind, integrationservice.SendTestMessage),
	)
	web.Handle(
		router, http.MethodPost, "/channels/{id}/test/status", "test-channel-status",
		"Ask the provider whether a test message was delivered",
		web.WithRecordAndBody(s, channel.Kind, integrationservice.TestMessageStatus),
	)
	web.Handle(
		router, http.MethodGet, "/notifications/channels", "paging-order", "Get the channels through which you are paged",
		web.WithoutInput(s, integrationservice.GetPagingOrder),
	)
	web.Handle(
		router, http.MethodPut, "/notifications/channels", "set-paging-order", "Set the channels through which you are paged",
		web.WithBody(s, integrationservice.SetPagingOrder),
	)

	web.Handle(
		router, http.MethodGet, "/records/{id}/alert-log", "alert-log",
		"List the pages and major incident updates that were sent about a ticket through notification channels",
		web.WithID(s, integrationservice.ListAlertLog),
	)

	web.HandlePhoneData(router, "push", "Get the phone's push notification status", integrationservice.GetPhonePush)
	web.Handle(
		router, http.MethodPut, "/phone/push", "set-phone-push", "Save or remove the phone's push subscription",
		web.WithBody(s, integrationservice.SetPhonePush),
	)
	web.Handle(
		router, http.MethodPost, "/phone/push/test", "test-phone-push", "Send a test notification to the phone",
		web.WithoutInput(s, integrationservice.TestPhonePush),
	)

	web.Handle(
		router, http.MethodPut, "/mail-files/{item}", "upload-mail-file", "Upload the next chunk of an .eml or .msg file",
		web.WithReadContext(s, uploadMailFile),
	)
	web.Handle(
		router, http.MethodPost, "/mail-files", "add-mail-files", "Create tickets from uploaded .eml and .msg files",
		web.WithBody(s, integrationservice.AddMailFiles),
	)

	web.Handle(
		router, http.MethodGet, "/people/{id}/sign-in-methods", "list-sign-in-methods",
		"List a person's passkeys, linked accounts and setup links", web.WithID(s, integrationservice.ListSignInMethods),
	)
	web.Handle(
		router, http.MethodPost, "/people/{id}/setup-link", "create-setup-link",
		"Create a single-use link with which a person adds a passkey or links their OIDC account",
		web.WithID(s, integrationservice.CreateSetupLink),
	)

	web.Handle(
		router, http.MethodGet, "/leaver-credentials", "list-leaver-credentials",
		"List the credentials in use that inactive people issued", web.WithReadContext(s, integrationservice.ListLeaverCredentials),
	)
	web.Handle(
		router, http.MethodPost, "/leaver-credentials/{id}", "settle-leaver-credential",
		"Adopt or revoke a credential that an inactive person issued", web.WithReadContext(s, settleLeaverCredential),
	)

	web.Handle(
		router, http.MethodGet, "/phones", "list-phones", "List the paired phones",
		web.WithoutInput(s, integrationservice.ListPhones),
	)
	web.Handle(
		router, http.MethodPost, "/people/{id}/pairing-link", "create-pairing-link",
		"Create a single-use link with which a person pairs a phone", web.WithID(s, integrationservice.CreatePairingLink),
	)
	web.HandlePhoneData(router, "pairing", "Get this phone's name and the end of its session", integrationservice.OwnPairing)

	web.Handle(
		router, http.MethodPost, "/mail/preview", "preview-mail", "Render an example email with a template and a branding",
		web.WithBody(s, integrationservice.PreviewMail),
	)
	web.Handle(
		router, http.MethodPost, "/mail/test", "send-test-mail", "Have the leader send an example email",
		web.WithBody(s, integrationservice.RequestTestMail),
	)
	web.Handle(
		router, http.MethodGet, "/mail/test", "test-mail", "Get the outcome of the latest example email",
		web.WithoutInput(s, integrationservice.GetTestMail),
	)
	web.Handle(
		router, http.MethodPost, "/mail/logo", "convert-logo", "Convert a PNG, JPEG, GIF or WebP picture to a logo for the branding",
		web.WithBody(s, convertLogo),
	)

	web.Handle(
		router, http.MethodGet, "/mail/signature", "signature", "Get the user's email signature",
		web.WithoutInput(s, integrationservice.GetSignature),
	)
	web.Handle(
		router, http.MethodPut, "/mail/signature", "set-signature", "Set the user's email signature",
		web.WithBody(s, integrationservice.PutSignature),
	)
}
