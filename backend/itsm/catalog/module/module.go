// Package module registers the service catalogue and customers with the program.
package module

import (
	"holdfast/backend/itsm/area"
	catalogapi "holdfast/backend/itsm/catalog/httpapi"
)

// Module returns everything that the catalog area adds to the program.
func Module() area.Module {
	return area.Module{
		// desk

		API: catalogapi.Module(),

		// config

		// jobs
	}
}
