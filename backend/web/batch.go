package web

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"strings"
	"sync"

	"github.com/danielgtaylor/huma/v2"
)

// BatchOperation is the id of the operation that runs several reads.
const BatchOperation = "read-batch"

// BatchInput names the reads of a batch.
type BatchInput struct {
	Paths    []string `query:"path,explode" required:"true" maxItems:"40" doc:"A GET operation's path below /api/v1, with its query."`
	Language string   `header:"Accept-Language" hidden:"true"`
}

// BatchResponses holds one response for each path, in the same order.
type BatchResponses struct {
	Responses []BatchResponse `json:"responses"`
}

// BatchResponse is the result of one read.
type BatchResponse struct {
	Status int             `json:"status" doc:"The HTTP status. It is 404 if the path is not that of an operation that reads JSON."`
	Body   json.RawMessage `json:"body,omitempty" doc:"The operation's response, or its error."`
}

// HandleBatch adds the operation that lets a screen read all its parts with one request. Each read passes through mux, so it is checked
// and filtered as if the same person had sent it alone.
func HandleBatch(router *Router) {
	Handle(router, http.MethodGet, "/batch", BatchOperation, "Run several reads in one request",
		func(ctx context.Context, in *BatchInput) (*Body[BatchResponses], error) {
			responses := make([]BatchResponse, len(in.Paths))
			var reads sync.WaitGroup
			for i, path := range in.Paths {
				reads.Go(func() { responses[i] = router.read(ctx, path, in.Language) })
			}
			reads.Wait()
			return Respond(BatchResponses{responses}, nil)
		})
}

// readsJSON reports whether an operation can be part of a batch. Downloads, the event stream and batches themselves cannot.
func readsJSON(operation *huma.Operation) bool {
	success := operation.Responses["200"]
	return operation.Method == http.MethodGet && operation.OperationID != BatchOperation &&
		success != nil && len(success.Content) == 1 && success.Content["application/json"] != nil
}

// read runs one GET operation. A panic becomes status 500, because the HTTP server recovers only from those of the request's own goroutine.
func (r *Router) read(ctx context.Context, path, language string) (response BatchResponse) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, Base+path, http.NoBody)
	if err != nil || !strings.HasPrefix(path, "/") {
		return BatchResponse{Status: http.StatusNotFound}
	}
	_, pattern := r.mux.Handler(request)
	if route := r.byPattern[pattern]; route == nil || !route.compiled().readsJSON {
		return BatchResponse{Status: http.StatusNotFound}
	}
	defer func() {
		if recover() != nil {
			r.server.log.Error("a read in a batch failed", "route", pattern)
			response = BatchResponse{Status: http.StatusInternalServerError}
		}
	}()
	request.Header.Set("Accept-Language", language)
	recorder := &responseRecorder{header: http.Header{}, status: http.StatusOK}
	r.mux.ServeHTTP(recorder, request)
	response.Status = recorder.status
	if strings.HasSuffix(recorder.header.Get("Content-Type"), "json") {
		response.Body = recorder.body.Bytes()
	}
	return response
}

// responseRecorder keeps a response in memory.
type responseRecorder struct {
	header http.Header
	status int
	body   bytes.Buffer
}

func (r *responseRecorder) Header() http.Header { return r.header }

func (r *responseRecorder) WriteHeader(status int) { r.status = status }

func (r *responseRecorder) Write(b []byte) (int, error) { return r.body.Write(b) }
