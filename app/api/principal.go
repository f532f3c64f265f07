package api

import (
	"context"
	"net/http"

	"holdfast/backend/engine/record"
)

// Channel is the way in which a request reached the API.
type Channel int

// The channels. The zero value is the device's own window, loopback server or command socket.
const (
	Local   Channel = iota
	Browser         // a person who signed in at a node's gateway
	Token           // a script with an API token, at a node's gateway
)

// Principal is who makes a request. The host that authenticated the request sets it with WithPrincipal.
type Principal struct {
	Person  record.ID
	Channel Channel
}

type principalKey struct{}

// WithPrincipal returns a context whose API requests are made by principal.
func WithPrincipal(ctx context.Context, principal Principal) context.Context {
	return context.WithValue(ctx, principalKey{}, principal)
}

// PrincipalFrom returns who makes a request. It returns false if no host has named anybody, which means the device's own person.
func PrincipalFrom(ctx context.Context) (Principal, bool) {
	principal, named := ctx.Value(principalKey{}).(Principal)
	return principal, named
}

// ServeAs returns a handler that passes every request to operations in the name of principal.
func ServeAs(operations http.Handler, principal Principal) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		operations.ServeHTTP(w, r.WithContext(WithPrincipal(r.Context(), principal)))
	})
}
