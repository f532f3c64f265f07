package httpapi

import (
	"net/http"

	monitoringservice "holdfast/backend/itsm/monitoring/service"
	"holdfast/backend/web"
)

// registerZabbix adds the route that returns the Zabbix media type of an alert source.
func (s routes) registerZabbix(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/alert-sources/{id}/zabbix", "zabbix-media-type", "Get the Zabbix media type for an alert source",
		web.WithID(s.Server, monitoringservice.GetZabbixMediaType),
	)
}
