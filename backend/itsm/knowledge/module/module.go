// Package module registers the knowledge base with the program.
package module

import "holdfast/backend/itsm/area"

// Module returns everything that the knowledge area adds to the program.
func Module() area.Module {
	return area.Module{
		// desk

		// api

		// config

		// jobs
	}
}
