package scenario

import (
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/core/diskfile/diskfiletest"
	relocation "holdfast/backend/itsm/relocation/service"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

// berlinOnlyWord is written only at the new site.
const berlinOnlyWord = "Quaggaquarium"

// A ticket moves from Lyon to Berlin while Berlin's desktop is offline, a colleague in Lyon edits it offline, and the leader is killed.
func TestATicketIsMovedToAnotherSite(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	berlin := newDesktop("C", filepath.Join(t.TempDir(), "data"))
	mustRun(
		t, "join", "--data", berlin.folder, c.nodes[0].invite(t, "desktop", "--site", "BER"), "--person", "Cem Yildiz", "--device",
		"Desktop C",
	)
	c.a.call(t, http.MethodPost, "/records/site", map[string]any{"fields": map[string]any{"title": "Berlin", "code": "BER"}}, nil)
	a := uuid.MustParse(get[site.SyncStatus](t, c.a, "/sync").Device.ID).String()
	c.a.call(
		t, http.MethodPost, "/records/"+a+"/changes",
		map[string]any{"changes": []site.MutationRequest{{Op: "add", Field: "sites", Value: "BER"}}}, nil,
	)
	await(t, "A may move tickets to Berlin", syncTimeout, func() bool {
		return slices.ContainsFunc(get[ticketapi.MoveTargets](t, c.a, "/places").Places, func(p relocation.MoveTarget) bool {
			return p.Code == "BER" && p.Name == "Berlin"
		})
	})
	id := c.a.create(t, map[string]any{"title": "Heating drops out", "description": fiveLines, "tags": []string{"heat"}}).ID
	c.a.addComment(t, id, "reply", "Somebody comes today")
	await(t, "B has the ticket with its reply", syncTimeout, func() bool {
		var view ticketservice.TicketView
		return c.b.try(http.MethodGet, "/tickets/"+id, nil, &view) == nil && view.Number != nil && len(view.Conversation) == 1
	})
	if said := c.b.expectRefusal(
		t, "forbidden", http.MethodPost, "/tickets/"+id+"/move", map[string]any{"site": "BER"},
	); !strings.Contains(said, "BER") {
		t.Errorf("B is refused with %q", said)
	}
	before := c.b.ticket(t, id)
	c.b.pause(t)
	c.b.addComment(t, id, "note", "Typed in the cellar")
	c.b.set(t, id, "title", "Heating is dead")

	leader, _ := c.leader(t)
	c.a.call(t, http.MethodPost, "/tickets/"+id+"/move", map[string]any{"site": "BER"}, nil)
	leader.running.kill(t)
	newTicketID := c.awaitMoved(t, id)
	leader.start(t)
	c.b.resume(t)
	berlin.start(t)
	await(t, "B's note and title have followed the ticket to Berlin", syncTimeout, func() bool {
		var view ticketservice.TicketView
		return berlin.try(http.MethodGet, "/tickets/"+newTicketID, nil, &view) == nil &&
			slices.Contains(commentsOn(&view, "note"), "Typed in the cellar") && view.Title == "Heating is dead"
	})
	checkArrived(t, berlin, newTicketID, &before)
	c.checkLeftBehind(t, id, newTicketID)

	berlin.addComment(t, newTicketID, "note", berlinOnlyWord)
	awaitConverged(t, append(slices.Clone(c.nodes), c.a)...)
	await(t, "A has what Berlin said", syncTimeout, func() bool {
		view := c.a.ticket(t, newTicketID)
		return slices.Contains(commentsOn(&view, "note"), berlinOnlyWord)
	})
	c.b.addComment(t, id, "note", "Anything new?") // Once this arrives, B has received everything that it ever will.
	await(t, "Berlin hears of it", syncTimeout, func() bool {
		view := berlin.ticket(t, newTicketID)
		return slices.Contains(commentsOn(&view, "note"), "Anything new?")
	})
	if c.b.hasRecord(newTicketID) || len(get[site.SearchResult](t, c.b, "/search?q="+berlinOnlyWord).Hits) > 0 {
		t.Error("B sees what belongs to Berlin")
	}
	c.b.running.kill(t)
	if found := diskfiletest.FilesContaining(t, c.b.folder, berlinOnlyWord); len(found) > 0 {
		t.Errorf("B's disk holds what belongs to Berlin: %v", found)
	}
}

// awaitMoved waits until A sees the ticket at its new site, and returns its ID there.
func (c *cluster) awaitMoved(t *testing.T, id string) string {
	t.Helper()
	newTicketID := ""
	await(t, "the ticket is in Berlin", syncTimeout, func() bool {
		moved := c.a.ticket(t, id).MovedTo
		if moved == nil || moved.Number == "" || moved.Ticket == nil {
			return false
		}
		newTicketID = moved.Ticket.ID
		return true
	})
	return newTicketID
}

// checkArrived checks that Berlin has the complete ticket exactly once and finds it by its old number.
func checkArrived(t *testing.T, berlin *device, newTicketID string, before *ticketservice.TicketView) {
	t.Helper()
	view := berlin.ticket(t, newTicketID)
	for _, field := range []string{"description", "status", "priority", "channel", "caller"} {
		was, is := fieldOf(t, &before.RecordView, field), fieldOf(t, &view.RecordView, field)
		if was.Value != is.Value {
			t.Errorf("in Berlin %s is %v, it was %v", field, is.Value, was.Value)
		}
	}
	if replies := commentsOn(&view, "reply"); !slices.Equal(replies, []string{"Somebody comes today"}) ||
		view.Conversation[0].By.ID != before.Conversation[0].By.ID ||
		!view.Conversation[0].At.Equal(before.Conversation[0].At) {
		t.Errorf("in Berlin the replies are %+v", view.Conversation)
	}
	awaitIncidentCount(t, berlin, 1)
	if view.Number == nil || *view.Number != "INC-BER-00001" || berlin.countIncidents(t) != 1 || !view.CreatedAt.Equal(before.CreatedAt) ||
		view.MovedFrom == nil ||
		view.MovedFrom.Code != siteCode {
		t.Errorf("Berlin shows %d tickets, of which this is %+v", berlin.countIncidents(t), view.RecordView)
	}
	for _, number := range []string{*before.Number, before.Provisional} {
		awaitSearchHit(t, berlin, number, newTicketID)
	}
}

// checkLeftBehind checks that Lyon keeps a pointer to the ticket, and that B's edit of the title needs no review.
func (c *cluster) checkLeftBehind(t *testing.T, id, newTicketID string) {
	t.Helper()
	await(t, "B knows the new number, and has nothing to review", syncTimeout, func() bool {
		view := c.b.ticket(t, id)
		return len(view.Parked) == 0 && view.MovedTo != nil && view.MovedTo.Number != ""
	})
	view := c.b.ticket(t, id)
	if view.MovedTo == nil || view.MovedTo.Number != "INC-BER-00001" || view.MovedTo.Ticket != nil || len(view.Next) > 0 ||
		view.Status.Phase != "moved" {
		t.Errorf("B shows %+v, next %v, %s", view.MovedTo, view.Next, view.Status.Phase)
	}
	await(t, "no ticket is open in Lyon", syncTimeout, func() bool {
		return get[site.Page](t, c.b, "/tickets?view=open&limit=1").Total == 0
	})
	c.b.expectRefusal(t, "moved", http.MethodPost, "/records/"+id+"/changes", map[string]any{
		"changes": []site.MutationRequest{{Op: "set", Field: "location", Value: "x"}},
	})
	await(t, "A has B's title", syncTimeout, func() bool { return c.a.ticket(t, newTicketID).Title == "Heating is dead" })
}
