package api

import (
	"net/http"

	"holdfast/backend/engine/identity"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerDirectoryAndPreview adds the routes that list and get people, teams and sites, and the Markdown preview.
func (s *routes) registerDirectoryAndPreview(router *web.Router) {
	s.HandleList(router, "people", "People", identity.Person)
	s.HandleList(router, "teams", "Teams", identity.Team)
	s.HandleList(router, "sites", "Sites", identity.Site)
	for _, single := range []struct{ path, id string }{{"people", "get-person"}, {"teams", "get-team"}, {"sites", "get-site"}} {
		web.Handle(router, http.MethodGet, "/"+single.path+"/{id}", single.id, "Get a record with all its fields", web.OfRecord(s.Server, site.AnyKind, site.GetRecord))
	}
	web.Handle(
		router, http.MethodPost, "/markdown/preview", "preview-markdown", "Render Markdown as it will be shown",
		web.WithBody(s.Server, previewMarkdown),
	)
}
