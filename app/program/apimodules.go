package program

import (
	"holdfast/app/api"
	exchangeapi "holdfast/backend/exchange/httpapi"
	"holdfast/backend/itsm"
)

// APIModules returns what the ITSM areas, and import and export, add to the API.
func APIModules() []api.Module {
	var modules []api.Module
	for _, area := range itsm.Areas() {
		modules = append(modules, area.API)
	}
	return append(modules, exchangeapi.Module())
}
