package apptest

import (
	"testing"

	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
)

// CreateTeam creates a team of the users of the given devices, waits until all of them know it, and returns its id.
func (a *App) CreateTeam(t testing.TB, title string, members ...*App) string {
	t.Helper()
	team := a.Create(t, identity.Team, Fields{"title": title})
	for _, member := range members {
		person := member.Actor().Person
		waittest.True(t, "the person to reach this device", func() bool { return a.Has(person) })
		a.Edit(t, team, Fields{"op": "add", "field": identity.FieldMembers, "value": person.String()})
	}
	a.WaitCommitted(t)
	for _, member := range members {
		member.CatchUpWith(t, a)
	}
	return team
}
