package httpapi

import (
	"net/http"

	"holdfast/backend/format/atom"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerServiceStatus adds the routes that return the services' status and availability as JSON, HTML, PDF or Atom.
func (s routes) registerServiceStatus(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/continuity/status", "service-status", "Get the status and availability of services",
		web.WithReadContext(s.Server, continuityservice.GetServiceStatus),
	)
	web.HandleDownload(
		router, "/continuity/status/page", "status-page", "Download the status page as a single HTML file", site.MediaHTML,
		web.WithDocument(s.Server, downloadStatusHTML),
	)
	web.HandleDownload(
		router, "/continuity/status/paper", "status-paper", "Download the status page as a large-print PDF for posting", site.MediaPDF,
		web.WithDocument(s.Server, downloadStatusPDF),
	)
	web.HandleDownload(
		router, "/continuity/status/feed", "status-feed", "Download the status updates as an Atom feed", atom.MediaType,
		web.WithDocument(s.Server, downloadStatusFeed),
	)
}
