package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/exchange/imports"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerUndo registers the routes that list past imports and undo one.
func (s routes) registerUndo(router *web.Router) {
	web.Handle(router, http.MethodGet, "/imports", "list-imports", "List past imports on this device", web.WithoutInput(s.Server, s.past))
	web.Handle(
		router, http.MethodGet, "/imports/{id}/undo", "preview-import-undo", "Preview what undoing an import does",
		web.WithID(s.Server, s.undo(true)),
	)
	web.Handle(router, http.MethodPost, "/imports/{id}/undo", "undo-import", "Undo an import", web.WithID(s.Server, s.undo(false)))
}

func (s routes) past(ctx context.Context, r *site.ReadContext) (imports.PastImports, error) {
	im, err := s.imports(ctx, "api.read")
	if err != nil {
		return imports.PastImports{}, err
	}
	return im.Past(r)
}

func (s routes) undo(dryRun bool) func(context.Context, *site.ReadContext, string) (imports.ImportUndo, error) {
	return func(ctx context.Context, r *site.ReadContext, id string) (imports.ImportUndo, error) {
		im, err := s.imports(ctx, "api.read")
		if err != nil {
			return imports.ImportUndo{}, err
		}
		return im.Undo(ctx, r, id, dryRun)
	}
}
