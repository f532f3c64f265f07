package service

import (
	"context"
	_ "embed"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/site"
)

//go:embed zabbix.yaml
var zabbixMediaType string

// ZabbixMediaType is a file that makes Zabbix post its problems to one alert source.
type ZabbixMediaType struct {
	YAML string `json:"yaml" doc:"to import under Media types in Zabbix; it contains no token"`
}

func GetZabbixMediaType(_ context.Context, r *site.ReadContext, source *record.State) (ZabbixMediaType, error) {
	return ZabbixMediaType{strings.ReplaceAll(zabbixMediaType, "INTAKE_PATH", alert.IntakePath+source.ID.String())}, nil
}
