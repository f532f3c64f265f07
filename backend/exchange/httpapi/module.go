// Package httpapi serves imports and the full export.
package httpapi

import (
	"context"

	"holdfast/backend/engine/policy"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Module returns what import and export add to the API. current returns the imports of the open site, or nil. It is not called if the
// routes are only described.
func Module(current func() *imports.Imports) web.Module {
	return web.Module{
		Routes:  func(router *web.Router, s *web.Server) { routes{s, current}.register(router) },
		Classes: routeClasses,
		Exports: map[string]string{"export": policy.RecordExport},

		DraftEdits: []string{"save-import-mapping", "remove-import-mapping"},
	}
}

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{Importable: exchange.IsImportable}
}

// routes carries the handlers of this package.
type routes struct {
	*web.Server
	current func() *imports.Imports
}

// imports returns the site's imports. It fails as web.Server.Services does.
func (s routes) imports(ctx context.Context, op string) (*imports.Imports, error) {
	if _, err := s.Services(ctx, op); err != nil {
		return nil, err
	}
	if im := s.current(); im != nil {
		return im, nil
	}
	return nil, s.NoSiteError(op) // the site was closed in between
}

// register registers the import and export routes.
func (s routes) register(router *web.Router) {
	s.registerImportsAndExport(router)
	s.registerUndo(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"begin-import", "cancel-import", "export", "get-import", "import-chunk", "plan-import", "run-import",
		"list-imports", "preview-import-undo", "undo-import", "preview-import-layout", "preview-import-outcome",
		"save-import-mapping", "remove-import-mapping", "get-rejected-rows",
	},
}
