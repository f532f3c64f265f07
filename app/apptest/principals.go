package apptest

import (
	"github.com/google/uuid"

	"holdfast/app/api"
)

// InBrowser is like [App.As] for a person who has signed in at the gateway.
func (a *App) InBrowser(personID string) *App {
	return a.via(api.Principal{Person: uuid.MustParse(personID), Channel: api.Browser})
}

// WithToken is like [App.As] for a script whose API token acts as a person, within a scope.
func (a *App) WithToken(personID string, scope api.Scope) *App {
	return a.via(api.Principal{Person: uuid.MustParse(personID), Channel: api.Token, Scope: &scope})
}

// via returns a copy of a whose API requests are made by a principal.
func (a *App) via(principal api.Principal) *App {
	other := *a
	other.handler = api.ServeAs(a.Handler(), principal)
	return &other
}
