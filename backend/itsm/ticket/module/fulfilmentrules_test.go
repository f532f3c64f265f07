package module_test

import (
	"slices"
	"strings"
	"testing"

	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/form"
	"holdfast/backend/service/task"
)

func TestAFormWithoutApprovalGoesStraightToFulfilment(t *testing.T) {
	h := desktest.WithApprovers(t, approval.Any)
	asked := h.NewFormRequest()
	free := &form.Form{Tasks: []form.Task{{Key: "hand-out", Label: "Hand it out"}}}
	h.Rules.Form = func(string) *form.Form { return free }
	id := h.NewFormRequest()
	h.ExpectApproval(id, "approved", 0)
	tasks, err := ticketservice.Fulfil(h.Desk, h, h.States[id])
	if err != nil || tasks == nil {
		t.Fatalf("no tasks are made: %v", err)
	}
	_, err = h.Append(t.Context(), *tasks)
	desktest.Must(t, err)
	h.Reprice(id, "The blue one, please")
	if again, err := ticketservice.Fulfil(h.Desk, h, h.States[id]); err != nil || again != nil {
		t.Errorf("an edit of the description repeats the tasks: %v, %v", again, err)
	}

	h.MustEdit(desktest.Admin, asked, h.States[asked].SetMutation("form", record.Text("mouse")))
	if got := h.Status(asked); got != "awaiting_approval" {
		t.Errorf("a request that was switched to a form without approval is %s", got)
	}
}

// withPhoneForm returns a harness with a form that Ana approves, and that orders a SIM card if the requester wants a contract.
func withPhoneForm(t *testing.T) *desktest.Harness {
	h := desktest.WithApprovers(t, approval.Any)
	asked := &form.Form{
		Key: "phone", Title: "Phone for {name}", Done: "The phone of {name} is ready.",
		Questions: []form.Question{{Key: "name", Type: form.Text, Required: true}, {Key: "contract", Type: form.Flag}},
		Approval:  &approval.Policy{Groups: []approval.GroupRule{{Label: "Owner", People: []string{"Ana"}}}},
		Tasks: []form.Task{
			{Key: "phone", Label: "Order the phone"},
			{Key: "card", Label: "Order the card", After: []string{"phone"}, When: map[string][]string{"contract": {"yes"}}},
			{Key: "set", Label: "Set it up for {name}", After: []string{"card"}},
			{Key: "label", Label: "Stick the label on"},
		},
	}
	h.Rules.Form = func(string) *form.Form { return asked }
	return h
}

// newPhoneRequest creates Ben's request for a phone.
func newPhoneRequest(h *desktest.Harness, answers map[string]string) record.ID {
	h.T.Helper()
	filled := h.Rules.Form("phone").Fill(answers)
	given := map[string]record.Value{}
	for question, answer := range filled.Answers {
		given[question] = record.Text(answer)
	}
	defer h.SwitchDevice("b")()
	state, err := h.Create(h.T.Context(), desktest.Technician, desk.Creation{Kind: "request", Fields: map[string]record.Value{
		"title": record.Text(filled.Title), "description": record.Text(filled.Text), "form": record.Text("phone"),
		"answers": record.Named(given),
		"caller":  record.Ref(desktest.Ben), "channel": record.Text("self_service"), "service": record.Ref(h.NewService()),
		"team": record.Ref(newFulfilmentTeam(h)),
	}})
	desktest.Must(h.T, err)
	return state.ID
}

func newFulfilmentTeam(h *desktest.Harness) record.ID {
	h.T.Helper()
	defer h.SwitchDevice("a")()
	state, err := h.Create(h.T.Context(), desktest.Admin, desk.Creation{
		Kind: identity.Team, Fields: map[string]record.Value{"title": record.Text("Crew")},
	})
	desktest.Must(h.T, err)
	return state.ID
}

// runFulfilment fulfils a request as far as a leader can. A second leader proposes the same edit each time.
func runFulfilment(h *desktest.Harness, id record.ID) {
	h.T.Helper()
	for range 9 {
		draft, err := ticketservice.Fulfil(h.Desk, h, h.States[id])
		desktest.Must(h.T, err)
		if draft == nil {
			return
		}
		h.CommitAsLeader(*draft)
		h.CommitAsLeader(*draft)
		if len(h.LastOutcome().Writes) > 0 {
			h.T.Fatalf("the second leader did it again: %+v", draft.Mutations)
		}
	}
	h.T.Fatal("the leader never comes to an end")
}

