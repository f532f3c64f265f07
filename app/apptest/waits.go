package apptest

import (
	"fmt"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/trait"
)

// WaitCommitted waits until the leader has decided every tentative edit on the device.
func (a *App) WaitCommitted(t testing.TB) {
	t.Helper()
	waittest.Equal(t, "the number of tentative edits", 0, a.Store().PendingCount)
}

// Settle waits until the device has no tentative edits and its lists show everything in the store.
func (a *App) Settle(t testing.TB) {
	t.Helper()
	a.WaitCommitted(t)
	a.AwaitLists(t.Context())
}

// WaitForText waits until the body of a GET request contains want.
func (a *App) WaitForText(t testing.TB, path, want string) {
	t.Helper()
	waittest.Contains(t, "GET "+path, want, func() string { return a.Body(t, path) })
}

// WaitForField waits until the device holds a record whose text field has the wanted value, and its lists show that.
func (a *App) WaitForField(t testing.TB, id, field, want string) {
	t.Helper()
	waittest.For(t, fmt.Sprintf("the %s of record %s to be %q", field, id, want), func() (string, bool) {
		state, err := a.Store().View(uuid.MustParse(id))
		if err != nil || state == nil {
			return fmt.Sprintf("no such record (error: %v)", err), false
		}
		got := state.Shown(field).AsText()
		return got, got == want
	})
	a.AwaitLists(t.Context())
}

// WaitForStatus is [App.WaitForField] for the status.
func (a *App) WaitForStatus(t testing.TB, id, want string) {
	t.Helper()
	a.WaitForField(t, id, trait.FieldStatus, want)
}
