// Package module registers the service catalogue and customers with the program.
package module

import (
	"embed"

	"holdfast/backend/itsm/area"
	catalogapi "holdfast/backend/itsm/catalog/httpapi"
	catalogservice "holdfast/backend/itsm/catalog/service"
	"holdfast/backend/site/projection"
)

//go:embed sample
var sample embed.FS

// Module returns everything that the catalog area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk:      catalogservice.Module(),
		API:       catalogapi.Module(),
		Extension: catalogservice.Extension(),
		Lists:     projection.Module{MetricInputs: catalogservice.SLAAssignments},
		Sample:    sample,
	}
}
