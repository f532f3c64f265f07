package signin

import (
	"crypto/rand"
	"maps"
	"sync"
	"time"
)

// Tokens holds values under random single-use tokens for the length of Window. Restarting the node invalidates them. The zero value is
// ready to use.
type Tokens[T any] struct {
	mu   sync.Mutex
	open map[string]issued[T]
}

type issued[T any] struct {
	value T
	until time.Time
}

// Issue returns a new token for a value, and drops expired ones.
func (t *Tokens[T]) Issue(value T, now time.Time) (token string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.open == nil {
		t.open = map[string]issued[T]{}
	}
	maps.DeleteFunc(t.open, func(_ string, old issued[T]) bool { return now.After(old.until) })
	token = rand.Text()
	t.open[token] = issued[T]{value, now.Add(Window)}
	return token
}

// Redeem consumes a token and returns its value. It returns false and the zero value if the token is unknown, used or expired.
func (t *Tokens[T]) Redeem(token string, now time.Time) (value T, valid bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	found := t.open[token]
	delete(t.open, token)
	if !now.Before(found.until) {
		return value, false
	}
	return found.value, true
}
