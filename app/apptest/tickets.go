package apptest

import (
	"maps"
	"testing"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

// ReportedTitle is the title of the incidents that [App.ReportIncident] creates.
const ReportedTitle = "Zweitschlüssel liegt unter der Fussmatte"

// ReportIncident creates an incident whose requester is the device's user, and waits for the commit.
func (a *App) ReportIncident(t testing.TB) record.ID {
	t.Helper()
	state, err := a.Desk().Create(t.Context(), a.Actor(), desk.Creation{Kind: ticket.Incident, Fields: map[string]record.Value{
		"title": record.Text(ReportedTitle), "caller": record.Ref(a.Actor().Person), "channel": record.Text("phone"),
	}})
	if err != nil {
		t.Fatal(err)
	}
	a.WaitCommitted(t)
	return state.ID
}

// CreateIncident creates an incident that Eva reported by phone, and waits for the commit. fields add to or replace these defaults.
func (a *App) CreateIncident(t testing.TB, fields Fields) string {
	t.Helper()
	all := Fields{"title": "No connection", "caller_name": "Eva", "channel": "phone"}
	maps.Copy(all, fields)
	id := a.Create(t, ticket.Incident, all)
	a.WaitCommitted(t)
	return id
}

// Resolve moves a ticket to "resolved", with serviceID as its service and a fixed resolution code and text. It does not wait for the
// commit.
func (a *App) Resolve(t testing.TB, id, serviceID string) {
	t.Helper()
	with := Fields{"service": serviceID, "resolution_code": "solved", "resolution_text": "Restarted"}
	a.Edit(t, id, Fields{"op": "transition", "to": "resolved", "with": with})
}

// Merge merges a ticket into the one with the id into. A nil into separates it again.
func (a *App) Merge(t testing.TB, id record.ID, into any) site.BulkEditResult {
	t.Helper()
	return Post[site.BulkEditResult](t, a, "/records/changes", Fields{
		"records": []string{id.String()}, "action": "merge",
		"changes": []Fields{{"op": "set", "field": ticket.FieldMergedInto, "value": into}},
	})
}

// NextDue returns when the next SLA target of a ticket is due, computed from its committed state. It is zero if no SLA is running.
func (a *App) NextDue(t testing.TB, id record.ID) clock.Stamp {
	t.Helper()
	state, err := a.Store().Committed(id)
	if err != nil || state == nil {
		t.Fatalf("the ticket %s is not committed: %v", id, err)
	}
	return ticketservice.NextDue(a.Desk(), state)
}

// CreateLiveService creates a critical service with the standard SLA and a team of the same name, takes it live and returns its id.
func (a *App) CreateLiveService(t testing.TB, title string) string {
	t.Helper()
	team := a.Create(t, "team", Fields{"title": title})
	return a.Create(t, "service", Fields{
		"title": title, "description": "For all", "owner": a.Actor().Person, "team": team, "sla": "standard",
		"continuity_class": "critical",
	}, "live")
}

// ApprovePending waits until the device's user has exactly one pending approval, approves it and returns it as it was before the vote.
func (a *App) ApprovePending(t testing.TB) site.ApprovalView {
	t.Helper()
	pending := waittest.Len(t, "pending approvals", 1, func() []site.PendingApproval {
		return Get[site.PendingApprovals](t, a, "/approvals").Records
	})[0]
	Post[site.RecordView](t, a, "/records/"+pending.Record.ID+"/vote", Fields{"approve": true, "round": pending.Approval.Round})
	return pending.Approval
}
