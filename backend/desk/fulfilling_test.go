package desk_test

import (
	"slices"
	"strings"
	"testing"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/form"
	"holdfast/backend/service/task"
)

// phones is a bench with a form whose approver is Ana, and whose SIM card is ordered where somebody wants a contract.
func phones(t *testing.T) *bench {
	b := approvers(t, approval.Any)
	asked := &form.Form{
		Key: "phone", Title: "Phone for {name}", Done: "The phone of {name} is ready.",
		Questions: []form.Question{{Key: "name", Type: form.Text, Required: true}, {Key: "contract", Type: form.Flag}},
		Approval:  &approval.Policy{Groups: []approval.Asked{{Label: "Owner", People: []string{"Ana"}}}},
		Tasks: []form.Task{
			{Key: "phone", Label: "Order the phone"},
			{Key: "card", Label: "Order the card", After: []string{"phone"}, When: map[string][]string{"contract": {"yes"}}},
			{Key: "set", Label: "Set it up for {name}", After: []string{"card"}},
			{Key: "label", Label: "Stick the label on"},
		},
	}
	b.rules.Form = func(string) *form.Form { return asked }
	return b
}

// phone is Ben's request for one, with a contract or without.
func (b *bench) phone(answers map[string]string) record.ID {
	b.t.Helper()
	filled := b.rules.Form("phone").Fill(answers)
	given := map[string]record.Value{}
	for question, answer := range filled.Given {
		given[question] = record.Text(answer)
	}
	defer b.on("b")()
	state, err := b.Create(b.t.Context(), tech, desk.Creation{Kind: "request", Fields: map[string]record.Value{
		"title": record.Text(filled.Title), "description": record.Text(filled.Text), "form": record.Text("phone"), "answers": record.Named(given),
		"caller": record.Ref(ben), "channel": record.Text("self_service"), "service": record.Ref(b.service()), "team": record.Ref(b.crew()),
	}})
	must(b.t, err)
	return state.ID
}

func (b *bench) crew() record.ID {
	b.t.Helper()
	defer b.on("a")()
	state, err := b.Create(b.t.Context(), admin, desk.Creation{Kind: identity.Team, Fields: map[string]record.Value{"title": record.Text("Crew")}})
	must(b.t, err)
	return state.ID
}

// led does what a leader does about a request until nothing is left. Another leader proposes the same each time.
func (b *bench) led(id record.ID) {
	b.t.Helper()
	for range 9 {
		draft, err := ticketservice.Fulfil(b.Desk, b, b.committed[id])
		must(b.t, err)
		if draft == nil {
			return
		}
		b.note(*draft)
		b.note(*draft)
		if len(b.last().Writes) > 0 {
			b.t.Fatalf("the second leader did it again: %+v", draft.Mutations)
		}
	}
	b.t.Fatal("the leader never comes to an end")
}

// work lists the tasks of a request with their states.
func (b *bench) work(id record.ID) string {
	b.t.Helper()
	tasks, err := b.Tasks(id)
	must(b.t, err)
	var all []string
	for _, one := range tasks {
		all = append(all, one.Shown("title").AsText()+": "+one.Shown("status").AsText())
	}
	return strings.Join(all, ", ")
}

func (b *bench) finish(id record.ID, title, status string) {
	b.t.Helper()
	tasks, err := b.Tasks(id)
	must(b.t, err)
	at := slices.IndexFunc(tasks, func(one *record.State) bool { return one.Shown("title").AsText() == title })
	b.change(tech, tasks[at].ID, record.Mutation{Op: record.OpTransition, Field: "status", Value: record.Text(status)})
}

func (b *bench) hasWork(id record.ID, status, want string) {
	b.t.Helper()
	if got := b.work(id); b.status(id) != status || got != want {
		b.t.Errorf("the request is %s with\n%s\nwant %s with\n%s", b.status(id), got, status, want)
	}
}

func TestAnApprovedRequestIsCarriedOutTaskByTask(t *testing.T) {
	b := phones(t)
	id := b.phone(map[string]string{"name": "Mia", "contract": "yes"})
	b.led(id)
	b.hasWork(id, "awaiting_approval", "")
	must(t, b.vote("a", ana, id, true, ""))
	b.led(id)
	b.hasWork(id, "approved", "Order the phone: open, Order the card: waiting, Set it up for Mia: waiting, Stick the label on: open")
	defer b.on("b")()
	b.finish(id, "Order the phone", "done")
	b.hasWork(id, "approved", "Order the phone: done, Order the card: open, Set it up for Mia: waiting, Stick the label on: open") // without a leader
	b.led(id)
	b.hasWork(id, "in_fulfilment", "Order the phone: done, Order the card: open, Set it up for Mia: waiting, Stick the label on: open")
	b.finish(id, "Order the card", "done")
	b.finish(id, "Set it up for Mia", "done")
	b.led(id)
	if b.status(id) != "in_fulfilment" {
		t.Errorf("with a task left it is %s", b.status(id))
	}
	b.finish(id, "Stick the label on", "dropped")
	b.led(id)
	if said := b.committed[id].Shown("resolution_text").AsText(); b.status(id) != "fulfilled" || said != "The phone of Mia is ready." {
		t.Errorf("in the end it is %s: %s", b.status(id), said)
	}
	b.change(tech, id, record.Mutation{Op: record.OpTransition, Field: "status", Value: record.Text("in_fulfilment")})
	b.led(id)
	if b.status(id) != "in_fulfilment" {
		t.Error("what somebody takes up again ends at once")
	}
}

