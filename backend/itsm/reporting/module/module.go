// Package module registers reports, dashboards and continual improvement with the program.
package module

import "holdfast/backend/itsm/area"

// Module returns everything that the reporting area adds to the program.
func Module() area.Module {
	return area.Module{
		// desk

		// api

		// config

		// jobs
	}
}
