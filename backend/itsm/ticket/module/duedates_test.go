package module_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

// dueIn returns the time from a ticket's creation to its due date, as the list shows it. It is zero while the ticket is not listed.
func dueIn(p *apptest.App, id record.ID) time.Duration {
	row, _ := p.Tables().Row(id)
	return row.Due.Time().Sub(row.Created.Time()).Round(time.Minute)
}

// makeUrgent gives a ticket the highest priority, whose SLA runs around the clock, and waits until the list shows that.
func makeUrgent(t *testing.T, p *apptest.App, id record.ID) {
	t.Helper()
	p.CommitMutations(t, id, record.Mutation{Op: record.OpSet, Field: trait.FieldImpact, Value: record.Text("1")},
		record.Mutation{Op: record.OpSet, Field: trait.FieldUrgency, Value: record.Text("1")})
	waittest.Equal(t, "the time until the ticket is due", 15*time.Minute, func() time.Duration { return dueIn(p, id) })
}

func TestDueDatesFollowAPublishedSLA(t *testing.T) {
	p := apptest.New(t, apptest.Joinable())
	other := p.AddDesktop(t, "Ben")
	id := p.ReportIncident(t)
	makeUrgent(t, p, id)
	waittest.Equal(t, "the time until the ticket is due", 15*time.Minute, func() time.Duration { return dueIn(other, id) })
	file, err := p.Services().Config.File(t.Context(), "sla/standard.yaml", "")
	if err != nil {
		t.Fatal(err)
	}
	quicker := strings.Replace(file.Text, "first_response: 15 minutes", "first_response: 5 minutes", 1)
	if _, err := p.Parts().Config.Edit(t.Context(), "sla/standard.yaml", quicker, file.Commit); err != nil {
		t.Fatal(err)
	}
	p.Publish(t)
	for _, desktop := range []*apptest.App{p, other} {
		waittest.Equal(t, "the time until the ticket is due", 5*time.Minute, func() time.Duration { return dueIn(desktop, id) })
	}
}

func TestDueDatesFollowTheSLAOfAService(t *testing.T) {
	p := apptest.New(t)
	service, err := p.Desk().Create(t.Context(), p.Actor(), desk.Creation{Kind: catalog.Service, Fields: map[string]record.Value{
		catalog.FieldTitle: record.Text("E-mail"), catalog.FieldSLA: record.Text("standard"),
	}})
	if err != nil {
		t.Fatal(err)
	}
	id := p.ReportIncident(t)
	p.CommitMutations(t, id, record.Mutation{Op: record.OpSet, Field: trait.FieldService, Value: record.Ref(service.ID)})
	makeUrgent(t, p, id)
	p.CommitMutations(t, service.ID, record.Mutation{Op: record.OpSet, Field: catalog.FieldSLA, Value: record.Text("critical")})
	waittest.Equal(t, "the time until the ticket is due", 10*time.Minute, func() time.Duration { return dueIn(p, id) })
}

func TestATicketThatIsRefusedLeavesListsAndSearch(t *testing.T) {
	p := apptest.New(t)
	id := uuid.Must(uuid.NewV7())
	_, err := p.Store().Append(t.Context(), record.Draft{
		Space: record.SiteSpace("LYO"), Author: p.Actor().Person,
		Mutations: []record.Mutation{
			{Op: record.OpCreate, Record: id, Kind: ticket.Incident},
			// and no requester, which every incident needs
			{Op: record.OpSet, Record: id, Field: trait.FieldTitle, Value: record.Text("Without a caller")},
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	p.WaitCommitted(t)
	if parked, _, err := p.Store().Parked(t.Context(), ""); err != nil || len(parked) != 1 {
		t.Fatalf("%d edits wait for review: %v", len(parked), err)
	}
	waittest.For(t, "the ticket to leave the list and the search index", func() (any, bool) {
		_, listed := p.Tables().Row(id)
		hits, err := p.Services().Search.Search(t.Context(), search.Request{Text: "caller", Limit: 1})
		return fmt.Sprintf("listed: %t, hits: %v, error: %v", listed, hits, err), err == nil && !listed && len(hits) == 0
	})
	if answer := p.Request(t, http.MethodGet, "/tickets/"+id.String(), nil); answer.Code != http.StatusNotFound ||
		!strings.Contains(answer.Body.String(), string(site.CodeNeverCreated)) {
		t.Errorf("its page says %s", answer.Body)
	}
}
