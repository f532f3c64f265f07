// Package httpapi serves discovery ranges, their scans, the review of findings, and the network map.
package httpapi

import (
	"cmp"
	"context"
	"net/http"

	"holdfast/app/api"
	"holdfast/backend/itsm/discovery"
)

// Module returns what the discovery area adds to the API.
func Module() api.Module {
	internal := api.Presenter{CreatedByArea: true, Validate: api.RequireUpgradedNodes}
	return api.Module{
		Routes: register,
		Classes: api.RouteClasses{api.ForBrowser: {
			"list-discovery-ranges", "save-discovery-range", "archive-discovery-range", "start-discovery-scan", "cancel-discovery-scan",
			"list-discovery-findings", "review-discovery-findings", "network-map",
		}},
		Kinds: map[string]api.Presenter{
			discovery.KindRange: {CreatedByArea: true, ComputedFields: []string{discovery.FieldCredentials}, Validate: validateRange},
			discovery.KindScan:  internal, discovery.KindFinding: internal,
		},
	}
}

// validateRange checks a range, whichever route saves it.
func validateRange(ctx context.Context, r *api.ReadContext, edit api.EnteredValues) error {
	if len(edit.Added.Fields) == 0 {
		return nil // a range that merged edits have made invalid can still be archived
	}
	return cmp.Or(api.RequireUpgradedNodes(ctx, r, edit), discovery.RangeOf(edit.Result).Validate())
}

// register adds all of the area's routes.
func register(router *api.Router, s *api.Server) {
	api.Handle(
		router, http.MethodGet, "/discovery/ranges", "list-discovery-ranges", "List the discovery ranges with their recent scans",
		api.WithReadContext(s, listRanges),
	)
	api.Handle(
		router, http.MethodPut, "/discovery/ranges/{id}", "save-discovery-range",
		"Create a discovery range with this id, or replace its settings", api.WithReadContext(s, saveRange),
	)
	api.Handle(
		router, http.MethodPost, "/discovery/ranges/{id}/archive", "archive-discovery-range", "Archive a discovery range",
		api.WithReadContext(s, archiveRange),
	)
	api.Handle(
		router, http.MethodPost, "/discovery/ranges/{id}/scans", "start-discovery-scan", "Start a scan of a discovery range",
		api.WithReadContext(s, startScan),
	)
	api.Handle(
		router, http.MethodPost, "/discovery/scans/{id}/cancel", "cancel-discovery-scan", "Cancel a scan",
		api.WithReadContext(s, cancelScan),
	)
	api.Handle(
		router, http.MethodGet, "/discovery/findings", "list-discovery-findings", "Compare the discovered devices with the CMDB",
		api.WithReadContext(s, listFindings),
	)
	api.Handle(
		router, http.MethodPost, "/discovery/findings/review", "review-discovery-findings", "Accept, ignore or restore findings",
		api.WithReadContext(s, reviewFindings),
	)
	api.Handle(
		router, http.MethodGet, "/discovery/map", "network-map", "List the network devices in the CMDB and what is connected to them",
		api.WithReadContext(s, networkMap),
	)
}
