// Package httpapi serves imports and the full export.
package httpapi

import (
	"holdfast/backend/engine/policy"
	"holdfast/backend/exchange"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Module returns what import and export add to the API.
func Module() web.Module {
	return web.Module{
		Routes:  register,
		Classes: routeClasses,
		Exports: map[string]string{"export": policy.RecordExport},
	}
}

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{Importable: exchange.IsImportable}
}

// routes carries the handlers of this package.
type routes struct{ *web.Server }

// register registers the import and export routes.
func register(router *web.Router, server *web.Server) {
	s := routes{server}
	s.registerImportsAndExport(router)
	s.registerUndo(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"begin-import", "cancel-import", "export", "get-import", "import-chunk", "plan-import", "run-import",
		"list-imports", "preview-import-undo", "undo-import", "preview-import-layout", "preview-import-outcome",
	},
}
