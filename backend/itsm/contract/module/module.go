// Package module registers contracts, licences and suppliers with the program.
package module

import "holdfast/backend/itsm/area"

// Module returns everything that the contract area adds to the program.
func Module() area.Module {
	return area.Module{
		// desk

		// api

		// config

		// jobs
	}
}
