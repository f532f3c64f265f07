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
)

// Audit gives what an auditor verifies without any device of the cluster.
type Audit interface {
	// History writes the agreed history of every space, as package audit reads it.
	History(ctx context.Context, w io.Writer) error
	// Signer gives this device, which seals audit packs.
	Signer() audit.Signer
}

func (s *Server) registerAudit(router huma.API) {
	HandleExport(router, "/audits", "export-history", "The agreed history with every hash and signature, to be verified anywhere", "application/x-ndjson", s.history)
}

func (s *Server) history(_ context.Context, _ *None) (*huma.StreamResponse, error) {
	v, err := s.Services("api.history")
	if err != nil {
		return nil, ProblemFrom(err)
	}
	return Download("application/x-ndjson", "holdfast-history.jsonl", v.Audit.History), nil
}

// HandleExport registers an operation that answers with a file.
func HandleExport[I any](router huma.API, path, id, summary, media string, handle func(context.Context, *I) (*huma.StreamResponse, error)) {
	streaming(router, http.MethodPost, path, id, summary, media, handle)
}

// HandleDownload is stream for what changes nothing.
func HandleDownload[I any](router huma.API, path, id, summary, media string, handle func(context.Context, *I) (*huma.StreamResponse, error)) {
	streaming(router, http.MethodGet, path, id, summary, media, handle)
}

func streaming[I any](router huma.API, method, path, id, summary, media string, handle func(context.Context, *I) (*huma.StreamResponse, error)) {
	huma.Register(router, huma.Operation{
		OperationID: id, Method: method, Path: Base + path, Summary: summary,
		Responses: map[string]*huma.Response{"200": {Description: summary, Content: map[string]*huma.MediaType{media: {}}}},
	}, handle)
}

// disposition names a file that is to be saved. Names with other letters than those of the English alphabet need a form of their own.
func disposition(name string) string {
	for _, r := range name {
		if r > unicode.MaxASCII || r == '"' || r == '\\' {
			return mime.FormatMediaType("attachment", map[string]string{"filename": name})
		}
	}
	return `attachment; filename="` + name + `"`
}

// Download answers with what write writes, as a file of that name.
func Download(media, name string, write func(ctx context.Context, w io.Writer) error) *huma.StreamResponse {
	return &huma.StreamResponse{Body: func(answer huma.Context) {
		answer.SetHeader("Content-Type", media)
		answer.SetHeader("Content-Disposition", disposition(name))
		out := bufio.NewWriter(answer.BodyWriter())
		err := write(answer.Context(), out)
		if err == nil {
			err = out.Flush()
		}
		if err != nil {
			// The head is sent: only cutting the answer short can tell the caller that it is not whole.
			panic(http.ErrAbortHandler)
		}
	}}
}
