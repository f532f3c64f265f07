package desk_test

import (
	"slices"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/form"
)

// askedOf is a bench whose form asks one group.
func askedOf(t *testing.T, group approval.Asked) *bench {
	t.Helper()
	b := approvers(t, approval.Any)
	b.rules.Form("laptop").Approval.Groups = []approval.Asked{group}
	return b
}

// reroute proposes each reroute twice, as two successive leaders may.
func (b *bench) reroute() {
	b.t.Helper()
	drafts, err := b.Approvals().Reroutes()
	must(b.t, err)
	_, err = b.Append(b.t.Context(), slices.Concat(drafts, drafts)...)
	must(b.t, err)
	b.expect(record.Applied, "")
}

func (b *bench) waitsFor(id record.ID, want ...record.ID) {
	b.t.Helper()
	if got := b.committed[id].Refs("deciders"); !slices.Equal(got, want) {
		b.t.Errorf("the record waits for %v, want %v", got, want)
	}
}

func TestAnInactiveApproverIsReplacedAndOtherVotesStay(t *testing.T) {
	b := askedOf(t, approval.Asked{People: []string{"c", "d"}, Quorum: approval.All})
	id := b.wanted()
	must(t, b.vote("c", cleo, id, true, ""))
	b.deactivate(dora)
	if err := b.vote("d", dora, id, true, ""); fault.CodeOf(err) != desk.PersonInactive {
		t.Errorf("she still votes: %v", err)
	}
	if seat := b.Approvals().ApprovalOf(b.committed[id], dora).Seat; seat != (record.ID{}) {
		t.Error("she is still offered the vote")
	}
	b.reroute()
	b.waitsFor(id, ana)
	if rounds := len(b.committed[id].Fields["approvals"].Items); rounds != 2 {
		t.Errorf("%d rounds, want the first and one reroute", rounds)
	}
	must(t, b.vote("a", ana, id, true, ""))
	b.says(id, "approved", 0)
}

func TestTheApprovalOfAnArchivedPersonGoesToTheirDeputy(t *testing.T) {
	b := askedOf(t, approval.Asked{People: []string{"d"}})
	id := b.wanted()
	b.change(admin, dora, b.committed[dora].Setting(identity.FieldDeputy, record.Ref(cleo)))
	b.change(admin, dora, record.Mutation{Op: record.OpArchive})
	b.reroute()
	b.waitsFor(id, cleo)
}

func TestATeamWithoutActiveMembersIsNotAsked(t *testing.T) {
	b := askedOf(t, approval.Asked{Team: "Purchasing"})
	team := b.create(admin, "team", map[string]record.Value{"title": record.Text("Purchasing")})
	b.change(admin, team, record.Mutation{Op: record.OpAdd, Field: identity.FieldMembers, Value: record.Ref(dora)})
	b.deactivate(dora)
	b.waitsFor(b.wanted(), ana)
}

func TestAnAccessRequestOutlivesTheOwnerOfItsRight(t *testing.T) {
	b := approvers(t, approval.Any)
	b.rules.Approvals = map[string]*approval.Policy{"access": {Groups: []approval.Asked{{Label: "Owner", Owner: true}}}}
	right := b.create(admin, "access_right", map[string]record.Value{"title": record.Text("Payroll"), "owner": record.Ref(dora)})
	request := func() record.ID {
		defer b.on("b")()
		return b.create(tech, "access", map[string]record.Value{"access_holder": record.Ref(ben), "of_right": record.Ref(right)})
	}
	earlier := request()
	b.deactivate(dora)
	b.waitsFor(request(), ana)
	b.change(admin, right, b.committed[right].Setting("owner", record.Ref(cleo)))
	b.reroute()
	b.waitsFor(earlier, cleo)
}

func TestAnAdministratorReassignsAnApproval(t *testing.T) {
	b := askedOf(t, approval.Asked{People: []string{"c", "d"}, Quorum: approval.All})
	id := b.wanted()
	offline := b.committed[id]
	if _, err := b.Approvals().Reassign(t.Context(), tech, id, dora, ana); !fault.Is(err, fault.Forbidden) {
		t.Errorf("a technician reassigns: %v", err)
	}
	for _, to := range []record.ID{ben, cleo, id} { // the requester, somebody of the same group, and no person
		if _, err := b.Approvals().Reassign(t.Context(), admin, id, dora, to); !fault.Is(err, fault.Invalid) {
			t.Errorf("reassigning to %v: %v", to, err)
		}
	}
	smaller := approval.RoundOn(offline).Amended(uuid.New(), []approval.Group{{Seats: []record.ID{ana}}})
	b.force("a", ana, id, "reassign", record.Mutation{Op: record.OpAppend, Field: "approvals", Item: smaller.ID, Value: smaller.Entry()})
	b.expect(record.Parked, "round_closed")

	_, err := b.Approvals().Reassign(t.Context(), admin, id, dora, ana)
	must(t, err)
	b.waitsFor(id, ana, cleo)
	b.folded = map[record.ID]*record.State{id: offline}
	must(t, b.vote("d", dora, id, true, ""))
	b.expect(record.Parked, "round_closed")
	must(t, b.vote("c", cleo, id, true, ""))
	b.expect(record.Applied, "")
	b.folded = nil
	must(t, b.vote("a", ana, id, true, ""))
	b.says(id, "approved", 0)
}

