// Package module registers contracts, licences and suppliers with the program.
package module

import (
	"embed"

	"holdfast/backend/itsm/area"
	contractapi "holdfast/backend/itsm/contract/httpapi"
	contractservice "holdfast/backend/itsm/contract/service"
)

//go:embed sample
var sample embed.FS

// Module returns everything that the contract area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk:      contractservice.Module(),
		API:       contractapi.Module(),
		Extension: contractservice.Extension(),
		Sample:    sample,
	}
}
