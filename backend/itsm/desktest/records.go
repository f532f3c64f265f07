package desktest

import (
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/sla"
)

// WithSLA returns a harness whose SLA targets are a first response in one hour and a resolution in four, or in two for priority 1.
func WithSLA(t *testing.T) *Harness {
	t.Helper()
	h := New(t)
	h.Rules.SLATargets = func(_, _, priority string) (*sla.TargetSet, string, sla.ChangeRule) {
		solution := 4
		if priority == "1" {
			solution = 2
		}
		return &sla.TargetSet{
			Priority:      priority,
			FirstResponse: sla.Target{Amount: 1, Unit: sla.Hours},
			Resolution:    sla.Target{Amount: solution, Unit: sla.Hours},
		}, "standard", sla.Retroactive
	}
	return h
}

// NewIncident creates an incident of the highest priority as Ana.
func (h *Harness) NewIncident() *record.State {
	h.T.Helper()
	state, err := h.Create(h.T.Context(), Admin, desk.Creation{Kind: "incident", Fields: map[string]record.Value{
		"title": record.Text("VPN drops"), "impact": record.Text("1"), "urgency": record.Text("1"), "caller": record.Ref(Ana),
		"channel": record.Text("phone"),
	}})
	if err != nil {
		h.T.Fatal(err)
	}
	h.Expect(record.Applied, "")
	return state
}

// ForceTicket submits the creation of an incident in site LYO without the checks of the author's device, and returns its id even if the
// edit is refused. Of fields it uses only title, status, impact, urgency, priority, priority_reason, channel, caller and source_number.
func (h *Harness) ForceTicket(device string, author record.ID, action string, fields map[string]record.Value) record.ID {
	h.T.Helper()
	before := h.Device
	h.Device = device
	defer func() { h.Device = before }()
	id, err := uuid.NewV7()
	if err != nil {
		h.T.Fatal(err)
	}
	mutations := []record.Mutation{{Op: record.OpCreate, Record: id, Kind: "incident"}}
	for _, name := range []string{
		"title", "status", "impact", "urgency", "priority", "priority_reason", "channel", "caller", "source_number",
	} {
		op := map[bool]record.Op{true: record.OpTransition, false: record.OpSet}[name == "status"]
		if value, ok := fields[name]; ok {
			mutations = append(mutations, record.Mutation{Op: op, Record: id, Field: name, Value: value})
		}
	}
	if _, err := h.Append(h.T.Context(), record.Draft{
		Space: record.SiteSpace("LYO"), Author: author, Action: action, Mutations: mutations,
	}); err != nil {
		h.T.Fatal(err)
	}
	return id
}

// TicketFields returns the fields of a complete incident, overridden by more. An empty value removes a field.
func TicketFields(more map[string]record.Value) map[string]record.Value {
	fields := map[string]record.Value{
		"title": record.Text("VPN drops"), "status": record.Text("new"), "channel": record.Text("phone"), "caller": record.Ref(Ana),
	}
	for name, value := range more {
		fields[name] = value
		if len(value) == 0 {
			delete(fields, name)
		}
	}
	return fields
}

// ImportTicket creates an incident as an import does, with the time at which it was reported in the source tool.
func (h *Harness) ImportTicket(status string, reported time.Time) record.ID {
	h.T.Helper()
	id := NewID(h.T)
	var mutations []record.Mutation
	for _, m := range []record.Mutation{
		{Op: record.OpCreate, Kind: "incident"}, {Op: record.OpSet, Field: "title", Value: record.Text("VPN drops")},
		{Op: record.OpTransition, Field: "status", Value: record.Text(status)},
		{Op: record.OpSet, Field: "impact", Value: record.Text("1")}, {Op: record.OpSet, Field: "urgency", Value: record.Text("1")},
	} {
		m.Record, m.On = id, clock.At(reported)
		mutations = append(mutations, m)
	}
	h.OnDevice("a", func() {
		if _, err := h.Append(h.T.Context(), record.Draft{
			Space: record.SiteSpace("LYO"), Author: Ana, Action: desk.ActionImport, Mutations: mutations,
		}); err != nil {
			h.T.Fatal(err)
		}
	})
	h.Expect(record.Applied, "")
	return id
}