func TestAFormWithoutApprovalGoesStraightToFulfilment(t *testing.T) {
	b := approvers(t, approval.Any)
	asked := b.wanted()
	free := &form.Form{Tasks: []form.Task{{Key: "hand-out", Label: "Hand it out"}}}
	b.rules.Form = func(string) *form.Form { return free }
	id := b.wanted()
	b.says(id, "approved", 0)
	tasks, err := ticketservice.Fulfil(b.Desk, b, b.committed[id])
	if err != nil || tasks == nil {
		t.Fatalf("no tasks are made: %v", err)
	}
	_, err = b.Append(t.Context(), *tasks)
	must(t, err)
	b.reprice(id, "The blue one, please")
	if again, err := ticketservice.Fulfil(b.Desk, b, b.committed[id]); err != nil || again != nil {
		t.Errorf("an edit of the description repeats the tasks: %v, %v", again, err)
	}

	b.change(admin, asked, b.committed[asked].Setting("form", record.Text("mouse")))
	if got := b.status(asked); got != "awaiting_approval" {
		t.Errorf("a request that was switched to a form without approval is %s", got)
	}
}

func TestAnAdministratorAssignsAMissingApprover(t *testing.T) {
	b := askedOf(t, approval.Asked{People: []string{"d"}})
	service := b.create(admin, "service", map[string]record.Value{"title": record.Text("Laptops")})
	id := b.create(admin, "request", map[string]record.Value{
		"title": record.Text("A laptop"), "description": record.Text("900"), "form": record.Text("laptop"),
		"caller": record.Ref(ben), "channel": record.Text("self_service"), "service": record.Ref(service),
	})
	var nobody record.ID
	if _, err := b.Approvals().Reassign(t.Context(), admin, id, nobody, cleo); fault.CodeOf(err) != desk.RoundClosed {
		t.Errorf("an approver is added although there is one: %v", err)
	}
	b.deactivate(dora)
	b.reroute()
	b.says(id, "awaiting_approval", 0)
	if drafts, err := b.Approvals().Reroutes(); err != nil || len(drafts) > 0 {
		t.Errorf("it is rerouted although nobody is eligible: %v, %v", drafts, err)
	}
	if _, err := b.Approvals().Reassign(t.Context(), tech, id, nobody, cleo); !fault.Is(err, fault.Forbidden) {
		t.Errorf("a technician assigns an approver: %v", err)
	}
	for _, to := range []record.ID{ana, ben, dora} { // the filer, the requester and an inactive person
		if _, err := b.Approvals().Reassign(t.Context(), admin, id, nobody, to); !fault.Is(err, fault.Invalid) {
			t.Errorf("assigning %v: %v", to, err)
		}
	}
	_, err := b.Approvals().Reassign(t.Context(), admin, id, nobody, cleo)
	must(t, err)
	b.waitsFor(id, cleo)
	must(t, b.vote("c", cleo, id, true, ""))
	b.says(id, "approved", 0)
}

func TestARequestFiledWithoutAnEligibleApproverIsRoutedLater(t *testing.T) {
	b := askedOf(t, approval.Asked{Owner: true})
	service := b.create(admin, "service", map[string]record.Value{"title": record.Text("Laptops")})
	id := b.create(admin, "request", map[string]record.Value{
		"title": record.Text("A laptop"), "description": record.Text("900"), "form": record.Text("laptop"),
		"caller": record.Ref(ben), "channel": record.Text("self_service"), "service": record.Ref(service),
	})
	b.says(id, "awaiting_approval", 0)
	if got := b.Approvals().ApprovalOf(b.committed[id], ana); got == nil || !got.NoApprover {
		t.Fatalf("there is no warning: %+v", got)
	}
	b.change(admin, service, b.committed[service].Setting("owner", record.Ref(cleo)))
	b.reroute()
	b.waitsFor(id, cleo)
	if b.Approvals().ApprovalOf(b.committed[id], ana).NoApprover {
		t.Error("the warning stays")
	}
}
