package graph

import (
	"context"
	"sync"
	"time"

	"golang.org/x/oauth2"
)

// renewalMargin is how long before its expiry a token is replaced, so that it outlasts a slow request.
const renewalMargin = 5 * time.Minute

// tokenCache keeps an access token until shortly before it expires.
type tokenCache struct {
	fetch func(context.Context) (*oauth2.Token, error)

	mu      sync.Mutex
	token   string
	renewAt time.Time // zero for a token without an expiry, which is kept until it is refused
}

// get returns the cached token, or fetches a new one.
func (c *tokenCache) get(ctx context.Context) (string, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.token != "" && (c.renewAt.IsZero() || time.Now().Before(c.renewAt)) {
		return c.token, nil
	}
	fresh, err := c.fetch(ctx)
	if err != nil {
		return "", err
	}
	c.token, c.renewAt = fresh.AccessToken, fresh.Expiry
	if !fresh.Expiry.IsZero() {
		c.renewAt = fresh.Expiry.Add(-min(renewalMargin, time.Until(fresh.Expiry)/2))
	}
	return c.token, nil
}

// discard forgets a token that the service has refused, unless another request has already replaced it.
func (c *tokenCache) discard(token string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.token == token {
		c.token = ""
	}
}
