package service

import (
	"context"
	_ "embed"
	"strings"

	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/site"
)

//go:embed zabbix.yaml
var zabbixMediaType string

// ZabbixMediaType is a file that makes Zabbix post its problems to one alert source.
type ZabbixMediaType struct {
	YAML string `json:"yaml" doc:"to import under Media types in Zabbix; it contains no token"`
}

func GetZabbixMediaType(ctx context.Context, r *site.ReadContext, id string) (ZabbixMediaType, error) {
	source, err := r.Find(ctx, alert.KindSource, id)
	if err != nil {
		return ZabbixMediaType{}, err
	}
	return ZabbixMediaType{strings.ReplaceAll(zabbixMediaType, "INTAKE_PATH", alert.IntakePath+source.ID.String())}, nil
}
