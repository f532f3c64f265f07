package module_test

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// setImplementer returns the body of a request that changes the implementer.
func setImplementer(person any) apptest.Fields {
	return apptest.EditBody(apptest.Fields{"op": "set", "field": "implementer", "value": person})
}

// approve casts a person's approving vote and waits for the commit.
func approve(t *testing.T, p *apptest.App, id string) {
	t.Helper()
	apptest.Post[site.RecordView](t, p, "/records/"+id+"/vote", apptest.Fields{"approve": true})
	p.WaitCommitted(t)
}

func TestASoleAdministratorMustTurnOffSeparationOfDuties(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	id := createChange(t, p, "normal", p.Create(t, "service", apptest.Fields{"title": "Telephony"}), nil)
	p.Transition(t, id, "assess", "authorize")
	p.Settle(t)
	p.AssertRefused(t, "/records/"+id+"/changes", apptest.TransitionBody("scheduled", apptest.Fields{}), "turn off separation of duties")
	p.CommitMutations(t, uuid.MustParse(id), apptest.StatusMutation("authorize", "scheduled")) // only the leader checks this path
	p.RequireStatus(t, id, "authorize")
	p.AllowSelfApproval(t)
	p.Transition(t, id, "scheduled")
	p.RequireStatus(t, id, "scheduled")
}

func TestAnImplementerIsNotTheOnlyApprover(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	person := func(name, role string) string {
		return p.Create(t, "person", apptest.Fields{"title": name, "roles": []string{role}})
	}
	ben, cem, dora := person("Ben", "technician"), person("Cem", "technician"), person("Dora", "service-owner")
	p.PublishFile(t, "approvals/change.yaml", "groups: [{label: Board, people: [Ben, Cem]}]\n")
	service := p.Create(t, "service", apptest.Fields{"title": "Telephony"})
	submit := func(implementer string) string {
		id := createChange(t, p, "normal", service, apptest.Fields{"implementer": implementer})
		p.Transition(t, id, "assess", "authorize")
		p.Settle(t)
		return id
	}

	own := submit(ben)
	approve(t, p.As(ben), own)
	p.RequireStatus(t, own, "authorize")
	apptest.AssertContains(t, p.Body(t, "/records/"+own), `"needsOther":true`)
	p.Set(t, cem, "deputy", ben)
	forCem := approvals.Ballot{Yes: true, Seat: uuid.MustParse(cem)}
	if _, err := approvals.Vote(t.Context(), p.Desk(), desk.Actor{Person: uuid.MustParse(ben)}, uuid.MustParse(own), forCem); err == nil {
		t.Error("the implementer may vote as a deputy")
	}
	p.Set(t, ben, "deputy", dora)
	approve(t, p.As(dora), own)
	p.RequireStatus(t, own, "authorize") // the implementer's deputy speaks for the implementer
	approve(t, p.As(cem), own)
	p.RequireStatus(t, own, "scheduled")

	swapped := submit(ben)
	approve(t, p.As(cem), swapped)
	p.AssertRefused(t, "/records/"+swapped+"/changes", setImplementer(cem), "was the only approver")
	p.AssertRefused(t, "/records/"+swapped+"/changes", setImplementer(nil), "must keep an implementer")
	p.Set(t, swapped, "implementer", dora)
	p.RequireStatus(t, swapped, "scheduled")

	p.PublishFile(t, "approvals/change.yaml", "groups: [{label: Board, people: [Cem]}]\n")
	for _, id := range []string{submit(cem), submit(ben)} {
		p.Set(t, id, "implementer", cem)
		asked := p.CommittedRecord(t, id).Refs("deciders")
		if len(asked) != 1 || asked[0].String() != dora {
			t.Errorf("%v are asked instead of the service owner", asked)
		}
	}
}

func TestSeparationOfDutiesHoldsOffline(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	ana.PublishFile(t, "approvals/change.yaml", "groups: [{label: Board, people: [Ben, Cem]}]\n")
	service := ana.Create(t, "service", apptest.Fields{"title": "Telephony"})
	own := createChange(t, ana, "emergency", service, apptest.Fields{"implementer": ben.Actor().Person})
	other := createChange(t, ana, "emergency", service, apptest.Fields{"implementer": ana.Actor().Person})
	ana.Transition(t, own, "authorize")
	ana.Transition(t, other, "authorize")
	ana.WaitCommitted(t)
	ben.CatchUpWith(t, ana)
	cem.CatchUpWith(t, ana)
	ben.GoOffline(t)
	cem.GoOffline(t)
	apptest.Post[site.RecordView](t, ben, "/records/"+own+"/vote", apptest.Fields{"approve": true})
	if status := ben.Record(t, own).Text("status"); status != "authorize" {
		t.Errorf("the implementer's vote alone leads to %s", status)
	}

	// Cem approves while Ben makes him the implementer. The approval is committed first, so the leader parks the reassignment.
	apptest.Post[site.RecordView](t, ben, "/records/"+other+"/changes", setImplementer(cem.Actor().Person))
	apptest.Post[site.RecordView](t, cem, "/records/"+other+"/vote", apptest.Fields{"approve": true})
	cem.GoOnline(t)
	cem.RequireStatus(t, other, "scheduled")
	ben.GoOnline(t)
	ben.RequireStatus(t, own, "authorize")
	if implementer := ben.CommittedRecord(t, other).Ref("implementer"); implementer == cem.Actor().Person || implementer == (record.ID{}) {
		t.Errorf("the implementer is %s", implementer)
	}
	ben.WaitForText(t, "/conflicts", "was the only approver")
}
