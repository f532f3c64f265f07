package scenario

import (
	"fmt"
	"math"
	"math/rand/v2"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/google/uuid"

	ticketservice "holdfast/backend/itsm/ticket/service"
)

// worker is a user at a desktop in the storm, with a record of their actions.
type worker struct {
	storm   *storm
	desktop *stormDevice
	number  int
	random  *rand.Rand

	made   []operation
	claims []operation
	notes  map[string]note // by text
	publisher
}

// operation is a request that the Raft cluster decides, with its times and result.
type operation struct {
	ticket string
	call   time.Time
	answer time.Time // zero if the outcome was not seen before the storm ended
	saved  bool      // it was acknowledged; otherwise its fate is unknown
	result string    // the ticket's number or assignee
}

type note struct {
	ticket string
	saved  bool
}

// outcomeTimeout is how long a user waits for an outcome before doing something else.
const outcomeTimeout = 2 * time.Second

func (w *worker) work(end time.Time) {
	w.notes = map[string]note{}
	for time.Now().Before(end) {
		switch w.random.IntN(8) {
		case 0, 1:
			w.createTicket()
		case 2, 3:
			w.claim()
		case 4:
			w.publish()
		default:
			w.addNote()
		}
	}
}

func (w *worker) createTicket() {
	id := uuid.Must(uuid.NewV7()).String()
	fields := map[string]any{"title": fmt.Sprintf("Made by person %d, %s", w.number, id), "caller": w.desktop.personID, "channel": "phone"}
	d := operation{ticket: id, call: time.Now()}
	d.saved = w.desktop.tryBetweenRestarts(http.MethodPost, "/records/incident", map[string]any{"id": id, "fields": fields}, nil) == nil
	if d.saved {
		w.storm.tickets.add(id)
		w.awaitOutcome(&d, numberIn)
	}
	w.made = append(w.made, d)
}

func (w *worker) claim() {
	id := w.storm.tickets.pickRecent(w.random)
	if slices.ContainsFunc(w.claims, func(d operation) bool { return d.ticket == id }) {
		return
	}
	d := operation{ticket: id, call: time.Now()}
	d.saved = w.desktop.tryBetweenRestarts(http.MethodPost, "/tickets/"+id+"/take", map[string]any{"expectedAssignee": nil}, nil) == nil
	if d.saved {
		w.awaitOutcome(&d, committedAssignee)
	}
	w.claims = append(w.claims, d)
}

// committedAssignee returns a ticket's committed assignee, or "" while that is undecided.
func committedAssignee(view *ticketservice.TicketView) string {
	if view.Pending > 0 {
		return ""
	}
	for _, field := range view.Fields {
		if name, ok := field.Value.(string); field.Name == "assignee" && ok {
			return name
		}
	}
	return ""
}

// awaitOutcome polls the ticket until the operation is committed or outcomeTimeout has passed.
func (w *worker) awaitOutcome(d *operation, read func(*ticketservice.TicketView) string) {
	ticker := time.NewTicker(20 * time.Millisecond)
	defer ticker.Stop()
	for until := time.Now().Add(outcomeTimeout); time.Now().Before(until); <-ticker.C {
		var view ticketservice.TicketView
		if w.desktop.tryBetweenRestarts(http.MethodGet, "/tickets/"+d.ticket, nil, &view) != nil {
			continue
		}
		if got := read(&view); got != "" {
			d.result, d.answer = got, time.Now()
			return
		}
	}
}

func (w *worker) addNote() {
	id := w.storm.tickets.pickRecent(w.random)
	text := fmt.Sprintf("Person %d says %s", w.number, uuid.NewString())
	saved := w.desktop.tryBetweenRestarts(http.MethodPost, "/tickets/"+id+"/note", map[string]any{"text": text}, nil) == nil
	w.notes[text] = note{id, saved}
}

// check waits for all devices to converge and compares their data with what the users recorded.
func (s *storm) check(t *testing.T) {
	over := time.Now()
	awaitConvergedWithin(t, convergeTimeout, s.allDevices()...)
	t.Logf("all hold the same %v after the storm", time.Since(over))
	s.publishRemainingDrafts(t)
	views := map[string]ticketservice.TicketView{}
	all := s.nodes[0]
	for _, row := range all.list(t, "/tickets?view=all&kind=incident") {
		views[row.ID] = all.ticket(t, row.ID)
	}
	checkDenseNumbers(t, all.device, siteCode)
	saved := 0
	for _, w := range s.workers {
		saved += w.checkKept(t, views)
	}
	checkLinearizable(t, "claims", claimModel, s.history(views, operationKind{
		operations: func(w *worker) []operation { return w.claims }, read: committedAssignee,
		done: func(w *worker, got string) bool { return got == w.desktop.personID },
	}))
	numbers := s.history(views, operationKind{
		operations: func(w *worker) []operation { return w.made }, read: numberIn,
		done: func(_ *worker, got string) bool { return got != "" },
	})
	checkLinearizable(t, "numbers", numberModel(numbers), numbers)
	swaps := s.checkPublished(t)
	for _, d := range s.allDevices() {
		for _, found := range runCheckup(t, d) {
			if !found.OK {
				t.Errorf("%s is not well: %s", d.name, found.Sentence)
			}
		}
	}
	t.Logf("%v; %d things were saved, %d tickets and %d publications, and all are there", s.faults, saved, len(views), swaps)
}

