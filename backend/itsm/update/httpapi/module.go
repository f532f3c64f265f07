// Package httpapi serves the routes that add, list, withdraw and install software updates. No route changes the trusted keys.
package httpapi

import (
	"net/http"

	"holdfast/backend/itsm/update/selfupdate"
	updateservice "holdfast/backend/itsm/update/service"
	"holdfast/backend/web"
)

// routes holds the handlers that depend on this device's installation.
type routes struct{ updateservice.Updater }

// Module returns what software updates add to the API. installer may be nil if the routes are only described.
func Module(installer *selfupdate.Installer) web.Module {
	return web.Module{
		Routes: routes{updateservice.Updater{Installer: installer}}.register,
		Classes: web.RouteClasses{web.LocalOnly: {
			"list-updates", "verify-update", "upload-update", "add-update", "withdraw-update", "download-update", "install-update",
			"revert-update", "cancel-update-upload",
		}},
	}
}

// register adds all of the area's routes.
func (h routes) register(router *web.Router, s *web.Server) {
	const post = http.MethodPost
	web.Handle(router, http.MethodGet, "/updates", "list-updates", "List the software updates", web.WithoutInput(s.WithParts(), h.list))
	web.Handle(router, post, "/updates/verify", "verify-update", "Verify a signed manifest", web.WithReadContext(s, h.verify))
	web.HandleChunk(
		router, http.MethodPut, "/updates/uploads/{id}", "upload-update", "Upload the next chunk of a package",
		web.WithReadContext(s, uploadChunk),
	)
	web.Handle(
		router, post, "/updates/uploads/{id}/cancel", "cancel-update-upload", "Discard the upload of a package",
		web.WithID(s, updateservice.CancelUpload),
	)
	web.Handle(router, post, "/updates", "add-update", "Add an update with its uploaded packages", web.WithReadContext(s, h.add))
	web.Handle(router, post, "/updates/{id}/withdraw", "withdraw-update", "Withdraw an update", web.WithID(s, updateservice.Withdraw))
	web.Handle(
		router, post, "/updates/{id}/download", "download-update", "Request this device's package from its peers",
		web.WithID(s, h.Download),
	)
	web.Handle(
		router, post, "/updates/{id}/install", "install-update", "Install an update, or save its verified package",
		web.WithReadContext(s.WithParts(), h.install),
	)
	web.Handle(router, post, "/updates/revert", "revert-update", "Restore the previous program", web.WithoutInput(s, h.Revert))
}
