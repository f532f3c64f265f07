// Package module registers incidents and service requests with the program.
package module

import (
	"embed"

	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/area"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/itsm/ticket/ticketconfig"
)

//go:embed sample
var sample embed.FS

// Module returns everything that the ticket area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk:      ticketservice.Module(),
		API:       ticketapi.Module(),
		Extension: ticketservice.Extension(),
		Config:    []config.Section{ticketconfig.Section()},
		Jobs:      ticketservice.Jobs(),
		Lists:     ticketservice.Lists(),
		Sample:    sample,
	}
}
