package module_test

import (
	"slices"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/desktest"
)

// requestDesk is a site at which Eva reports to Max, who has no role. The service asks for the manager's approval.
type requestDesk struct {
	*apptest.App
	agent              *apptest.App
	eva, team, service string
}

func newRequestDesk(t *testing.T) requestDesk {
	p := requestDesk{App: apptest.New(t)}
	p.agent = p.As(p.Create(t, "person", apptest.Fields{"title": "Ben", "roles": []string{"technician"}}))
	p.ImportTable(t, "person", "Name,Email,Manager\nMax,max@k.example,\nEva,eva@k.example,Max\n", imports.ImportCorrections{})
	p.team, p.service = p.CreateTeam(t, "Desk"), p.CreateLiveService(t, "Licences")
	p.Set(t, p.service, "request_approval", "manager")
	p.Settle(t)
	p.eva = p.Desk().Records().EverNamed("person", "Eva")[0].String()
	return p
}

func (p requestDesk) request(t *testing.T, service any, statuses ...string) string {
	defer p.Settle(t)
	fields := apptest.Fields{"title": "A licence", "caller": p.eva, "channel": "phone", "team": p.team, "service": service}
	return p.agent.Create(t, "request", fields, statuses...)
}

func (p requestDesk) requireAsked(t *testing.T, id string, want ...string) {
	t.Helper()
	p.Settle(t)
	p.RequireStatus(t, id, "awaiting_approval")
	var asked []string
	for _, person := range p.Record(t, id).Refs("deciders") {
		asked = append(asked, p.Desk().NameOf(person))
	}
	if !slices.Equal(asked, want) {
		t.Errorf("%v are asked, want %v", asked, want)
	}
}

func (p requestDesk) reject(t *testing.T, id string) {
	p.Edit(t, id, apptest.Fields{"op": "transition", "to": "rejected", "with": apptest.Fields{"reject_reason": "No budget"}})
	p.Settle(t)
}

func TestAServiceAsksTheManagerWheneverItIsChosen(t *testing.T) {
	p := newRequestDesk(t)
	p.requireAsked(t, p.request(t, p.service), "Max")
	apptest.AssertContains(t, p.Body(t, "/forms?service="+p.service), "Manager (required by the service)")

	id := p.request(t, nil)
	fulfil := apptest.TransitionBody("fulfilled", apptest.Fields{"service": p.service, "resolution_text": "Done"})
	p.agent.AssertRefused(t, "/records/"+id+"/changes", fulfil, "needs an approval")
	p.agent.Transition(t, id, "in_fulfilment")
	p.Settle(t)
	p.RequireStatus(t, id, "in_fulfilment")
	for _, service := range []any{p.service, nil} {
		p.agent.Set(t, id, "service", service)
		p.requireAsked(t, id, "Max")
	}

	p.Set(t, p.eva, "superior", nil)
	p.Settle(t)
	p.requireAsked(t, p.request(t, p.service), p.Desk().NameOf(p.Actor().Person))
}

func TestAFormOrAnAgentAsksForApproval(t *testing.T) {
	p := newRequestDesk(t)
	p.PublishFile(t, "forms/leave.yaml", "label: Leave\nservices: ['*']\ntitle: Leave\nquestions: [{key: why, label: Why, type: text}]\n"+
		"approval:\n  groups: [{label: Manager, people: ['{manager}']}]\n")
	fields := apptest.Fields{"title": "Leave", "caller": p.eva, "channel": "phone", "team": p.team, "form": "leave"}
	for _, fields["service"] = range []any{p.service, nil} {
		p.requireAsked(t, p.agent.Create(t, "request", fields), "Max")
	}
	fields["form"] = "something-else"
	id := p.agent.Create(t, "request", fields)
	p.WaitForStatus(t, id, "approved")
	if _, isGranted := approvals.GrantOf(p.Desk(), p.Record(t, id)); isGranted {
		t.Error("the requester is told of an approval that nobody gave")
	}
	p.agent.Transition(t, id, "in_fulfilment", "awaiting_approval")
	p.requireAsked(t, id, p.Desk().NameOf(p.Actor().Person))
}

