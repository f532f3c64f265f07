// Package httpapi serves mailboxes, directories, webhooks, notification channels and their secrets, as well as alert logs and sign-in
// methods.
package httpapi

import (
	"holdfast/backend/web"
)

// Module returns what the integration area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: routeClasses}
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"upload-mail-file", "add-mail-files",
		"list-spam", "read-spam", "release-spam", "block-sender", "list-blocked-senders", "unblock-sender",
		"preview-mail", "send-test-mail", "test-mail", "convert-logo", "signature", "set-signature",
		"alert-log", "list-channels", "list-connections", "paging-order", "save-channel", "set-paging-order", "set-secret",
		"test-channel", "traffic", "list-sign-in-methods", "create-setup-link", "group-mappings", "set-group-mappings",
		"test-mailbox", "mailbox-test", "start-google-consent", "finish-google-consent", "list-phones", "create-pairing-link",
		"list-leaver-credentials", "settle-leaver-credential", "test-channel-status",
	},
}
