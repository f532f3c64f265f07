// Package module registers reports, dashboards and continual improvement with the program.
package module

import (
	"embed"

	"holdfast/backend/itsm/area"
	reportingapi "holdfast/backend/itsm/reporting/httpapi"
	reportingservice "holdfast/backend/itsm/reporting/service"
)

//go:embed sample
var sample embed.FS

// Module returns everything that the reporting area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk:      reportingservice.Module(),
		API:       reportingapi.Module(),
		Extension: reportingservice.Extension(),
		Sample:    sample,
	}
}