func TestThePublishedWorkflowClosesRejectedRequestsUntilTheyAreResubmitted(t *testing.T) {
	p := newRequestDesk(t)
	first, err := config.FirstCommit()
	desktest.Must(t, err)
	p.PublishFile(t, config.FileRequestWorkflow, first[config.FileRequestWorkflow])
	service := p.CreateLiveService(t, "Mail")
	earlier := p.request(t, service, "awaiting_approval")
	p.reject(t, earlier)
	apptest.Post[any](t, p.App, "/config/starter", nil)
	const closed = "/records?kind=request&filter=phase:closed"
	apptest.AssertOmits(t, p.Body(t, closed), earlier)
	p.Publish(t)
	later := p.request(t, service, "awaiting_approval")
	p.reject(t, later)
	for _, id := range []string{earlier, later} {
		p.WaitForText(t, closed, id)
		apptest.AssertOmits(t, p.Body(t, "/tickets/"+id), `"state":"paused"`, `"state":"running"`)
		p.agent.Transition(t, id, "new")
		p.Settle(t)
		if state := p.Record(t, id); !state.Time("closed_at").IsZero() || p.NextDue(t, state.ID) == 0 {
			t.Error("the resubmitted request is still closed, or has no due time")
		}
		p.agent.AssertRefused(t, "/records/"+id+"/changes", apptest.TransitionBody("in_fulfilment", nil), "cannot change")
	}
}

func TestNoActionLeavesARequestedApproval(t *testing.T) {
	h := desktest.New(t)
	id := h.NewRequest("900")
	team := record.Pair{Field: "team", Value: record.Ref(h.MustCreate(desktest.Admin, "team", map[string]record.Value{
		"title": record.Text("Desk"),
	}))}
	for _, attempt := range [][2]string{
		{"edit", "in_fulfilment"}, {"undo", "in_fulfilment"}, {"import", "in_fulfilment"}, {"import", "new"},
	} {
		for _, from := range []string{"new", "awaiting_approval"} {
			h.Force("b", desktest.Ben, id, attempt[0], apptest.StatusMutation(from, attempt[1], team))
			if h.Status(id) != "awaiting_approval" {
				t.Fatalf("%v from %s avoids the approval", attempt, from)
			}
		}
	}
}

func TestTheNewWorkflowIsOfferedAndTakenWithoutTheRoles(t *testing.T) {
	p := apptest.New(t)
	first, err := config.FirstCommit()
	desktest.Must(t, err)
	const roles, workflow = "rights/roles.yaml", config.FileRequestWorkflow
	p.PublishFile(t, workflow, first[workflow])
	apptest.AssertContains(t, p.Body(t, "/config/starter"), `["`+workflow+`"]`)
	p.PublishFile(t, roles, first[roles])
	apptest.AssertContains(t, p.Body(t, "/config/starter"), roles, workflow)
	apptest.Post[any](t, p, "/config/starter?file="+workflow, nil)
	if got := p.Publish(t); got.State != "published" {
		t.Fatalf("the publication is %s", got.State)
	}
	apptest.AssertContains(t, p.Body(t, "/config/starter"), roles)
	apptest.AssertOmits(t, p.Body(t, "/config/starter"), workflow)
}

func TestACorrectedManagerIsAskedInsteadOfTheFormerOne(t *testing.T) {
	p := newRequestDesk(t)
	id := p.request(t, p.service)
	p.requireAsked(t, id, "Max")
	p.Set(t, p.eva, "superior", p.Create(t, "person", apptest.Fields{"title": "Mia"}))
	p.Settle(t)
	waittest.Equal(t, "the approver", "Mia", func() string { return p.Desk().NameOf(p.Record(t, id).Refs("deciders")[0]) })
	p.requireAsked(t, id, "Mia")
}
