package program

import (
	"holdfast/app/api"
	"holdfast/app/healthmonitor"
	"holdfast/app/selfupdate"
	exchangeapi "holdfast/backend/exchange/httpapi"
	"holdfast/backend/itsm"
	updateapi "holdfast/backend/itsm/update/httpapi"
)

// APIModules returns what the ITSM areas, import and export, and the health monitor add to the API.
// Its routes for updates can be described, but not called.
func APIModules() []api.Module { return apiModules(nil) }

// apiModules is APIModules for a running program.
func apiModules(installer *selfupdate.Installer) []api.Module {
	var modules []api.Module
	for _, area := range itsm.Areas() {
		modules = append(modules, area.API)
	}
	return append(modules, exchangeapi.Module(), updateapi.Module(installer), healthmonitor.APIModule())
}
