package api

import (
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerBulkEdit adds the routes that edit many records at once, preview such an edit, and undo it.
func (s *routes) registerBulkEdit(router *web.Router) {
	web.Handle(
		router, http.MethodPost, "/records/changes", "change-records", "Apply or preview a bulk edit",
		web.WithBody(s.Server, site.BulkEdit),
	)
	web.Handle(
		router, http.MethodPost, "/records/changes/undo", "undo-changes",
		"Undo a bulk edit, except where records were edited since", web.WithBody(s.Server, site.UndoBulkEdit),
	)
}
