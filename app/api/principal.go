package api

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// Channel is the way in which a request reached the API.
type Channel int

// The channels. The zero value is the device's own window, loopback server or command socket.
const (
	Local   Channel = iota
	Browser         // a person who signed in at a node's gateway
	Token           // a script with an API token, at a node's gateway
	Phone           // a person's paired phone, at a node's gateway
)

// Principal is who makes a request. The host that authenticated the request sets it with WithPrincipal.
type Principal struct {
	Person  record.ID
	Channel Channel
	// Phone is the id of a paired phone's sign-in method.
	Phone record.ID
	// Scope limits a request with an API token; for a phone only Restricted counts. Other channels ignore it, and nil means the zero Scope.
	Scope *Scope
}

// Scope is what an API token may do, within the rights of its person.
type Scope struct {
	Write      bool
	Kinds      []string // the record types that it may list, open and edit; all if empty
	Restricted bool     // whether it sees the restricted records of its person's teams
}

// tokenScope returns the scope of a request with an API token, and nil for any other.
func (p Principal) tokenScope() *Scope {
	if p.Channel != Token {
		return nil
	}
	return cmp.Or(p.Scope, &Scope{})
}

// covers reports whether the scope includes a record type.
func (s *Scope) covers(kind string) bool { return len(s.Kinds) == 0 || slices.Contains(s.Kinds, kind) }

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

// ActorFrom returns who acts in a request: its principal or, if no host has named one, own, which is the device's own actor.
func ActorFrom(ctx context.Context, own desk.Actor) desk.Actor {
	if principal, named := PrincipalFrom(ctx); named {
		own.Person = principal.Person
	}
	return own
}

// ServeAs returns a handler that passes every request to operations in the name of principal.
func ServeAs(operations http.Handler, principal Principal) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		operations.ServeHTTP(w, r.WithContext(WithPrincipal(r.Context(), principal)))
	})
}