// ActiveMutation returns the mutation that activates or deactivates a person.
func (h *Harness) ActiveMutation(person record.ID, active bool) record.Mutation {
	return h.States[person].SetMutation(identity.FieldActive, record.Flag(active))
}

// Deactivate deactivates a person as Ana.
func (h *Harness) Deactivate(person record.ID) {
	h.T.Helper()
	h.Force("a", Ana, person, "edit", h.ActiveMutation(person, false))
	h.Expect(record.Applied, "")
}

// MustCreate creates a record, expects the edit to be applied, and returns the record's id.
func (h *Harness) MustCreate(actor desk.Actor, kind string, fields map[string]record.Value) record.ID {
	h.T.Helper()
	state, err := h.Create(h.T.Context(), actor, desk.Creation{Kind: kind, Fields: fields})
	Must(h.T, err)
	h.Expect(record.Applied, "")
	return state.ID
}

// MustEdit edits a record, and fails the test if the author's device refuses the edit.
func (h *Harness) MustEdit(actor desk.Actor, id record.ID, mutations ...record.Mutation) {
	h.T.Helper()
	if _, err := h.Edit(h.T.Context(), actor, desk.Intent{Record: id, Mutations: mutations}); err != nil {
		h.T.Fatal(err)
	}
}

// Status returns the committed status of a record.
func (h *Harness) Status(id record.ID) string { return h.States[id].Shown("status").AsText() }

// CommentMutation returns the mutation that appends a text to a list field, such as the notes, as a new entry with the id item.
func CommentMutation(field, text string, item record.ID) record.Mutation {
	return record.Mutation{
		Op: record.OpAppend, Field: field, Item: item, Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text)}),
	}
}

// NewProblem creates a problem as Ben, and leaves his device as the current one.
func (h *Harness) NewProblem() *record.State {
	h.T.Helper()
	h.Device = "b"
	state, err := h.Create(h.T.Context(), Technician, desk.Creation{
		Kind: "problem", Fields: map[string]record.Value{"title": record.Text("VPN drops every hour")},
	})
	if err != nil {
		h.T.Fatal(err)
	}
	h.Expect(record.Applied, "")
	return state
}

// NewService creates a service as Ana, and leaves Ben's device as the current one.
func (h *Harness) NewService() record.ID {
	h.T.Helper()
	h.Device = "a"
	defer func() { h.Device = "b" }()
	service, err := h.Create(h.T.Context(), Admin, desk.Creation{
		Kind: "service", Fields: map[string]record.Value{"title": record.Text("VPN")},
	})
	if err != nil {
		h.T.Fatal(err)
	}
	return service.ID
}

// TryTransition takes a transition with its fields as Ben, and returns the error of the author's device.
func (h *Harness) TryTransition(id record.ID, to string, with ...record.Pair) error {
	_, err := h.Edit(h.T.Context(), Technician, desk.Intent{Record: id, Mutations: []record.Mutation{
		{Op: record.OpTransition, Field: "status", Value: record.Text(to), With: with},
	}})
	return err
}

// TextPair returns a text value for a field that is set together with a transition.
func TextPair(field, value string) record.Pair {
	return record.Pair{Field: field, Value: record.Text(value)}
}

// ForceTransition submits a transition as Ana without the checks of the author's device, and returns the committed record.
func (h *Harness) ForceTransition(id record.ID, from, to string, with ...record.Pair) *record.State {
	h.T.Helper()
	h.Force("a", Ana, id, to, record.Mutation{Op: record.OpTransition, Field: "status", From: from, Value: record.Text(to), With: with})
	return h.States[id]
}

// TaskTitles lists the tasks of a record, in order.
func (h *Harness) TaskTitles(of record.ID) []string {
	h.T.Helper()
	tasks, err := h.Tasks(of)
	if err != nil {
		h.T.Fatal(err)
	}
	var titles []string
	for _, state := range tasks {
		titles = append(titles, state.Shown("title").AsText())
	}
	return titles
}
