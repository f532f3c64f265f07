// Package httpapi serves alerts and availability checks.
package httpapi

import (
	"net/http"

	"holdfast/backend/itsm/monitoring/alert"
	monitoringservice "holdfast/backend/itsm/monitoring/service"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/web"
)

// Module returns what the monitoring area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: routeClasses}
}

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodPost, "/alert-sources/{id}/token", "make-source-token", "Generate a new token for an alert source",
		web.OfRecord(s, alert.KindSource, monitoringservice.CreateSourceToken),
	)
	web.Handle(
		router, http.MethodGet, "/tickets/{id}/alerts", "incident-alerts", "List an incident's alerts",
		web.OfRecord(s, ticket.Incident, monitoringservice.ListIncidentAlerts),
	)

	web.Handle(
		router, http.MethodGet, "/alert-sources/{id}/zabbix", "zabbix-media-type", "Get the Zabbix media type for an alert source",
		web.OfRecord(s, alert.KindSource, monitoringservice.GetZabbixMediaType),
	)

	web.Handle(
		router, http.MethodGet, "/checks", "check-board", "List the checks with their latest results",
		web.WithoutInput(s, monitoringservice.GetCheckBoard),
	)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {"check-board", "incident-alerts", "make-source-token", "zabbix-media-type"},
}
