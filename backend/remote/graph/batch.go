package graph

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"slices"
	"strconv"
)

// batchSizeMax is the number of requests that Graph accepts in one batch.
const batchSizeMax = 20

var errIncompleteBatch = errors.New("the response to a batch leaves out a request")

// batchRequest is one request of a JSON batch.
type batchRequest struct {
	ID      string            `json:"id"`
	Method  string            `json:"method"`
	URL     string            `json:"url"`
	Headers map[string]string `json:"headers"`
	Body    any               `json:"body"`
}

// PatchAll applies the same update to several resources, in batches. Resources that no longer exist are skipped. After an error, some of
// them may have been updated.
func (c *Client) PatchAll(ctx context.Context, paths []string, update any) error {
	headers := map[string]string{"Content-Type": "application/json"}
	if c.prefer != "" {
		headers["Prefer"] = c.prefer
	}
	for chunk := range slices.Chunk(paths, batchSizeMax) {
		pending := map[string]batchRequest{}
		for i, path := range chunk {
			id := strconv.Itoa(i + 1)
			pending[id] = batchRequest{ID: id, Method: http.MethodPatch, URL: path, Headers: headers, Body: update}
		}
		if err := c.retry(ctx, retryPolicy(true), func() error { return c.sendBatch(ctx, pending) }); err != nil {
			return err
		}
	}
	return nil
}

// sendBatch sends the pending requests and removes those that are done. The service throttles each on its own, so the error is the one
// that asks for the longest pause.
func (c *Client) sendBatch(ctx context.Context, pending map[string]batchRequest) error {
	var result struct {
		Responses []struct {
			ID      string
			Status  int
			Headers map[string]string
			Body    json.RawMessage
		}
	}
	batch := map[string]any{"requests": slices.Collect(maps.Values(pending))}
	if err := c.JSON(ctx, http.MethodPost, "/$batch", batch, &result); err != nil {
		return err
	}
	var worst *Error
	for _, response := range result.Responses {
		header := http.Header{}
		for name, value := range response.Headers {
			header.Set(name, value)
		}
		refusal, refused := errors.AsType[*Error](errorOf(response.Status, header, response.Body))
		if !refused || refusal.Status == http.StatusNotFound {
			delete(pending, response.ID)
		} else if worst == nil || refusal.RetryAfter > worst.RetryAfter {
			worst = refusal
		}
	}
	switch {
	case worst != nil:
		return worst
	case len(pending) > 0:
		return errIncompleteBatch
	}
	return nil
}
