package graph

import (
	"context"
	"errors"
	"fmt"
	"net/http"
)

// ErrResync means that a delta link can no longer be used. The caller must start again with the initial query.
var ErrResync = errors.New("the delta link has expired or is invalid")

var errBrokenPaging = errors.New("the response does not say how to continue")

// Entity holds what every item of a collection has. Embed it in the type of the items.
type Entity struct {
	ID string `json:"id"`
	// Removed is set in the result of a delta query for an item that was deleted or has left the collection.
	Removed *struct{ Reason string } `json:"@removed"`
}

// List calls visit for each item on all pages of a collection.
func List[T any](ctx context.Context, c *Client, path string, visit func(T)) error {
	_, err := followPages(ctx, c, path, visit)
	return err
}

// StartDelta runs the initial round of a delta query, which visits every item. It returns the delta link for ResumeDelta.
func StartDelta[T any](ctx context.Context, c *Client, path string, visit func(T)) (next string, err error) {
	if next, err = followPages(ctx, c, path, visit); err != nil {
		return "", err
	}
	if next == "" {
		return "", errBrokenPaging
	}
	return c.resolve(next)
}

// ResumeDelta visits the items that have changed since a delta link was issued, possibly more than once, and returns the next link. The
// error is ErrResync if the link has expired, is damaged or belongs to another service.
func ResumeDelta[T any](ctx context.Context, c *Client, link string, visit func(T)) (next string, err error) {
	if next, err = ContinueDelta(ctx, c, link, visit); err != nil {
		return "", err
	}
	return next, nil
}

// ContinueDelta is ResumeDelta for a caller that keeps what it has visited even if the round fails. link may also be the initial query.
// After an error, next is the page that failed, or empty if the caller must start again.
func ContinueDelta[T any](ctx context.Context, c *Client, link string, visit func(T)) (next string, err error) {
	if _, err := c.resolve(link); err != nil {
		return "", fmt.Errorf("%w: %w", ErrResync, err)
	}
	next, err = followPages(ctx, c, link, visit)
	switch {
	case HasStatus(err, http.StatusGone, http.StatusBadRequest) || HasCode(err, "syncStateNotFound", "syncStateInvalid", "resyncRequired"):
		return "", fmt.Errorf("%w: %w", ErrResync, err)
	case err != nil:
		return next, err
	case next == "":
		return "", errBrokenPaging
	}
	return c.resolve(next)
}

// followPages visits the items of each page, and returns the delta link of the last one, if any. Any page may be empty. If a request
// fails, it returns that page's link with the error.
func followPages[T any](ctx context.Context, c *Client, link string, visit func(T)) (next string, err error) {
	for visited := map[string]bool{}; !visited[link]; {
		visited[link] = true
		var page struct {
			Value []T    `json:"value"`
			Next  string `json:"@odata.nextLink"`
			Delta string `json:"@odata.deltaLink"`
		}
		if err := c.JSON(ctx, http.MethodGet, link, nil, &page); err != nil {
			return link, err
		}
		for _, item := range page.Value {
			visit(item)
		}
		if page.Next == "" {
			return page.Delta, nil
		}
		link = page.Next
	}
	return "", errBrokenPaging
}
