package site

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
)

type UnattendedKey struct{}

// Unattended returns a context for a request that the program makes by itself, such as for a calendar feed. It does not depend on who is
// signed in at the computer.
func Unattended(ctx context.Context) context.Context {
	return context.WithValue(ctx, UnattendedKey{}, true)
}

// OwnDesktop returns this device's record, or nil if the device is a sync node or its record cannot be read.
func OwnDesktop(v *Services) *record.State {
	device, err := v.Store.View(identity.DeviceRecord(v.Device))
	if err != nil || device == nil || device.Text(identity.FieldRole) != identity.RoleDesktop {
		return nil
	}
	return device
}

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
	// Credential is the id of the passkey, linked account or API token with which the request was authenticated, or zero.
	Credential record.ID
	// Scope limits a request with an API token; for a phone only Restricted counts. Other channels ignore it, and nil means the zero Scope.
	Scope *Scope
}

// Scope is what an API token may do, within the rights of its person.
type Scope struct {
	Write      bool
	Kinds      []string // the record types that it may list, open and edit; all if empty
	Restricted bool     // whether it sees the restricted records of its person's teams
	// Check, if not nil, may refuse the token's edits before they are saved.
	Check func(*desk.Desk, []record.Draft) error
}

// TokenScope returns the scope of a request with an API token, and nil for any other.
func (p Principal) TokenScope() *Scope {
	if p.Channel != Token {
		return nil
	}
	return cmp.Or(p.Scope, &Scope{})
}

// Covers reports whether the scope includes a record type.
func (s *Scope) Covers(kind string) bool { return len(s.Kinds) == 0 || slices.Contains(s.Kinds, kind) }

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

// ReadsNotes reports whether a request may read internal notes. A local one always may, because the device holds them anyway.
func ReadsNotes(ctx context.Context, may func(person record.ID, permission string) (bool, error)) bool {
	principal, _ := PrincipalFrom(ctx)
	if principal.Channel == Local {
		return true
	}
	isAllowed, err := may(principal.Person, policy.NoteRead)
	return err == nil && isAllowed
}

// checkDrafts refuses drafts whose subject, the first record that they touch, is of a type outside the scope. What follows from the edit,
// such as a new ticket's tasks, is not checked.
func (s *Scope) checkDrafts(v *Services, drafts []record.Draft) error {
	if len(drafts) == 0 || len(drafts[0].Mutations) == 0 {
		return nil
	}
	first := &drafts[0].Mutations[0]
	kind := first.Kind
	if first.Op != record.OpCreate {
		kind = StoredKind(v, first.Record)
	}
	if !s.Covers(kind) {
		return ErrOutOfScope()
	}
	return nil
}

// StoredKind returns the kind of a record, archived or not, or "" if it cannot be read.
func StoredKind(v *Services, id record.ID) string {
	if state, err := v.Store.View(id); err == nil && state != nil {
		return state.Kind
	}
	return ""
}

// ErrOutOfScope is the error for a request that concerns a record type outside its token's scope.
func ErrOutOfScope() error {
	return fault.New(fault.Forbidden, "api.admit", i18n.T(
		"api.outOfScope", "This API token is limited to other record types. Change its record types on the token's page.",
	))
}
