package api

import (
	"net/http"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
	"holdfast/backend/web"
)

// registerConflictsAndActivity adds the routes that list and settle sync conflicts, and the recent activity on all records.
func (s *routes) registerConflictsAndActivity(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/conflicts", "list-conflicts", "List sync conflicts and edits that were not applied",
		web.WithReadContext(s.reviewer, conflict.List),
	)
	web.Handle(
		router, http.MethodPost, "/conflicts/settle", "settle-conflicts", "Settle one or many sync conflicts",
		web.WithBody(s.reviewer, conflict.Settle),
	)
	web.Handle(
		router, http.MethodGet, "/conflicts/settled", "list-settled-conflicts", "List the parked edits that were applied or dismissed",
		web.WithReadContext(s.reviewer, conflict.ListSettled),
	)
	web.Handle(
		router, http.MethodPost, "/conflicts/files/{item}/fetch", "fetch-conflict-file", "Fetch a parked edit's file from another device",
		web.WithReadContext(s.Server, fetchParkedFile),
	)
	web.HandleStream(
		router, http.MethodGet, "/conflicts/files/{item}/content", "conflict-file-content", "Download a parked edit's file",
		attachment.OctetStream, web.WithDownload(s.Server, parkedFileContent),
	)
	web.Handle(
		router, http.MethodGet, "/history", "history", "List the latest edits of all records",
		web.WithReadContext(s.Server, site.ListRecentActivity),
	)
	s.registerDoubleWork(router)
	s.registerMerges(router)
}
