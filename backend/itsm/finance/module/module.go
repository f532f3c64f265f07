// Package module registers costs, budgets and charges with the program.
package module

import (
	"holdfast/backend/itsm/area"
	financeapi "holdfast/backend/itsm/finance/httpapi"
)

// Module returns everything that the finance area adds to the program.
func Module() area.Module {
	return area.Module{
		// desk

		API: financeapi.Module(),

		// config

		// jobs
	}
}