func TestATaskThatIsNotNeededIsWaitedForByNobody(t *testing.T) {
	b := phones(t)
	id := b.phone(map[string]string{"name": "Mia"})
	must(t, b.vote("a", ana, id, true, ""))
	b.led(id)
	b.hasWork(id, "approved", "Order the phone: open, Set it up for Mia: waiting, Stick the label on: open")
	defer b.on("b")()
	b.finish(id, "Order the phone", "done")
	b.led(id)
	b.hasWork(id, "in_fulfilment", "Order the phone: done, Set it up for Mia: open, Stick the label on: open")
}

// Two people end the two tasks that a third one waits for, each without a network: the leader sees that both are done.
func TestATaskOpensWhenPeopleApartHaveDoneThoseBeforeIt(t *testing.T) {
	b := phones(t)
	b.rules.Form("phone").Tasks[2].After = []string{"phone", "label"}
	b.rules.Form("phone").Tasks[2], b.rules.Form("phone").Tasks[3] = b.rules.Form("phone").Tasks[3], b.rules.Form("phone").Tasks[2]
	id := b.phone(map[string]string{"name": "Mia"})
	must(t, b.vote("a", ana, id, true, ""))
	b.led(id)
	b.folded = map[record.ID]*record.State{}
	for other, state := range b.committed {
		if state.Kind == task.Task {
			b.folded[other] = state
		}
	}
	b.as("b", func() {
		b.finish(id, "Order the phone", "done")
		b.finish(id, "Stick the label on", "done")
	})
	b.folded = nil
	b.hasWork(id, "approved", "Order the phone: done, Stick the label on: done, Set it up for Mia: waiting")
	b.led(id)
	b.hasWork(id, "in_fulfilment", "Order the phone: done, Stick the label on: done, Set it up for Mia: open")
}

func TestWhatIsWithdrawnOrDecidedAnewLeavesNoWork(t *testing.T) {
	b := phones(t)
	id := b.phone(map[string]string{"name": "Mia"})
	must(t, b.vote("a", ana, id, true, ""))
	b.led(id)
	b.as("b", func() { b.reprice(id, "Make it a gold one") })
	b.led(id)
	b.hasWork(id, "awaiting_approval", "Order the phone: dropped, Set it up for Mia: dropped, Stick the label on: dropped")
	must(t, b.vote("a", ana, id, true, ""))
	b.led(id)
	if open, err := b.OpenTasks(id); err != nil || open != 3 {
		t.Errorf("approved again it has %d tasks, %v", open, err)
	}
	b.change(admin, id, record.Mutation{
		Op: record.OpTransition, Field: "status", Value: record.Text("cancelled"), With: []record.Pair{{Field: "cancel_reason", Value: record.Text("Found one")}},
	})
	b.led(id)
	if open, err := b.OpenTasks(id); err != nil || open != 0 {
		t.Errorf("cancelled it has %d tasks, %v", open, err)
	}
}

func TestWhoeverAsksForAColleagueHasNoVote(t *testing.T) {
	b := approvers(t, approval.Any)
	service := b.service()
	b.device = "a"
	state, err := b.Create(t.Context(), admin, desk.Creation{Kind: "request", Fields: map[string]record.Value{ // Ana asks for Ben
		"title": record.Text("A laptop"), "form": record.Text("laptop"), "caller": record.Ref(ben), "channel": record.Text("phone"), "service": record.Ref(service),
	}})
	must(t, err)
	b.expect(record.Applied, "")
	b.says(state.ID, "awaiting_approval", 2) // Cleo and Dora
	if err := b.vote("a", ana, state.ID, true, ""); err == nil {
		t.Error("she votes on it")
	}
	b.force("a", ana, state.ID, "edit", approve())
	b.expect(record.Parked, string(desk.ApprovalOpen))
	must(t, b.vote("c", cleo, state.ID, true, ""))
	b.says(state.ID, "approved", 0)
}

func TestWhatNobodyHasToAgreeToGoesOnAtOnce(t *testing.T) {
	b := phones(t)
	b.rules.Form("phone").Approval.Groups[0].When = map[string][]string{"contract": {"yes"}}
	id := b.phone(map[string]string{"name": "Mia"})
	b.led(id)
	b.hasWork(id, "approved", "Order the phone: open, Set it up for Mia: waiting, Stick the label on: open")
	id = b.phone(map[string]string{"name": "Mia", "contract": "yes"})
	b.led(id)
	b.hasWork(id, "awaiting_approval", "")
}
