// Package module registers costs, budgets and charges with the program.
package module

import "holdfast/backend/itsm/area"

// Module returns everything that the finance area adds to the program.
func Module() area.Module {
	return area.Module{
		// desk

		// api

		// config

		// jobs
	}
}
