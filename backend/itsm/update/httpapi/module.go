// Package httpapi serves the routes that add, list, withdraw and install software updates. No route changes the trusted keys.
package httpapi

import (
	"net/http"

	"holdfast/app/api"
	"holdfast/app/selfupdate"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/update"
)

const op = "api.update"

// routes holds the handlers that depend on this device's installation.
type routes struct{ installer *selfupdate.Installer }

// Module returns what software updates add to the API. installer may be nil if the routes are only described.
func Module(installer *selfupdate.Installer) api.Module {
	return api.Module{
		Routes: routes{installer}.register,
		Classes: api.RouteClasses{api.LocalOnly: {
			"list-updates", "verify-update", "upload-update", "add-update", "withdraw-update", "download-update", "install-update",
			"revert-update", "cancel-update-upload",
		}},
		Kinds: map[string]api.Presenter{update.Kind: {
			CreatedByArea: true, HiddenFromSearch: true, HiddenFromActivity: true, Validate: api.RequireUpgradedNodes,
			ComputedFields: []string{trait.FieldTitle, update.FieldManifest, update.FieldWithdrawn},
		}},
	}
}

// register adds all of the area's routes.
func (h routes) register(router *api.Router, s *api.Server) {
	const post = http.MethodPost
	api.Handle(router, http.MethodGet, "/updates", "list-updates", "List the software updates", api.WithReadContext(s, h.list))
	api.Handle(router, post, "/updates/verify", "verify-update", "Verify a signed manifest", api.WithReadContext(s, h.verify))
	api.HandleChunk(
		router, http.MethodPut, "/updates/uploads/{id}", "upload-update", "Upload the next chunk of a package",
		api.WithReadContext(s, uploadChunk),
	)
	api.Handle(
		router, post, "/updates/uploads/{id}/cancel", "cancel-update-upload", "Discard the upload of a package",
		api.WithReadContext(s, cancelUpload),
	)
	api.Handle(router, post, "/updates", "add-update", "Add an update with its uploaded packages", api.WithReadContext(s, h.add))
	api.Handle(router, post, "/updates/{id}/withdraw", "withdraw-update", "Withdraw an update", api.WithReadContext(s, withdraw))
	api.Handle(
		router, post, "/updates/{id}/download", "download-update", "Request this device's package from its peers",
		api.WithReadContext(s, h.download),
	)
	api.Handle(
		router, post, "/updates/{id}/install", "install-update", "Install an update, or save its verified package",
		api.WithReadContext(s, h.install),
	)
	api.Handle(router, post, "/updates/revert", "revert-update", "Restore the previous program", api.WithReadContext(s, h.revert))
}
