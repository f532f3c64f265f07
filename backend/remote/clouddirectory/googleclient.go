package clouddirectory

import (
	"cmp"
	"context"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/jwt"

	"holdfast/backend/core/fault"
	"holdfast/backend/remote"
	"holdfast/backend/remote/retry"
	"holdfast/backend/remote/retryafter"
)

// The OAuth scopes of the Directory API that the sync needs.
const (
	userScope   = "https://www.googleapis.com/auth/admin.directory.user.readonly"
	groupScope  = "https://www.googleapis.com/auth/admin.directory.group.readonly"
	chromeScope = "https://www.googleapis.com/auth/admin.directory.device.chromeos.readonly"
	mobileScope = "https://www.googleapis.com/auth/admin.directory.device.mobile.readonly"
)

const (
	// A throttled request is repeated after pauses that double up to pauseMax. Together they outlast Google's quota for a minute.
	retriesMax       = 6
	pauseMax         = 32 * time.Second
	responseBytesMax = 64 << 20
)

var (
	errNoList        = errors.New("the response is not a list of the Directory API")
	errEndlessPaging = errors.New("the response repeats a page token")
)

// ParseGoogleKey reads the JSON key of a service account. It ignores the addresses in the key, so that only the connection's settings
// decide where requests go.
func ParseGoogleKey(keyFile string) (jwt.Config, error) {
	var key struct {
		Email string `json:"client_email"`
		PEM   string `json:"private_key"`
		ID    string `json:"private_key_id"`
	}
	err := json.Unmarshal([]byte(strings.TrimPrefix(keyFile, "\ufeff")), &key)
	if block, _ := pem.Decode([]byte(key.PEM)); err == nil && block != nil && key.Email != "" {
		if _, err := x509.ParsePKCS8PrivateKey(block.Bytes); err == nil {
			return jwt.Config{Email: key.Email, PrivateKey: []byte(key.PEM), PrivateKeyID: key.ID}, nil
		}
	}
	return jwt.Config{}, fault.New(fault.Invalid, op, invalidKey) // a parser's error could quote the key
}

// googleClient sends requests to the Directory API of the Admin SDK.
type googleClient struct {
	base   string
	http   *http.Client
	trust  remote.Trust
	signIn jwt.Config
	// tokens holds a token for each scope. Google refuses a request for several scopes without saying which one is not delegated.
	tokens map[string]*oauth2.Token
}

// googleError is a response with a status other than 200.
type googleError struct {
	status          int
	reason, message string
	retryAfter      time.Duration
}

func (e *googleError) Error() string {
	return strings.TrimSuffix(fmt.Sprintf("%d %s: %s", e.status, cmp.Or(e.reason, http.StatusText(e.status)), e.message), ": ")
}

// isThrottling also recognises the quotas that Google reports with status 403.
func (e *googleError) isThrottling() bool {
	return e.status == http.StatusTooManyRequests || e.status == http.StatusServiceUnavailable ||
		slices.Contains([]string{"userRateLimitExceeded", "rateLimitExceeded", "quotaExceeded", "dailyLimitExceeded"}, e.reason)
}

func classifyGoogle(err error) retry.Failure {
	switch refusal, refused := errors.AsType[*googleError](err); {
	case refused && refusal.status == http.StatusUnauthorized:
		return retry.Failure{Class: retry.Unauthorized}
	case refused && refusal.isThrottling():
		return retry.Failure{Class: retry.Throttled, RetryAfter: refusal.retryAfter}
	}
	return retry.Failure{}
}

// googleList describes a collection of the Directory API.
type googleList struct {
	scope  string
	query  string // the path with at least one parameter
	name   string // the property that holds the items
	fields string // the properties of an item to fetch
}

// listAll returns the items on all pages of a collection.
func listAll[T any](ctx context.Context, c *googleClient, list googleList) (all []T, err error) {
	parameters := url.Values{"fields": {"kind,nextPageToken," + list.name + "(" + list.fields + ")"}}
	for seen := map[string]bool{}; !seen[parameters.Get("pageToken")]; {
		seen[parameters.Get("pageToken")] = true
		body, err := c.get(ctx, list.scope, list.query+"&"+parameters.Encode())
		if err != nil {
			return nil, googleFault(err, list.scope)
		}
		items, next, err := parsePage[T](body, list.name)
		if err != nil {
			return nil, googleFault(err, list.scope)
		}
		if all = append(all, items...); next == "" {
			return all, nil
		}
		parameters.Set("pageToken", next)
	}
	return nil, googleFault(errEndlessPaging, list.scope)
}

// parsePage returns the items of a page and the token of the next. Google omits an empty list, so only the kind tells it from the
// response of some other server.
func parsePage[T any](body []byte, name string) (items []T, next string, err error) {
	var page struct{ Kind, NextPageToken string }
	var properties map[string]json.RawMessage
	err = cmp.Or(json.Unmarshal(body, &page), json.Unmarshal(body, &properties))
	if err != nil || !strings.HasSuffix(page.Kind, "#"+name) {
		return nil, "", cmp.Or(err, errNoList)
	}
	if list := properties[name]; list != nil {
		err = json.Unmarshal(list, &items)
	}
	return items, page.NextPageToken, err
}

// get returns the body of a response. It renews a token that is refused, and waits out short throttling.
func (c *googleClient) get(ctx context.Context, scope, query string) (body []byte, err error) {
	policy := retry.Policy{
		Classify: classifyGoogle, Idempotent: true, RetryAfterMax: pauseMax,
		Pauses: map[retry.Class][]time.Duration{retry.Throttled: retry.Doubling(retriesMax)},
		Renew: func(context.Context) error {
			delete(c.tokens, scope)
			return nil
		},
	}
	err = policy.Do(ctx, func() (err error) {
		body, err = c.exchange(ctx, scope, query)
		return err
	})
	return body, err
}

// exchange sends a request once, after fetching a token if necessary.
func (c *googleClient) exchange(ctx context.Context, scope, query string) (body []byte, err error) {
	if !c.tokens[scope].Valid() {
		c.signIn.Scopes = []string{scope}
		if c.tokens[scope], err = c.signIn.TokenSource(c.trust.Context(ctx)).Token(); err != nil {
			return nil, err
		}
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, c.base+"/admin/directory/v1"+query, nil)
	if err != nil {
		return nil, err
	}
	c.tokens[scope].SetAuthHeader(request)
	response, err := c.http.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if body, err = io.ReadAll(io.LimitReader(response.Body, responseBytesMax)); response.StatusCode == http.StatusOK {
		return body, err
	}
	var parsed struct {
		Error struct {
			Message string
			Errors  []struct{ Reason string }
		}
	}
	_ = json.Unmarshal(body, &parsed) // the status has to do for any other body
	return nil, &googleError{
		status: response.StatusCode, reason: cmp.Or(parsed.Error.Errors...).Reason, message: parsed.Error.Message,
		retryAfter: retryafter.Parse(response.Header, time.Now(), backoffMax),
	}
}
