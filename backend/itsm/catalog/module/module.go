// Package module registers the service catalogue and customers with the program.
package module

import "holdfast/backend/itsm/area"

// Module returns everything that the catalog area adds to the program.
func Module() area.Module {
	return area.Module{
		// desk

		// api

		// config

		// jobs
	}
}
