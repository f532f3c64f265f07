package desk_test

import (
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
)

// grantRole gives a person a role as Ana.
func grantRole(h *desktest.Harness, person record.ID, role string) {
	h.T.Helper()
	h.Force("a", desktest.Ana, person, "edit", record.Mutation{Op: record.OpAdd, Field: identity.FieldRoles, Value: record.Text(role)})
	h.Expect(record.Applied, "")
}

func TestAnInactivePersonHasNoRights(t *testing.T) {
	h := desktest.New(t)
	id := h.NewIncident().ID
	h.Deactivate(desktest.Ben)
	text := record.Named(map[string]record.Value{"text": record.Text("Bye")})
	reply := record.Mutation{Op: record.OpAppend, Field: "replies", Item: desktest.Cleo, Value: text}
	for _, device := range []string{"b", "a"} { // the node writes for tokens and the portal
		h.Force(device, desktest.Ben, id, "reply", reply)
		h.Expect(record.Parked, "person_inactive")
	}
	if replies := h.States[id].Fields["replies"].Items; len(replies) > 0 {
		t.Errorf("the reply is on the ticket and would be mailed: %v", replies)
	}
	h.Force("b", desktest.Ben, desktest.Ben, "edit", h.States[desktest.Ben].SetMutation(identity.FieldEmergencyPhone, record.Text("112")))
	h.Expect(record.Parked, "person_inactive")
	_, err := h.Edit(t.Context(), desktest.Technician, desk.Intent{Record: id, Mutations: []record.Mutation{reply}})
	if fault.CodeOf(err) != "person_inactive" {
		t.Errorf("his own device takes the edit: %v", err)
	}
	if may, err := h.May(desktest.Ben, []string{"ticket.edit"}); err != nil || may["ticket.edit"] || h.IsAgent(desktest.Ben) {
		t.Errorf("he is still an agent: %v, %v", may, err)
	}

	reply.Record = id
	parked := h.Seal(record.Draft{Space: h.States[id].Space, Author: desktest.Ben, Action: "reply", Mutations: []record.Mutation{reply}})
	_, err = offline.Retry(t.Context(), h.Desk, desktest.Admin, []*record.Edit{parked})
	desktest.Must(t, err)
	if replies := h.States[id].Fields["replies"].Items; len(replies) != 1 || replies[0].Author != desktest.Ana {
		t.Errorf("after the review the replies are %v, want his text in Ana's name", replies)
	}

	h.Force("a", desktest.Ana, desktest.Ben, "edit", h.ActiveMutation(desktest.Ben, true))
	h.Force("b", desktest.Ben, id, "edit", h.States[id].SetMutation("title", record.Text("Back again")))
	h.Expect(record.Applied, "")
}

func TestOfTwoAdministratorsWhoDeactivateEachOtherOneStays(t *testing.T) {
	h := desktest.New(t)
	grantRole(h, desktest.Ben, "administrator")
	offline := h.ActiveMutation(desktest.Ana, false)
	h.Deactivate(desktest.Ben)
	h.Force("b", desktest.Ben, desktest.Ana, "edit", offline)
	h.Expect(record.Parked, "person_inactive")
	h.Force("b", desktest.Ben, desktest.Ben, "edit", h.ActiveMutation(desktest.Ben, true))
	h.Expect(record.Parked, "person_inactive")
}

func TestTheLastActiveAdministratorStays(t *testing.T) {
	h := desktest.New(t)
	grantRole(h, desktest.Ben, "administrator")
	h.Deactivate(desktest.Ben)
	demote := record.Mutation{Op: record.OpRemove, Field: identity.FieldRoles, Value: record.Text("administrator")}
	for _, m := range []record.Mutation{h.ActiveMutation(desktest.Ana, false), {Op: record.OpArchive}, demote} {
		h.States[desktest.Ana].FillSeen(&m)
		for action, author := range map[string]record.ID{"edit": desktest.Ana, desk.ActionImport: desktest.Ana, desk.ActionDirectory: {}} {
			h.Force("a", author, desktest.Ana, action, m)
			h.Expect(record.Parked, "last_administrator")
		}
		_, err := h.Edit(t.Context(), desktest.Admin, desk.Intent{Record: desktest.Ana, Mutations: []record.Mutation{m}})
		if fault.CodeOf(err) != "last_administrator" {
			t.Errorf("%s of %q: %v", m.Op, m.Field, err)
		}
	}
	h.Force("a", desktest.Ana, desktest.Ben, "edit", h.ActiveMutation(desktest.Ben, true))
	h.Deactivate(desktest.Ana)
}

// Earlier releases let the only administrator be deactivated.
func TestASiteWithoutAnActiveAdministratorCanBeReopened(t *testing.T) {
	h := desktest.New(t)
	h.States[desktest.Ana].Fields[identity.FieldActive].Values[0].Value = record.Flag(false)
	h.Force("a", desktest.Ana, desktest.Ben, "edit", h.ActiveMutation(desktest.Ben, false))
	h.Expect(record.Parked, "person_inactive")
	h.Force("a", desktest.Ana, desktest.Ana, "edit", h.ActiveMutation(desktest.Ana, true))
	h.Expect(record.Applied, "")
}

func TestNothingIsAssignedToAnInactivePerson(t *testing.T) {
	h := desktest.New(t)
	state := h.NewIncident()
	h.Deactivate(desktest.Ben)
	assign := desk.Intent{Record: state.ID, Mutations: []record.Mutation{state.SetMutation("assignee", record.Ref(desktest.Ben))}}
	if _, err := h.Edit(t.Context(), desktest.Admin, assign); !fault.Is(err, fault.Invalid) {
		t.Errorf("assigning by hand: %v", err)
	}
	fields := map[string]record.Value{"title": record.Text("Check the backup"), "assignee": record.Ref(desktest.Ben)}
	draft, _, err := h.CreationDraft(desk.Actor{}, desk.Creation{Kind: "task", Site: "LYO", Fields: fields})
	desktest.Must(t, err)
	for _, m := range draft.Mutations {
		if m.Field == "assignee" {
			t.Error("the system assigns a new task to him")
		}
	}
}
