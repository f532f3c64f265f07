// Package module registers costs, budgets and charges with the program.
package module

import (
	"embed"

	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/area"
	"holdfast/backend/itsm/finance/financeconfig"
	financeapi "holdfast/backend/itsm/finance/httpapi"
	financeservice "holdfast/backend/itsm/finance/service"
	"holdfast/backend/scheduler"
)

//go:embed sample
var sample embed.FS

// Module returns everything that the finance area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk:         financeservice.Module(),
		API:          financeapi.Module(),
		Extension:    financeservice.Extension(),
		Config:       []config.Section{financeconfig.Section()},
		Jobs:         []scheduler.Job{financeservice.DelegatedCloseJob()},
		Sample:       sample,
		FinishSample: financeservice.CloseSampleMonth,
	}
}
