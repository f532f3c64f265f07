// Package module registers change and release management with the program.
package module

import (
	"embed"

	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/area"
	"holdfast/backend/itsm/change/changeconfig"
	changeapi "holdfast/backend/itsm/change/httpapi"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/site/configsync"
)

//go:embed sample
var sample embed.FS

// Module returns everything that the change area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk:           changeservice.Module(),
		API:            changeapi.Module(),
		Extension:      changeservice.Extension(),
		Config:         []config.Section{changeconfig.Section()},
		ExtendRulebook: changeservice.ExtendRulebook,
		Occurrences:    map[string]configsync.Occurrences{"changes/periods": changeservice.UpcomingPeriods},
		Sample:         sample,
	}
}