// taskStates lists the tasks of a request with their states.
func taskStates(h *desktest.Harness, id record.ID) string {
	h.T.Helper()
	tasks, err := h.Tasks(id)
	desktest.Must(h.T, err)
	var all []string
	for _, one := range tasks {
		all = append(all, one.Shown("title").AsText()+": "+one.Shown("status").AsText())
	}
	return strings.Join(all, ", ")
}

func finishTask(h *desktest.Harness, id record.ID, title, status string) {
	h.T.Helper()
	tasks, err := h.Tasks(id)
	desktest.Must(h.T, err)
	at := slices.IndexFunc(tasks, func(one *record.State) bool { return one.Shown("title").AsText() == title })
	h.MustEdit(desktest.Technician, tasks[at].ID, record.Mutation{Op: record.OpTransition, Field: "status", Value: record.Text(status)})
}

func expectTasks(h *desktest.Harness, id record.ID, status, want string) {
	h.T.Helper()
	if got := taskStates(h, id); h.Status(id) != status || got != want {
		h.T.Errorf("the request is %s with\n%s\nwant %s with\n%s", h.Status(id), got, status, want)
	}
}

func TestAnApprovedRequestIsFulfilledTaskByTask(t *testing.T) {
	h := withPhoneForm(t)
	id := newPhoneRequest(h, map[string]string{"name": "Mia", "contract": "yes"})
	runFulfilment(h, id)
	expectTasks(h, id, "awaiting_approval", "")
	desktest.Must(t, h.CastVote("a", desktest.Ana, id, true, ""))
	runFulfilment(h, id)
	expectTasks(h, id, "approved", "Order the phone: open, Order the card: waiting, Set it up for Mia: waiting, Stick the label on: open")
	defer h.SwitchDevice("b")()
	finishTask(h, id, "Order the phone", "done")
	// without a leader
	expectTasks(h, id, "approved", "Order the phone: done, Order the card: open, Set it up for Mia: waiting, Stick the label on: open")
	runFulfilment(h, id)
	expectTasks(h, id, "in_fulfilment", "Order the phone: done, Order the card: open, Set it up for Mia: waiting, Stick the label on: open")
	finishTask(h, id, "Order the card", "done")
	finishTask(h, id, "Set it up for Mia", "done")
	runFulfilment(h, id)
	if h.Status(id) != "in_fulfilment" {
		t.Errorf("with a task left it is %s", h.Status(id))
	}
	finishTask(h, id, "Stick the label on", "dropped")
	runFulfilment(h, id)
	if said := h.States[id].Shown("resolution_text").AsText(); h.Status(id) != "fulfilled" || said != "The phone of Mia is ready." {
		t.Errorf("in the end it is %s: %s", h.Status(id), said)
	}
	h.MustEdit(desktest.Technician, id, record.Mutation{Op: record.OpTransition, Field: "status", Value: record.Text("in_fulfilment")})
	runFulfilment(h, id)
	if h.Status(id) != "in_fulfilment" {
		t.Error("what somebody takes up again ends at once")
	}
}

func TestAnUnneededTaskBlocksNoOther(t *testing.T) {
	h := withPhoneForm(t)
	id := newPhoneRequest(h, map[string]string{"name": "Mia"})
	desktest.Must(t, h.CastVote("a", desktest.Ana, id, true, ""))
	runFulfilment(h, id)
	expectTasks(h, id, "approved", "Order the phone: open, Set it up for Mia: waiting, Stick the label on: open")
	defer h.SwitchDevice("b")()
	finishTask(h, id, "Order the phone", "done")
	runFulfilment(h, id)
	expectTasks(h, id, "in_fulfilment", "Order the phone: done, Set it up for Mia: open, Stick the label on: open")
}

