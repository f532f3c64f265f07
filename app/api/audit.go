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
		"application/x-ndjson", s.exportHistory,
	)
}

// exportHistory streams the committed history of every space as a JSON Lines download, for verification by an auditor.
func (s *routes) exportHistory(ctx context.Context, _ *web.None) (*huma.StreamResponse, error) {
	v, err := s.Services(ctx, "api.history")
	if err != nil {
		return nil, err
	}
	return web.Download("application/x-ndjson", "holdfast-history.jsonl", v.Audit.History), nil
}
