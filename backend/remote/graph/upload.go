package graph

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
)

// uploadRangeBytes is below the 4 MB that Outlook recommends, and a multiple of the 320 KiB that OneDrive requires.
const uploadRangeBytes = 10 * 320 << 10

// Upload creates an upload session by posting description to path, and sends content through it in ranges.
func (c *Client) Upload(ctx context.Context, path string, description any, content []byte) error {
	var session struct {
		URL string `json:"uploadUrl"`
	}
	if err := c.JSON(ctx, http.MethodPost, path, description, &session); err != nil {
		return err
	}
	// The session is on another host. Its URL carries its own authorisation, so it is not sent the access token.
	if address, err := url.Parse(session.URL); err != nil || address.Scheme != "https" && origin(address) != origin(c.base) {
		return ErrForeignLink
	}
	for start := 0; start < len(content); start += uploadRangeBytes {
		end := min(start+uploadRangeBytes, len(content))
		request := Request{Method: http.MethodPut, URL: session.URL, ContentType: "application/octet-stream", Body: content[start:end]}
		if err := c.retry(ctx, retryPolicy(true), func() error {
			_, err := c.exchange(ctx, request, http.Header{"Content-Range": {fmt.Sprintf("bytes %d-%d/%d", start, end-1, len(content))}})
			return err
		}); err != nil {
			return err
		}
	}
	return nil
}
