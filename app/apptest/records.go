package apptest

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/site"
)

// Create creates a record through the API, moves it through the given statuses and returns its id. It does not wait for the commit.
func (a *App) Create(t testing.TB, kind string, fields Fields, statuses ...string) string {
	t.Helper()
	id := Post[site.RecordView](t, a, "/records/"+kind, Fields{"fields": fields}).ID
	a.Transition(t, id, statuses...)
	return id
}

// Edit saves one edit through the API. It does not wait for the commit.
func (a *App) Edit(t testing.TB, id string, operations ...Fields) {
	t.Helper()
	Post[site.RecordView](t, a, "/records/"+id+"/changes", EditBody(operations...))
}

// CommitEdit applies the operations to a record as one edit and waits until it is committed.
func (a *App) CommitEdit(t testing.TB, id string, operations ...Fields) {
	t.Helper()
	a.Edit(t, id, operations...)
	a.WaitCommitted(t)
}

// Set sets one field and waits for the commit.
func (a *App) Set(t testing.TB, id, field string, value any) {
	t.Helper()
	a.CommitEdit(t, id, Fields{"op": "set", "field": field, "value": value})
}

// Transition moves a record through the given statuses, one edit each. It does not wait for the commits.
func (a *App) Transition(t testing.TB, id string, statuses ...string) {
	t.Helper()
	for _, to := range statuses {
		a.Edit(t, id, Fields{"op": "transition", "to": to})
	}
}

// Comment appends a text to a list field such as "notes" or "replies". It does not wait for the commit.
func (a *App) Comment(t testing.TB, id, field, text string) {
	t.Helper()
	a.Edit(t, id, Fields{"op": "append", "field": field, "value": Fields{"text": text}})
}

// Mutate saves one edit directly on the desk, bypassing the API. It does not wait for the commit.
func (a *App) Mutate(t testing.TB, id record.ID, mutations ...record.Mutation) {
	t.Helper()
	if _, err := a.Desk().Edit(t.Context(), a.Actor(), desk.Intent{Record: id, Mutations: mutations}); err != nil {
		t.Fatal(err)
	}
}

// CommitMutations saves the mutations as an edit of a record and waits until it is committed.
func (a *App) CommitMutations(t testing.TB, id record.ID, mutations ...record.Mutation) {
	t.Helper()
	a.Mutate(t, id, mutations...)
	a.WaitCommitted(t)
}

// StatusMutation returns the mutation that moves a record from one status to another, with the fields that the transition asks for.
func StatusMutation(from, to string, with ...record.Pair) record.Mutation {
	return record.Mutation{Op: record.OpTransition, Field: trait.FieldStatus, From: from, Value: record.Text(to), With: with}
}

// Rename sets the title of the record id, replacing the value that this device currently shows. It does not wait for the commit.
func (a *App) Rename(t testing.TB, id record.ID, title string) {
	t.Helper()
	seen := a.Record(t, id.String()).SeenIn(trait.FieldTitle)
	a.Mutate(t, id, record.Mutation{Op: record.OpSet, Field: trait.FieldTitle, Value: record.Text(title), Seen: seen})
}

// Has reports whether the device holds a record, tentative or committed.
func (a *App) Has(id record.ID) bool {
	state, err := a.Store().View(id)
	return err == nil && state != nil
}

// Record returns a record as the device shows it, tentative edits included.
func (a *App) Record(t testing.TB, id string) *record.State {
	t.Helper()
	state, err := a.Store().View(uuid.MustParse(id))
	if err != nil || state == nil {
		t.Fatalf("the record %s is missing: %v", id, err)
	}
	return state
}

// CommittedRecord waits until the device has no tentative edits and returns the committed state of a record.
func (a *App) CommittedRecord(t testing.TB, id string) *record.State {
	t.Helper()
	a.WaitCommitted(t)
	state, err := a.Store().Committed(uuid.MustParse(id))
	if err != nil || state == nil {
		t.Fatalf("the record %s is not committed: %v", id, err)
	}
	return state
}

// RequireStatus waits until the device has no tentative edits and stops the test unless the record has the wanted status.
func (a *App) RequireStatus(t testing.TB, id, want string) {
	t.Helper()
	if got := a.CommittedRecord(t, id).Text(trait.FieldStatus); got != want {
		t.Fatalf("the status is %s, want %s", got, want)
	}
}
