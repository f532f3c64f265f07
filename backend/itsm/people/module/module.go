// Package module registers on-call rotas, notifications and leavers with the program.
package module

import "holdfast/backend/itsm/area"

// Module returns everything that the people area adds to the program.
func Module() area.Module {
	return area.Module{
		// desk

		// api

		// config

		// jobs
	}
}
