// Package module registers contracts, licences and suppliers with the program.
package module

import (
	"holdfast/backend/itsm/area"
	contractapi "holdfast/backend/itsm/contract/httpapi"
	contractservice "holdfast/backend/itsm/contract/service"
)

// Module returns everything that the contract area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk: contractservice.Module(),

		API: contractapi.Module(),

		// config

		// jobs
	}
}
