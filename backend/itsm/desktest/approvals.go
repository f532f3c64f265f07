package desktest

import (
	"testing"

	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/form"
)

// WithApprovers returns a harness with the form "laptop", whose approvers are Ana, Ben, Cleo on the device "c" and Dora on "d". Cleo has
// no role.
func WithApprovers(t *testing.T, quorum approval.Quorum) *Harness {
	t.Helper()
	h := New(t)
	for device, person := range map[string]record.ID{"c": Cleo, "d": Dora} {
		facts := membership.DeviceInfo{Key: h.DeviceKey(device), Name: device, Role: identity.RoleDesktop, Site: "LYO", Person: person}
		if _, err := membership.Admit(t.Context(), h.Desk, facts, device, false); err != nil {
			t.Fatal(err)
		}
	}
	role := h.States[Cleo].Fields[identity.FieldRoles]
	h.MustEdit(Admin, Cleo, record.Mutation{Op: record.OpRemove, Field: identity.FieldRoles, Value: role.Elements[0].Value})
	h.Expect(record.Applied, "")
	laptop := &form.Form{Key: "laptop", Approval: &approval.Policy{EscalationDays: 3, Groups: []approval.GroupRule{
		{Label: "Board", People: []string{"Ana", "Ben", "c", "d"}, Quorum: quorum},
	}}}
	h.Rules.Form = func(key string) *form.Form {
		if key != "laptop" {
			return nil
		}
		return laptop
	}
	return h
}

// NewFormRequest creates a service and Ben's request for it with the form of WithApprovers, and returns the request's id. The request
// awaits approval at once.
func (h *Harness) NewFormRequest() record.ID {
	h.T.Helper()
	service, err := h.Create(h.T.Context(), Admin, desk.Creation{
		Kind: "service", Fields: map[string]record.Value{"title": record.Text("Laptops")},
	})
	if err != nil {
		h.T.Fatal(err)
	}
	defer h.SwitchDevice("b")()
	state, err := h.Create(h.T.Context(), Technician, desk.Creation{Kind: "request", Fields: map[string]record.Value{
		"title": record.Text("A laptop"), "description": record.Text("900"), "form": record.Text("laptop"),
		"caller": record.Ref(Ben), "channel": record.Text("self_service"), "service": record.Ref(service.ID),
	}})
	if err != nil {
		h.T.Fatal(err)
	}
	h.Expect(record.Applied, "") // it is submitted for approval automatically
	return state.ID
}

// CastVote approves or rejects a record as a person on a device.
func (h *Harness) CastVote(device string, person, id record.ID, yes bool, reason string) error {
	defer h.SwitchDevice(device)()
	_, err := approvals.Vote(h.T.Context(), h.Desk, desk.Actor{Person: person, Site: "LYO"}, id, approvals.Ballot{Yes: yes, Reason: reason})
	return err
}

// ExpectApproval checks the status of a record and the number of its pending approvers.
func (h *Harness) ExpectApproval(id record.ID, status string, deciders int) {
	h.T.Helper()
	if got := len(h.States[id].Fields["deciders"].Elements); h.Status(id) != status || got != deciders {
		h.T.Errorf("the request is %s, and %d people have to decide; want %s, %d", h.Status(id), got, status, deciders)
	}
}

// NewRequest creates a service and Ben's request for it without a form, submits the request for approval and returns its id. price is its
// description. It leaves Ana's device as the current one.
func (h *Harness) NewRequest(price string) record.ID {
	h.T.Helper()
	service, err := h.Create(
		h.T.Context(),
		Admin,
		desk.Creation{Kind: "service", Fields: map[string]record.Value{"title": record.Text("Laptops"), "description": record.Text("x")}},
	)
	if err != nil {
		h.T.Fatal(err)
	}
	h.Device = "b"
	defer func() { h.Device = "a" }()
	state, err := h.Create(h.T.Context(), Technician, desk.Creation{Kind: "request", Fields: map[string]record.Value{
		"title": record.Text("A laptop"), "description": record.Text(price),
		"caller": record.Ref(Ben), "channel": record.Text("phone"), "service": record.Ref(service.ID),
	}})
	if err != nil {
		h.T.Fatal(err)
	}
	h.MustEdit(Technician, state.ID, record.Mutation{
		Op: record.OpTransition, Field: "status", From: "new", Value: record.Text("awaiting_approval"),
	})
	h.Expect(record.Applied, "")
	return state.ID
}

// Reprice simulates a price change by replacing a request's description, in which these tests keep the price. It submits the edit as the
// test technician Ben, without the checks of his device.
func (h *Harness) Reprice(id record.ID, price string) {
	h.T.Helper()
	state := h.States[id]
	h.Force(
		"b",
		Ben,
		id,
		"edit",
		record.Mutation{
			Op:    record.OpText,
			Field: "description",
			Value: record.Text(price),
			Base:  state.Shown("description"),
			Seen:  state.SeenIn("description"),
		},
	)
}

// ApproveMutation returns the transition that approves a request.
func ApproveMutation() record.Mutation {
	return record.Mutation{Op: record.OpTransition, Field: "status", From: "awaiting_approval", Value: record.Text("approved")}
}
