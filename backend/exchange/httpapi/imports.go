package httpapi

import (
	"context"
	"io"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/web"
)

// ImportPath is the path parameter that identifies an import.
type ImportPath struct {
	ID string `path:"id"`
}

type beginImportInput struct{ Body imports.ImportRequest }

type chunkInput struct {
	ImportPath
	Number int `path:"number" minimum:"0"`
	Body   chunkInputBody
}

type chunkInputBody struct {
	Data []byte `json:"data" doc:"at most 256 KiB, base64" maxLength:"349528"`
}

// SetData implements web.ChunkBody.
func (b *chunkInputBody) SetData(data []byte) { b.Data = data }

type planInput struct {
	ImportPath
	Body struct {
		Mapping string `json:"mapping,omitempty" doc:"YAML or JSON; defaults to the mapping in use, or the built-in one"`
		imports.ImportCorrections
	}
}

// registerImportsAndExport registers the routes that upload, dry-run, run, cancel and poll an import, and the full JSON Lines export.
func (s routes) registerImportsAndExport(router *web.Router) {
	web.Handle(router, http.MethodPost, "/imports", "begin-import", "Start a file import", s.beginImport)
	web.HandleChunk(
		router, http.MethodPut, "/imports/{id}/chunks/{number}", "import-chunk", "Upload the next chunk of the file", s.importChunk,
	)
	web.Handle(
		router, http.MethodPost, "/imports/{id}/dry-run", "plan-import", "Preview the import without changing anything", s.planImport,
	)
	web.Handle(
		router, http.MethodPost, "/imports/{id}/save-mapping", "save-import-mapping", "Save a table's mapping for the site", s.saveMapping,
	)
	web.Handle(
		router, http.MethodPost, "/imports/{id}/remove-mapping", "remove-import-mapping", "Remove the site's mapping for a table",
		s.removeMapping,
	)
	web.Handle(router, http.MethodPost, "/imports/{id}/run", "run-import", "Run the import", s.runImport)
	web.Handle(
		router, http.MethodPost, "/imports/{id}/cancel", "cancel-import", "Cancel the import and keep the records imported so far",
		s.cancelImport,
	)
	web.Handle(router, http.MethodGet, "/imports/{id}", "get-import", "Get the progress of an import", s.getImport)
	web.HandleDownload(
		router, "/imports/{id}/rejected-rows", "get-rejected-rows", "Download the rows of a table that were rejected", "text/csv",
		s.getRejectedRows,
	)
	web.HandleExport(router, "/exports", "export", "Export all records as JSON Lines", "application/x-ndjson", s.export)
}

// withImport calls act with the import and export service, and then responds with the state of the import id. op names the operation in
// errors.
func (s routes) withImport(ctx context.Context, op, id string, act func(*imports.Imports) error) (*web.Body[imports.Import], error) {
	im, err := s.imports(ctx, op)
	if err != nil {
		return nil, err
	}
	if err := act(im); err != nil {
		return nil, err
	}
	return web.Respond(im.Import(id))
}

// beginImport registers a file that is about to be uploaded, and returns the new import.
func (s routes) beginImport(ctx context.Context, in *beginImportInput) (*web.Body[imports.Import], error) {
	im, err := s.imports(ctx, "api.beginImport")
	if err != nil {
		return nil, err
	}
	return web.Respond(im.Begin(ctx, in.Body))
}

// importChunk appends a chunk to an import's file. A chunk larger than limit.BlobChunkBytes is rejected.
func (s routes) importChunk(ctx context.Context, in *chunkInput) (*web.Body[imports.Import], error) {
	if len(in.Body.Data) > limit.BlobChunkBytes {
		return nil, fault.New(
			fault.Invalid, "api.importChunk",
			i18n.T("exchange.chunkTooLarge", "A file chunk can be at most {{.limit}} KiB.", "limit", limit.BlobChunkBytes>>10),
		)
	}
	return s.withImport(ctx, "api.importChunk", in.ID, func(x *imports.Imports) error {
		return x.Chunk(ctx, in.ID, in.Number, in.Body.Data)
	})
}

// planImport starts a dry run of the uploaded file with a mapping and the user's corrections, and returns the import's state.
func (s routes) planImport(ctx context.Context, in *planInput) (*web.Body[imports.Import], error) {
	return s.withImport(ctx, "api.planImport", in.ID, func(x *imports.Imports) error {
		return x.Plan(ctx, in.ID, in.Body.Mapping, in.Body.ImportCorrections)
	})
}

type saveMappingInput struct {
	ImportPath
	Body struct {
		Name string `json:"name" maxLength:"100"`
	}
}

func (s routes) saveMapping(ctx context.Context, in *saveMappingInput) (*web.Body[imports.SiteMappingResult], error) {
	im, err := s.imports(ctx, "api.saveMapping")
	if err != nil {
		return nil, err
	}
	return web.Respond(im.SaveForSite(ctx, in.ID, in.Body.Name))
}

func (s routes) removeMapping(ctx context.Context, in *ImportPath) (*web.Body[imports.SiteMappingResult], error) {
	im, err := s.imports(ctx, "api.removeMapping")
	if err != nil {
		return nil, err
	}
	return web.Respond(im.RemoveFromSite(ctx, in.ID))
}

// runImport starts importing a planned file in the background, and returns the import's state.
func (s routes) runImport(ctx context.Context, in *ImportPath) (*web.Body[imports.Import], error) {
	return s.withImport(ctx, "api.runImport", in.ID, func(x *imports.Imports) error { return x.Run(ctx, in.ID) })
}

// cancelImport stops an import and returns its state. Records that were already imported remain.
func (s routes) cancelImport(ctx context.Context, in *ImportPath) (*web.Body[imports.Import], error) {
	return s.withImport(ctx, "api.cancelImport", in.ID, func(x *imports.Imports) error { return x.Cancel(in.ID) })
}

// getImport returns an import's current state, for polling.
func (s routes) getImport(ctx context.Context, in *ImportPath) (*web.Body[imports.Import], error) {
	return s.withImport(ctx, "api.getImport", in.ID, func(*imports.Imports) error { return nil })
}

func (s routes) getRejectedRows(ctx context.Context, in *ImportPath) (*huma.StreamResponse, error) {
	im, err := s.imports(ctx, "api.getRejectedRows")
	if err != nil {
		return nil, err
	}
	name, write, err := im.RejectedRows(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	return web.Download("text/csv", name, func(_ context.Context, w io.Writer) error { return write(w) }), nil
}

type exportInput struct {
	Files bool `query:"files" default:"true" doc:"include the content of attachments, as lines of kind file after the records"`
}

// export streams all records as a JSON Lines download, followed by the attachments unless files is false.
func (s routes) export(ctx context.Context, in *exportInput) (*huma.StreamResponse, error) {
	im, err := s.imports(ctx, "api.export")
	if err != nil {
		return nil, err
	}
	return web.Download("application/x-ndjson", "holdfast.jsonl", func(ctx context.Context, w io.Writer) error {
		return im.Export(ctx, w, in.Files)
	}), nil
}
