package module_test

import (
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

const (
	monitorForm = `label: Monitor
services: ['*']
title: Monitor
currency: EUR
questions: [{key: count, label: Count, type: number, max: 50, price: "100"}]
approval: {groups: [{label: Buyer, people: [Max], over: "500"}]}
`
	cableForm = "label: Cable\nservices: ['*']\ntitle: Cable\nquestions: [{key: why, label: Why, type: text}]\n"
)

// newMonitorShop returns a site at which Max approves more than five monitors, and a function that orders some.
func newMonitorShop(t *testing.T) (p requestDesk, order func(count string) string) {
	p = newRequestDesk(t)
	p.PublishFile(t, "forms/monitor.yaml", monitorForm)
	p.PublishFile(t, "forms/cable.yaml", cableForm)
	service := p.CreateLiveService(t, "Workplace")
	return p, func(count string) string {
		defer p.Settle(t)
		return apptest.Post[site.RecordView](t, p.agent, "/forms/monitor/request", apptest.Fields{
			"service": service, "answers": apptest.Fields{"count": count}, "fields": apptest.Fields{"team": p.team},
		}).ID
	}
}

// reorder gives a request the answers and the description of another, in one edit.
func (p requestDesk) reorder(t *testing.T, id, like string) {
	t.Helper()
	state, other := p.Record(t, id), p.Record(t, like)
	description := state.SetMutation("description", other.Shown("description"))
	description.Op, description.Base = record.OpText, state.Shown("description")
	p.Mutate(t, state.ID, state.SetMutation("answers", other.Shown("answers")), description)
	p.Settle(t)
}

func (p requestDesk) vote(t *testing.T, id string, approves bool) {
	t.Helper()
	voter := p.As(p.Record(t, id).Refs("deciders")[0].String())
	apptest.Post[any](t, voter, "/records/"+id+"/vote", apptest.Fields{"approve": approves, "reason": "Budget"})
	p.Settle(t)
}

func TestAnOrderThatGrowsDuringItsFulfilmentNeedsApproval(t *testing.T) {
	p, order := newMonitorShop(t)
	id := order("1")
	p.agent.Transition(t, id, "in_fulfilment")
	p.reorder(t, id, order("2"))
	p.RequireStatus(t, id, "in_fulfilment")
	for _, count := range []string{"6", "50"} {
		p.reorder(t, id, order(count))
		p.requireAsked(t, id, "Max")
		p.vote(t, id, true)
		p.agent.Transition(t, id, "in_fulfilment")
	}
}

func TestAWaitingOrderKeepsTheApproversThatItsFormLoses(t *testing.T) {
	p, order := newMonitorShop(t)
	id := order("50")
	withoutApproval, _, _ := strings.Cut(monitorForm, "approval:")
	p.PublishFile(t, "forms/monitor.yaml", withoutApproval)
	p.agent.Set(t, id, "title", "Monitors")
	p.Settle(t)
	p.requireAsked(t, id, "Max")
	p.RequireStatus(t, order("50"), "approved")
}

func TestAnOrderThatShrinksKeepsItsApproversOnlyAfterARejection(t *testing.T) {
	p, order := newMonitorShop(t)
	corrected, rejected := order("50"), order("50")
	p.reorder(t, corrected, order("5"))
	p.RequireStatus(t, corrected, "approved")

	p.vote(t, rejected, false)
	p.agent.Transition(t, rejected, "new")
	p.reorder(t, rejected, order("5"))
	p.agent.Transition(t, rejected, "awaiting_approval")
	p.requireAsked(t, rejected, "Max")
}

func TestAnotherFormAvoidsNoApprover(t *testing.T) {
	p, order := newMonitorShop(t)
	waiting := order("50")
	p.agent.Set(t, waiting, "form", "cable")
	p.requireAsked(t, waiting, "Max")

	asked, rejected := p.request(t, nil, "awaiting_approval"), p.request(t, nil, "awaiting_approval")
	p.reject(t, rejected)
	p.agent.Transition(t, rejected, "new")
	for _, id := range []string{asked, rejected} {
		p.agent.Set(t, id, "form", "cable")
		p.requireAsked(t, id, p.Desk().NameOf(p.Actor().Person))
	}
}

func TestAnotherServiceAvoidsNoOwnerWhoHasRejected(t *testing.T) {
	p := newRequestDesk(t)
	var services []string
	for _, name := range []string{"Olga", "Otto"} {
		owner := p.Create(t, "person", apptest.Fields{"title": name, "roles": []string{"service-owner"}})
		services = append(services, p.Create(t, "service", apptest.Fields{"title": name, "owner": owner, "request_approval": "owner"}))
	}
	p.Settle(t)
	id := p.request(t, services[0])
	p.vote(t, id, false)
	p.agent.Transition(t, id, "new")
	p.agent.Set(t, id, "service", services[1])
	p.agent.Transition(t, id, "awaiting_approval")
	p.Settle(t)
	for range 2 {
		p.RequireStatus(t, id, "awaiting_approval")
		p.vote(t, id, true)
	}
	p.RequireStatus(t, id, "approved")
}

func TestAnOrderThatGrewWhileItWasFulfilledNeedsApprovalToBeReopened(t *testing.T) {
	p, order := newMonitorShop(t)
	id := order("1")
	p.agent.Edit(t, id, apptest.Fields{"op": "transition", "to": "fulfilled", "with": apptest.Fields{"resolution_text": "Delivered"}})
	p.reorder(t, id, order("50"))
	p.RequireStatus(t, id, "fulfilled")
	p.agent.Transition(t, id, "in_fulfilment")
	p.requireAsked(t, id, "Max")
}
