package program

import (
	"net/http"
	"slices"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
	"holdfast/backend/site/operations"
)

// What a newer version wrote is kept, and users are told that they need that version: on the record, on the pending edit and on the
// Sync screen.
func TestPeopleAreToldWhatNeedsANewerVersion(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	id, lyon := uuid.Must(uuid.NewV7()), record.SiteSpace("LYO")
	write := func(action string, mutations ...record.Mutation) {
		t.Helper()
		if _, err := p.site.store.Append(t.Context(), record.Draft{
			Space: lyon, Author: p.site.actor().Person, Action: action, Mutations: mutations,
		}); err != nil {
			t.Fatal(err)
		}
	}
	write(
		"import",
		record.Mutation{Op: record.OpCreate, Record: id, Kind: "incident"},
		record.Mutation{Op: record.OpSet, Record: id, Field: "title", Value: record.Text("VPN drops")},
		record.Mutation{Op: record.OpTransition, Record: id, Field: "status", Value: record.Text("new")},
	)
	waitCommitted(t, p)
	shown := func() ticketservice.TicketView {
		return callAPIAndDecode[ticketservice.TicketView](t, p, http.MethodGet, "/tickets/"+id.String(), nil)
	}
	waits := func() (found site.Check) {
		checks := callAPIAndDecode[operations.ClusterHealth](t, p, http.MethodGet, "/sync/care", nil).Checks
		if i := slices.IndexFunc(checks, func(c site.Check) bool { return c.Name == "needs_newer" }); i >= 0 {
			found = checks[i]
		}
		return found
	}
	if shown().Newer || !waits().Sentence.IsZero() {
		t.Fatal("a newer version is needed before one has written anything")
	}
	write("edit", record.Mutation{Op: record.OpSet, Record: id, Field: "hull", Value: record.Text("oak")})
	waitCommitted(t, p)
	if !shown().Newer || !waits().Sentence.IsZero() {
		t.Error("a field that is not known here is shown as if nothing were there, or as a change that waits")
	}
	write("edit", record.Mutation{Op: record.OpCreate, Record: uuid.Must(uuid.NewV7()), Kind: "hovercraft"})
	waiting := callAPIAndDecode[conflict.PendingEdits](t, p, http.MethodGet, "/sync/waiting", nil)
	if len(waiting.Edits) != 1 || !waiting.Edits[0].Newer {
		t.Errorf("a kind of a newer version waits as %+v", waiting)
	}
	if check := waits(); check.OK || check.Count != 1 || check.Sentence.IsZero() {
		t.Errorf("the Sync screen says %+v", check)
	}
}
