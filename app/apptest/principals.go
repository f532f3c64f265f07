package apptest

import (
	"net/http"

	"github.com/google/uuid"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// InBrowser is like [App.As] for a person who has signed in at the gateway.
func (a *App) InBrowser(personID string) *App {
	return a.via(site.Principal{Person: uuid.MustParse(personID), Channel: site.Browser})
}

// WithToken is like [App.As] for a script whose API token acts as a person, within a scope.
func (a *App) WithToken(personID string, scope site.Scope) *App {
	return a.via(site.Principal{Person: uuid.MustParse(personID), Channel: site.Token, Scope: &scope})
}

// via returns a copy of a whose API requests are made by a principal.
func (a *App) via(principal site.Principal) *App {
	return a.Through(web.ServeAs(a.Handler(), principal))
}

// Through returns a copy of a whose API requests go to handler, such as an API with routes that only a test defines.
func (a *App) Through(handler http.Handler) *App {
	other := *a
	other.handler = handler
	return &other
}
