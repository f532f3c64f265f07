package httpapi

import (
	"context"
	_ "embed"
	"net/http"
	"strings"

	"holdfast/app/api"
	"holdfast/backend/itsm/monitoring/alert"
)

//go:embed zabbix.yaml
var zabbixMediaType string

// ZabbixMediaType is a file that makes Zabbix post its problems to one alert source.
type ZabbixMediaType struct {
	YAML string `json:"yaml" doc:"to import under Media types in Zabbix; it contains no token"`
}

// registerZabbix adds the route that returns the Zabbix media type of an alert source.
func (s routes) registerZabbix(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/alert-sources/{id}/zabbix", "zabbix-media-type", "Get the Zabbix media type for an alert source",
		api.WithReadContext(s.Server, getZabbixMediaType),
	)
}

func getZabbixMediaType(ctx context.Context, r *api.ReadContext, in *api.ByID) (ZabbixMediaType, error) {
	source, err := r.Find(ctx, alert.KindSource, in.ID)
	if err != nil {
		return ZabbixMediaType{}, err
	}
	return ZabbixMediaType{strings.ReplaceAll(zabbixMediaType, "INTAKE_PATH", alert.IntakePath+source.ID.String())}, nil
}
