// Package httpapi serves discovery ranges, their scans, the review of findings, and the network map.
package httpapi

import (
	"net/http"

	"holdfast/backend/itsm/discovery"
	discoveryservice "holdfast/backend/itsm/discovery/service"
	"holdfast/backend/web"
)

// Module returns what the discovery area adds to the API.
func Module() web.Module {
	return web.Module{
		Routes: register,
		Classes: web.RouteClasses{web.ForBrowser: {
			"list-discovery-ranges", "save-discovery-range", "archive-discovery-range", "start-discovery-scan", "cancel-discovery-scan",
			"list-discovery-findings", "review-discovery-findings", "network-map",
		}},
	}
}

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/discovery/ranges", "list-discovery-ranges", "List the discovery ranges with their recent scans",
		web.WithoutInput(s, discoveryservice.ListRanges),
	)
	web.Handle(
		router, http.MethodPut, "/discovery/ranges/{id}", "save-discovery-range",
		"Create a discovery range with this id, or replace its settings", web.WithReadContext(s, saveRange),
	)
	web.Handle(
		router, http.MethodPost, "/discovery/ranges/{id}/archive", "archive-discovery-range", "Archive a discovery range",
		web.OfRecord(s, discovery.KindRange, discoveryservice.ArchiveRange),
	)
	web.Handle(
		router, http.MethodPost, "/discovery/ranges/{id}/scans", "start-discovery-scan", "Start a scan of a discovery range",
		web.WithReadContext(s, startScan),
	)
	web.Handle(
		router, http.MethodPost, "/discovery/scans/{id}/cancel", "cancel-discovery-scan", "Cancel a scan",
		web.OfRecord(s, discovery.KindScan, discoveryservice.CancelScan),
	)
	web.Handle(
		router, http.MethodGet, "/discovery/findings", "list-discovery-findings", "Compare the discovered devices with the CMDB",
		web.WithoutInput(s, discoveryservice.ListFindings),
	)
	web.Handle(
		router, http.MethodPost, "/discovery/findings/review", "review-discovery-findings", "Accept, ignore or restore findings",
		web.WithReadContext(s, reviewFindings),
	)
	web.Handle(
		router, http.MethodGet, "/discovery/map", "network-map", "List the network devices in the CMDB and what is connected to them",
		web.WithReadContext(s, discoveryservice.BuildNetworkMap),
	)
}
