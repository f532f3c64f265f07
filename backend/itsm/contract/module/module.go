// Package module registers contracts, licences and suppliers with the program.
package module

import (
	"holdfast/backend/itsm/area"
	contractapi "holdfast/backend/itsm/contract/httpapi"
)

// Module returns everything that the contract area adds to the program.
func Module() area.Module {
	return area.Module{
		// desk

		API: contractapi.Module(),

		// config

		// jobs
	}
}
