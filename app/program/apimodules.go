package program

import (
	"holdfast/app/node/healthmonitor"
	"holdfast/app/node/readiness"
	exchangeapi "holdfast/backend/exchange/httpapi"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm"
	updateapi "holdfast/backend/itsm/update/httpapi"
	"holdfast/backend/itsm/update/selfupdate"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// APIModules returns what the ITSM areas, import and export, and the monitors of health and readiness add to the API.
// Its routes for updates and imports can be described, but not called.
func APIModules() []web.Module { return apiModules(nil, nil) }

// apiModules is APIModules for a running program.
func apiModules(installer *selfupdate.Installer, currentImports func() *imports.Imports) []web.Module {
	var modules []web.Module
	for _, area := range itsm.Areas() {
		modules = append(modules, area.API)
	}
	return append(
		modules, exchangeapi.Module(currentImports), updateapi.Module(installer), healthmonitor.APIModule(), readiness.APIModule(),
	)
}

// extensions returns what the ITSM areas, import and export, and the readiness monitor tell the generic views.
func extensions() site.Extensions {
	var all []site.Extension
	for _, area := range itsm.Areas() {
		all = append(all, area.Extension)
	}
	return site.NewExtensions(append(all, exchangeapi.Extension(), readiness.Extension()))
}
