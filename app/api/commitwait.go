package api

import (
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerCommitWait adds the routes that wait until this device's edits are committed, and return a marker for its edits so far.
func (s *routes) registerCommitWait(router *web.Router) {
	web.Handle(
		router, http.MethodPost, "/sync/settle", "settle", "Wait until this device's edits are committed",
		web.WithBody(s.Server, site.WaitForCommit),
	)
	web.Handle(
		router, http.MethodGet, "/sync/edit-mark", "edit-mark", "Mark the edits that this device has made so far",
		web.WithoutInput(s.Server, site.GetEditMark),
	)
}