// Two offline people each finish one of the tasks that a third one waits for. The leader sees that both are done.
func TestATaskOpensWhenItsPredecessorsAreFinishedConcurrently(t *testing.T) {
	h := withPhoneForm(t)
	h.Rules.Form("phone").Tasks[2].After = []string{"phone", "label"}
	h.Rules.Form("phone").Tasks[2], h.Rules.Form("phone").Tasks[3] = h.Rules.Form("phone").Tasks[3], h.Rules.Form("phone").Tasks[2]
	id := newPhoneRequest(h, map[string]string{"name": "Mia"})
	desktest.Must(t, h.CastVote("a", desktest.Ana, id, true, ""))
	runFulfilment(h, id)
	h.Tentative = map[record.ID]*record.State{}
	for other, state := range h.States {
		if state.Kind == task.Task {
			h.Tentative[other] = state
		}
	}
	h.OnDevice("b", func() {
		finishTask(h, id, "Order the phone", "done")
		finishTask(h, id, "Stick the label on", "done")
	})
	h.Tentative = nil
	expectTasks(h, id, "approved", "Order the phone: done, Stick the label on: done, Set it up for Mia: waiting")
	runFulfilment(h, id)
	expectTasks(h, id, "in_fulfilment", "Order the phone: done, Stick the label on: done, Set it up for Mia: open")
}

func TestCancellationOrReapprovalDropsTheTasks(t *testing.T) {
	h := withPhoneForm(t)
	id := newPhoneRequest(h, map[string]string{"name": "Mia"})
	desktest.Must(t, h.CastVote("a", desktest.Ana, id, true, ""))
	runFulfilment(h, id)
	h.OnDevice("b", func() { h.Reprice(id, "Make it a gold one") })
	runFulfilment(h, id)
	expectTasks(h, id, "awaiting_approval", "Order the phone: dropped, Set it up for Mia: dropped, Stick the label on: dropped")
	desktest.Must(t, h.CastVote("a", desktest.Ana, id, true, ""))
	runFulfilment(h, id)
	if open, err := h.CountOpenTasks(id); err != nil || open != 3 {
		t.Errorf("approved again it has %d tasks, %v", open, err)
	}
	h.MustEdit(desktest.Admin, id, record.Mutation{
		Op: record.OpTransition, Field: "status", Value: record.Text("cancelled"),
		With: []record.Pair{{Field: "cancel_reason", Value: record.Text("Found one")}},
	})
	runFulfilment(h, id)
	if open, err := h.CountOpenTasks(id); err != nil || open != 0 {
		t.Errorf("cancelled it has %d tasks, %v", open, err)
	}
}

func TestWhoeverRequestsForAColleagueHasNoVote(t *testing.T) {
	h := desktest.WithApprovers(t, approval.Any)
	service := h.NewService()
	h.Device = "a"
	state, err := h.Create(t.Context(), desktest.Admin, desk.Creation{Kind: "request", Fields: map[string]record.Value{ // Ana asks for Ben
		"title": record.Text("A laptop"), "form": record.Text("laptop"), "caller": record.Ref(desktest.Ben),
		"channel": record.Text("phone"), "service": record.Ref(service),
	}})
	desktest.Must(t, err)
	h.Expect(record.Applied, "")
	h.ExpectApproval(state.ID, "awaiting_approval", 2) // Cleo and Dora
	if err := h.CastVote("a", desktest.Ana, state.ID, true, ""); err == nil {
		t.Error("she votes on it")
	}
	h.Force("a", desktest.Ana, state.ID, "edit", desktest.ApproveMutation())
	h.Expect(record.Parked, string(approvals.ApprovalOpen))
	desktest.Must(t, h.CastVote("c", desktest.Cleo, state.ID, true, ""))
	h.ExpectApproval(state.ID, "approved", 0)
}

func TestARequestWithoutApproversIsApprovedAtOnce(t *testing.T) {
	h := withPhoneForm(t)
	h.Rules.Form("phone").Approval.Groups[0].When = map[string][]string{"contract": {"yes"}}
	id := newPhoneRequest(h, map[string]string{"name": "Mia"})
	runFulfilment(h, id)
	expectTasks(h, id, "approved", "Order the phone: open, Set it up for Mia: waiting, Stick the label on: open")
	id = newPhoneRequest(h, map[string]string{"name": "Mia", "contract": "yes"})
	runFulfilment(h, id)
	expectTasks(h, id, "awaiting_approval", "")
}
