// Package module registers asset management and the CMDB with the program.
package module

import (
	"embed"

	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/area"
	"holdfast/backend/itsm/asset/assetconfig"
	assetapi "holdfast/backend/itsm/asset/httpapi"
	assetservice "holdfast/backend/itsm/asset/service"
)

//go:embed sample
var sample embed.FS

// Module returns everything that the asset area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk:           assetservice.Module(),
		API:            assetapi.Module(),
		Extension:      assetservice.Extension(),
		Config:         []config.Section{assetconfig.Section(), assetconfig.PrecedenceSection()},
		ExtendRulebook: assetservice.ExtendRulebook,
		Sample:         sample,
	}
}
