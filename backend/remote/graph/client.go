// Package graph is a client for Microsoft Graph. It handles what all of its resources share: access tokens, throttling, error bodies,
// paging, delta queries, batches and upload sessions.
package graph

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/oauth2"

	"holdfast/backend/remote/retry"
)

const (
	version = "/v1.0"
	// A throttled request is tried attemptsMax times, with pauses of up to pauseMax. For a longer pause the caller gets the error, so that
	// it can show why nothing happens.
	attemptsMax = 4
	pauseMax    = 10 * time.Second
	// responseBytesMax is the default for Request.Limit.
	responseBytesMax = 64 << 20
)

// ErrForeignLink means that a link does not lead to the client's Graph service. The client does not follow it.
var ErrForeignLink = errors.New("the response links to another server")

// Client sends requests to one Graph service. It is safe for concurrent use.
type Client struct {
	base   *url.URL
	http   http.Client
	tokens tokenCache
	prefer string
	// pause is the last refusal that asked for more than pauseMax. Requests during it would count against the limit and prolong it.
	pause atomic.Pointer[pause]
}

type pause struct {
	refusal Error
	until   time.Time
}

// NewClient returns a client for the service at base, such as https://graph.microsoft.com. fetchToken must return a new token each time.
// Every request carries the preferences in its Prefer header. Redirects are never followed.
func NewClient(base *url.URL, client *http.Client, fetchToken func(context.Context) (*oauth2.Token, error), preferences ...string) *Client {
	c := &Client{base: base, http: *client, tokens: tokenCache{fetch: fetchToken}, prefer: strings.Join(preferences, ", ")}
	c.http.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return c
}

// Request is a call of the API.
type Request struct {
	Method string
	// URL is a path below the API version, such as /users/ID, or a link from an earlier response.
	URL         string
	ContentType string
	Body        []byte
	Limit       int64 // the response is cut off after this many bytes
	Idempotent  bool  // marks a POST as safe to repeat, which all other methods are
}

// Do sends a request and returns the body of the response. It renews a token that has expired or is refused, and waits out short
// throttling. A refusal is an *Error, and a failure to get a token is passed on unchanged.
func (c *Client) Do(ctx context.Context, r Request) (body []byte, err error) {
	if r.URL, err = c.resolve(r.URL); err != nil {
		return nil, err
	}
	var token string
	policy := retryPolicy(r.Idempotent || r.Method != http.MethodPost)
	policy.Renew = func(context.Context) error {
		c.tokens.discard(token)
		return nil
	}
	err = c.retry(ctx, policy, func() (err error) {
		if token, err = c.tokens.get(ctx); err == nil {
			body, err = c.exchange(ctx, r, http.Header{"Authorization": {"Bearer " + token}, "Prefer": {c.prefer}})
		}
		return err
	})
	return body, err
}

// JSON sends in as JSON, and decodes the response into out. Either may be nil.
func (c *Client) JSON(ctx context.Context, method, path string, in, out any) (err error) {
	request := Request{Method: method, URL: path}
	if in != nil {
		request.ContentType = "application/json"
		if request.Body, err = json.Marshal(in); err != nil {
			return err
		}
	}
	body, err := c.Do(ctx, request)
	if err != nil || out == nil {
		return err
	}
	return json.Unmarshal(body, out)
}

// CloseIdleConnections closes the connections that are kept for further requests. The client can still be used.
func (c *Client) CloseIdleConnections() { c.http.CloseIdleConnections() }

// resolve returns the URL for a path or link. It refuses a link to any other origin, which must not see the token.
func (c *Client) resolve(pathOrLink string) (string, error) {
	if strings.HasPrefix(pathOrLink, "/") {
		return c.base.String() + version + pathOrLink, nil
	}
	link, err := url.Parse(pathOrLink)
	if err != nil {
		return "", ErrForeignLink
	}
	if origin(link) != origin(c.base) {
		return "", fmt.Errorf("%w: %s", ErrForeignLink, origin(link))
	}
	return pathOrLink, nil
}

// origin returns the scheme, host and port of a URL in a form that can be compared.
func origin(address *url.URL) string {
	port := cmp.Or(address.Port(), map[string]string{"http": "80", "https": "443"}[address.Scheme])
	return address.Scheme + "://" + strings.ToLower(address.Hostname()) + ":" + port
}

// exchange sends a request once.
func (c *Client) exchange(ctx context.Context, r Request, header http.Header) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, r.Method, r.URL, bytes.NewReader(r.Body))
	if err != nil {
		return nil, err
	}
	header.Set("Content-Type", r.ContentType)
	for name := range header {
		if value := header.Get(name); value != "" {
			request.Header.Set(name, value)
		}
	}
	response, err := c.http.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(io.LimitReader(response.Body, cmp.Or(r.Limit, responseBytesMax)))
	if err := cmp.Or(errorOf(response.StatusCode, response.Header, body), err); err != nil {
		return nil, err
	}
	return body, nil
}

func retryPolicy(idempotent bool) retry.Policy {
	return retry.Policy{
		Classify: classify, Idempotent: idempotent, RetryAfterMax: pauseMax,
		Pauses: map[retry.Class][]time.Duration{retry.Throttled: retry.Doubling(attemptsMax - 1)},
	}
}

// retry runs attempt under a policy. During a pause longer than pauseMax, it repeats the refusal instead of trying.
func (c *Client) retry(ctx context.Context, policy retry.Policy, attempt func() error) error {
	if p := c.pause.Load(); p != nil && time.Now().Before(p.until) {
		refusal := p.refusal
		refusal.RetryAfter = max(time.Until(p.until), time.Second)
		return &refusal
	}
	err := policy.Do(ctx, attempt)
	if refusal, is := errors.AsType[*Error](err); is && refusal.RetryAfter > pauseMax {
		c.pause.Store(&pause{*refusal, time.Now().Add(refusal.RetryAfter)})
	}
	return err
}