func numberIn(view *ticketservice.TicketView) string {
	if view.Number == nil {
		return ""
	}
	return *view.Number
}

// checkKept fails if an acknowledged edit is missing or duplicated. It returns the number of acknowledged edits.
func (w *worker) checkKept(t *testing.T, views map[string]ticketservice.TicketView) (saved int) {
	t.Helper()
	for _, d := range w.made {
		_, there := views[d.ticket]
		if d.saved {
			saved++
		}
		if d.saved && !there {
			t.Errorf("a ticket that was saved at %v is missing", d.call)
		}
	}
	for text, n := range w.notes {
		view := views[n.ticket]
		times := 0
		for _, said := range commentsOn(&view, "note") {
			if said == text {
				times++
			}
		}
		if n.saved {
			saved++
		}
		if times > 1 || n.saved && times == 0 {
			t.Errorf("the note %q (saved: %v) is there %d times", text, n.saved, times)
		}
	}
	return saved
}

// operationKind describes one kind of operation: where workers record it, how to read its result from a ticket, and whether a result
// means success.
type operationKind struct {
	operations func(*worker) []operation
	read       func(*ticketservice.TicketView) string
	done       func(w *worker, got string) bool
}

// history returns the operations in Porcupine's form. One whose outcome nobody saw may have happened at any time after its call, or not
// at all if it was never acknowledged and had no effect.
func (s *storm) history(views map[string]ticketservice.TicketView, m operationKind) []porcupine.Operation {
	var all []porcupine.Operation
	for _, w := range s.workers {
		for _, d := range m.operations(w) {
			view := views[d.ticket]
			answer := int64(math.MaxInt64)
			if !d.answer.IsZero() {
				answer = d.answer.UnixNano()
			} else if d.result = m.read(&view); !d.saved && !m.done(w, d.result) {
				continue
			}
			all = append(all, porcupine.Operation{
				ClientId: w.number, Call: d.call.UnixNano(), Return: answer, Input: operationInput{d.ticket, w.desktop.personID},
				Output: d.result,
			})
		}
	}
	return all
}

// operationInput is what an operation requests.
type operationInput struct{ ticket, person string }

// claimModel models a desk where the first claim on a ticket wins.
var claimModel = porcupine.Model{
	Partition: func(history []porcupine.Operation) [][]porcupine.Operation {
		byTicket := map[string][]porcupine.Operation{}
		for _, o := range history {
			ticket := o.Input.(operationInput).ticket
			byTicket[ticket] = append(byTicket[ticket], o)
		}
		var parts [][]porcupine.Operation
		for _, part := range byTicket {
			parts = append(parts, part)
		}
		return parts
	},
	Init: func() any { return "" },
	Step: func(state, input, output any) (bool, any) {
		owner := state.(string)
		if owner == "" {
			owner = input.(operationInput).person
		}
		return output == owner, owner
	},
}

// numberModel models a desk that numbers tickets in sequence. It skips numbers that went to other tickets, before the storm or
// unobserved.
func numberModel(history []porcupine.Operation) porcupine.Model {
	var given []string
	for _, o := range history {
		given = append(given, o.Output.(string))
	}
	slices.Sort(given)
	next := map[string]string{}
	for i, before := range append([]string{""}, given...)[:len(given)] {
		next[before] = given[i]
	}
	return porcupine.Model{
		Init: func() any { return "" },
		Step: func(state, _, output any) (bool, any) {
			before, got := state.(string), output.(string)
			return next[before] == got && got > before, got
		},
	}
}

// linearizabilityTimeout limits Porcupine's search for a valid order.
const linearizabilityTimeout = 30 * time.Second

func checkLinearizable(t *testing.T, what string, model porcupine.Model, history []porcupine.Operation) {
	t.Helper()
	if got := porcupine.CheckOperationsTimeout(model, history, linearizabilityTimeout); got != porcupine.Ok {
		t.Errorf("no order of %d %s fits what people saw: %s", len(history), what, got)
		return
	}
	t.Logf("%d %s have an order that fits what people saw", len(history), what)
}
