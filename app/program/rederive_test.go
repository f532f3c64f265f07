package program

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/ticket"
)

// dueIn gives how long after its making the list says that a ticket is due; zero while it is not listed.
func dueIn(p *Program, id record.ID) time.Duration {
	row, _ := p.site.tables.Row(id)
	return row.Due.Time().Sub(row.Created.Time()).Round(time.Minute)
}

// urgent makes the ticket one of the highest priority, whose clocks run by day and night.
func urgent(t *testing.T, p *Program, id record.ID) {
	t.Helper()
	edited(t, p, id, record.Mutation{Op: record.OpSet, Field: trait.FieldImpact, Value: record.Text("1")},
		record.Mutation{Op: record.OpSet, Field: trait.FieldUrgency, Value: record.Text("1")})
	until(t, p, func() bool { return dueIn(p, id) == 15*time.Minute })
}

func TestListsFollowAPublishedServiceLevel(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	other := joined(t, p, t.TempDir())
	defer shutAt(t, other)
	id := report(t, p)
	urgent(t, p, id)
	until(t, other, func() bool { return dueIn(other, id) == 15*time.Minute })
	file, err := p.Services().Config.File(t.Context(), "sla/standard.yaml", "")
	if err != nil {
		t.Fatal(err)
	}
	quicker := strings.Replace(file.Text, "first_response: 15 minutes", "first_response: 5 minutes", 1)
	if _, err := p.Services().Config.Edit(t.Context(), "sla/standard.yaml", quicker, file.Commit); err != nil {
		t.Fatal(err)
	}
	publish(t, p)
	for _, desktop := range []*Program{p, other} {
		until(t, desktop, func() bool { return dueIn(desktop, id) == 5*time.Minute })
	}
}

func TestListsFollowTheServiceLevelOfAService(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	service, err := p.site.desk.Create(t.Context(), p.site.actor(), desk.Creation{Kind: catalog.Service, Fields: map[string]record.Value{
		catalog.FieldTitle: record.Text("E-mail"), catalog.FieldSLA: record.Text("standard"),
	}})
	if err != nil {
		t.Fatal(err)
	}
	id := report(t, p)
	edited(t, p, id, record.Mutation{Op: record.OpSet, Field: trait.FieldService, Value: record.Ref(service.ID)})
	urgent(t, p, id)
	edited(t, p, service.ID, record.Mutation{Op: record.OpSet, Field: catalog.FieldSLA, Value: record.Text("critical")})
	until(t, p, func() bool { return dueIn(p, id) == 10*time.Minute })
}

func TestATicketThatIsRefusedLeavesListsAndSearch(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	id := uuid.Must(uuid.NewV7())
	_, err := p.site.store.Append(t.Context(), record.Draft{Space: record.SiteSpace("LYO"), Author: p.site.actor().Person, Mutations: []record.Mutation{
		{Op: record.OpCreate, Record: id, Kind: ticket.Incident},
		{Op: record.OpSet, Record: id, Field: trait.FieldTitle, Value: record.Text("Without a caller")}, // which every incident needs
	}})
	if err != nil {
		t.Fatal(err)
	}
	agreed(t, p)
	if parked, _, err := p.site.store.Parked(t.Context(), ""); err != nil || len(parked) != 1 {
		t.Fatalf("%d edits wait for review: %v", len(parked), err)
	}
	until(t, p, func() bool {
		_, listed := p.site.tables.Row(id)
		hits, err := p.site.index.Search(t.Context(), search.Request{Text: "caller", Limit: 1})
		return err == nil && !listed && len(hits) == 0
	})
	if answer := ask(t, p, http.MethodGet, "/tickets/"+id.String(), nil); answer.Code != http.StatusNotFound ||
		!strings.Contains(answer.Body.String(), string(api.CodeNeverMade)) {
		t.Errorf("its page says %s", answer.Body)
	}
}
