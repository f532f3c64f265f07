// Package module registers change and release management with the program.
package module

import "holdfast/backend/itsm/area"

// Module returns everything that the change area adds to the program.
func Module() area.Module {
	return area.Module{
		// desk

		// api

		// config

		// jobs
	}
}
