package api

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/web"
)

// registerHistoryExport adds the route to export the committed history with its hashes and signatures.
func (s *routes) registerHistoryExport(router *web.Router) {
	web.HandleExport(
		router, "/audits", "export-history", "Export the committed history with all hashes and signatures, for independent verification",
		"application/x-ndjson", web.WithDownload(s.WithParts(), exportHistory),
	)
}

// exportHistory streams the committed history of every space as a JSON Lines download, for verification by an auditor.
func exportHistory(_ context.Context, r *web.Request, _ *web.None) (*huma.StreamResponse, error) {
	return web.Download("application/x-ndjson", "holdfast-history.jsonl", r.Parts.Audit.History), nil
}
