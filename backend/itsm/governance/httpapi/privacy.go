package httpapi

import (
	"net/http"

	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/web"
)

// registerPrivacy adds the routes that find a person's data, export it for a subject access request, and erase it permanently.
func (s routes) registerPrivacy(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/personal-data", "personal-data", "Find a person in all records and files",
		web.WithReadContext(s.Server, web.Localized(governanceservice.GetPersonalData)),
	)
	web.HandleDownload(
		router, "/personal-data/file", "personal-data-file",
		"Download the subject access export, a single HTML file that includes the attachments", "text/html",
		web.WithDocument(s.Server, exportSubjectAccess),
	)
	web.Handle(
		router, http.MethodPost, "/removals", "remove-places", "Erase texts and files permanently, stopping at the first that is refused",
		web.WithReadContext(s.Server, erasePersonalData),
	)
}
