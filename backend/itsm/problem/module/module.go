// Package module registers problem management with the program.
package module

import (
	"embed"

	"holdfast/backend/itsm/area"
	problemapi "holdfast/backend/itsm/problem/httpapi"
	problemservice "holdfast/backend/itsm/problem/service"
)

//go:embed sample
var sample embed.FS

// Module returns everything that the problem area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk:      problemservice.Module(),
		API:       problemapi.Module(),
		Extension: problemservice.Extension(),
		Sample:    sample,
	}
}
