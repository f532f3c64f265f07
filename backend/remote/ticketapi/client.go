package ticketapi

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/remote"
	"holdfast/backend/remote/retry"
	"holdfast/backend/remote/retryafter"
)

const (
	responseBytesMax = 64 << 20
	stallTimeout     = 2 * time.Minute
	throttleMax      = 24 * time.Hour
	throttlesMax     = 10 // how often a throttled request is repeated
)

// client sends requests to one tool. It builds every URL from the configured address and follows neither links nor redirects, so the
// secret reaches no other host.
type client struct {
	Options
	http          *http.Client
	authorization string
	renew         func(context.Context) error // obtains a new access token; may be nil
	lastRequest   time.Time
}

// request is one call of an API. It is a POST if it has a body.
type request struct {
	path              string
	query             url.Values
	body, contentType string
	accept            string
}

func newClient(options Options) (*client, error) {
	trust, err := remote.NewTrust(options.Certificate)
	c := &client{Options: options, http: trust.Client()}
	c.http.Timeout = 0 // a large file may take long, so attempt limits the time without progress instead
	if transport, ok := c.http.Transport.(*http.Transport); ok {
		transport.DisableKeepAlives, transport.IdleConnTimeout = false, 10*time.Second
	}
	return c, err
}

func (c *client) basicAuthorization() string {
	return "Basic " + base64.StdEncoding.EncodeToString([]byte(c.User+":"+c.Secret))
}

// get decodes the JSON response to a GET request.
func (c *client) get(ctx context.Context, path string, query url.Values, into any) error {
	_, err := c.decode(ctx, request{path: path, query: query}, into)
	return err
}

// decode decodes the JSON response to a request, and returns its header.
func (c *client) decode(ctx context.Context, r request, into any) (header http.Header, err error) {
	err = c.send(ctx, r, func(h http.Header, body io.Reader) error {
		header = h
		if json.NewDecoder(io.LimitReader(body, responseBytesMax)).Decode(into) != nil {
			return c.unexpected(r.path)
		}
		return nil
	})
	return header, err
}

// Download implements Connector.
func (c *client) Download(ctx context.Context, file migration.File, read func(io.Reader) error) error {
	err := c.send(ctx, request{path: file.Path, accept: "*/*"}, func(_ http.Header, body io.Reader) error { return read(body) })
	if refused, is := errors.AsType[*statusError](err); is && refused.status <= http.StatusInternalServerError &&
		refused.status != http.StatusUnauthorized && refused.status != http.StatusTooManyRequests {
		return fault.New(fault.NotFound, op, fault.MessageOf(err))
	}
	return err
}

// send makes a request within the rate limits, and repeats it after throttling, an expired access token or a passing failure.
func (c *client) send(ctx context.Context, r request, read func(http.Header, io.Reader) error) error {
	policy := retry.Policy{
		Classify: classify, RetryAfterMax: throttleMax, Wait: c.Wait,
		Idempotent: true, // even a POST only searches or signs in
		Pauses: map[retry.Class][]time.Duration{
			retry.Transient: {250 * time.Millisecond, time.Second}, retry.Throttled: retry.Doubling(throttlesMax),
		},
	}
	if c.authorization != "" { // otherwise this is the request for a token
		policy.Renew = c.renew
	}
	err := policy.Do(ctx, func() error {
		if c.RequestsPerMinute > 0 {
			if err := c.Wait(ctx, time.Minute/time.Duration(c.RequestsPerMinute)-time.Since(c.lastRequest), false); err != nil {
				return err
			}
			c.lastRequest = time.Now()
		}
		return c.attempt(ctx, r, read)
	})
	return cmp.Or(ctx.Err(), err)
}

// attempt makes a request once.
func (c *client) attempt(ctx context.Context, r request, read func(http.Header, io.Reader) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	watchdog := time.AfterFunc(stallTimeout, cancel)
	defer watchdog.Stop()
	method, address := http.MethodGet, c.URL+r.path
	if r.body != "" {
		method = http.MethodPost
	}
	if len(r.query) > 0 {
		address += "?" + r.query.Encode()
	}
	out, err := http.NewRequestWithContext(ctx, method, address, strings.NewReader(r.body))
	if err != nil {
		return c.unexpected(r.path)
	}
	for name, value := range map[string]string{
		"Accept": cmp.Or(r.accept, "application/json"), "Authorization": c.authorization, "Content-Type": r.contentType,
		"User-Agent": "Holdfast",
	} {
		if value != "" {
			out.Header.Set(name, value)
		}
	}
	response, err := c.http.Do(out)
	if err != nil {
		return c.unreachable(err)
	}
	defer response.Body.Close()
	// Jira answers as if to an anonymous user when a token has expired, which would look as if all tickets were deleted.
	if reason := response.Header.Get("X-Seraph-LoginReason"); strings.Contains(reason, "FAILED") || strings.Contains(reason, "DENIED") {
		response.StatusCode = http.StatusUnauthorized
	}
	if response.StatusCode != http.StatusOK {
		return c.refused(r.path, &statusError{response.StatusCode, requestedPause(response)})
	}
	body := &watchedBody{Reader: response.Body, watchdog: watchdog}
	if err = read(response.Header, body); body.err != nil {
		return c.unreachable(body.err)
	}
	return err
}

// requestedPause returns the pause that a response asks for. X-RateLimit-Reset is Unix time at ServiceNow and ISO 8601 at Jira.
func requestedPause(response *http.Response) time.Duration {
	if pause := retryafter.Parse(response.Header, time.Now(), throttleMax); pause > 0 || response.StatusCode != http.StatusTooManyRequests {
		return pause
	}
	value := response.Header.Get("X-RateLimit-Reset")
	reset, _ := time.Parse(time.RFC3339, value)
	if seconds, err := strconv.ParseInt(value, 10, 64); err == nil {
		reset = time.Unix(seconds, 0)
	}
	return min(max(time.Until(reset), 0), throttleMax)
}

// watchedBody postpones a watchdog while data arrives, and keeps a network error apart from those of whoever reads it.
type watchedBody struct {
	io.Reader
	watchdog *time.Timer
	err      error
}

func (b *watchedBody) Read(buffer []byte) (int, error) {
	b.watchdog.Reset(stallTimeout)
	n, err := b.Reader.Read(buffer)
	if err != nil && err != io.EOF {
		b.err = err
	}
	return n, err
}
