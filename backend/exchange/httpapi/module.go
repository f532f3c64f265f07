// Package httpapi serves imports and the full export.
package httpapi

import (
	"holdfast/app/api"
	"holdfast/backend/engine/policy"
	"holdfast/backend/exchange"
)

// Module returns what import and export add to the API.
func Module() api.Module {
	return api.Module{
		Routes:     register,
		Classes:    routeClasses,
		Exports:    map[string]string{"export": policy.RecordExport},
		Importable: exchange.IsImportable,
	}
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// register registers the import and export routes.
func register(router *api.Router, server *api.Server) {
	s := routes{server}
	s.registerImportsAndExport(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = api.RouteClasses{
	api.ForBrowser: {"begin-import", "cancel-import", "export", "get-import", "import-chunk", "plan-import", "run-import"},
}
