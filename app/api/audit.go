package api

import (
	"bufio"
	"context"
	"io"
	"mime"
	"net/http"
	"unicode"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/engine/audit"
	"holdfast/backend/engine/record"
)

// Audit exports data that an auditor can verify without access to the cluster.
type Audit interface {
	// History writes the committed history of every space that the request's principal may read, in the format that package audit reads.
	History(ctx context.Context, w io.Writer) error
	// Excerpt is like History for the commits that touch the given records and no others.
	Excerpt(ctx context.Context, w io.Writer, records map[record.ID]bool) error
	// Signer returns this device's identity for signing audit packs.
	Signer() audit.Signer
}

// registerHistoryExport adds the route to export the committed history with its hashes and signatures.
func (s *Server) registerHistoryExport(router *Router) {
	HandleExport(
		router, "/audits", "export-history", "Export the committed history with all hashes and signatures, for independent verification",
		"application/x-ndjson", s.exportHistory,
	)
}

// exportHistory streams the committed history of every space as a JSON Lines download, for verification by an auditor.
func (s *Server) exportHistory(ctx context.Context, _ *None) (*huma.StreamResponse, error) {
	v, err := s.Services(ctx, "api.history")
	if err != nil {
		return nil, ProblemFrom(err)
	}
	return Download("application/x-ndjson", "holdfast-history.jsonl", v.Audit.History), nil
}

// HandleExport registers a POST operation that responds with a file. handle must convert its own errors with ProblemFrom.
func HandleExport[I any](router *Router, path, id, summary, media string, handle func(context.Context, *I) (*huma.StreamResponse, error)) {
	registerStream(router, http.MethodPost, path, id, summary, media, handle)
}

// HandleDownload registers a GET operation that responds with a file. handle must convert its own errors with ProblemFrom.
func HandleDownload[I any](
	router *Router, path, id, summary, media string, handle func(context.Context, *I) (*huma.StreamResponse, error),
) {
	registerStream(router, http.MethodGet, path, id, summary, media, handle)
}

// registerStream registers an operation that responds with a file of the given media type. Unlike with Handle, handle must convert its
// own errors with ProblemFrom.
func registerStream[I any](
	router *Router, method, path, id, summary, media string, handle func(context.Context, *I) (*huma.StreamResponse, error),
) {
	addRoute(router, func() huma.Operation {
		return huma.Operation{
			OperationID: id, Method: method, Path: Base + path, Summary: summary,
			Responses: map[string]*huma.Response{"200": {Description: summary, Content: map[string]*huma.MediaType{media: {}}}},
		}
	}, handle)
}

// contentDisposition returns the Content-Disposition header of a download. Names with non-ASCII characters, quotes or backslashes are
// encoded.
func contentDisposition(name string) string {
	for _, r := range name {
		if r > unicode.MaxASCII || r == '"' || r == '\\' {
			return mime.FormatMediaType("attachment", map[string]string{"filename": name})
		}
	}
	return `attachment; filename="` + name + `"`
}

// Download returns a response that streams the output of write as a file with the given name. If write fails, the connection is
// aborted.
func Download(media, name string, write func(ctx context.Context, w io.Writer) error) *huma.StreamResponse {
	return &huma.StreamResponse{Body: func(response huma.Context) {
		response.SetHeader("Content-Type", media)
		response.SetHeader("Content-Disposition", contentDisposition(name))
		out := bufio.NewWriter(response.BodyWriter())
		err := write(response.Context(), out)
		if err == nil {
			err = out.Flush()
		}
		if err != nil {
			// The headers are already sent. Aborting is the only way to tell the client that the file is incomplete.
			panic(http.ErrAbortHandler)
		}
	}}
}
