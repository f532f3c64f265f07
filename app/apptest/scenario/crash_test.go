package scenario

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"sync"
	"testing"

	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

const (
	crashRounds      = 50
	crashRoundsShort = 12
	crashWriters     = 3
	crashSeed        = 20260310 // decides after how many saves each round ends
)

// acknowledged collects the saves that the program confirmed.
type acknowledged struct {
	mu      sync.Mutex
	tickets []string
	notes   map[string][]string // by ticket
	total   int
}

func (a *acknowledged) addTicket(id string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.tickets = append(a.tickets, id)
	a.total++
}

func (a *acknowledged) addNote(id, text string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.notes[id] = append(a.notes[id], text)
	a.total++
}

func (a *acknowledged) count() int {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.total
}

func TestKilledWhileSaving(t *testing.T) {
	t.Parallel()
	d := newDesktop("desktop", initSite(t, "LYO", "Ada Lovelace"))
	saved := &acknowledged{notes: map[string][]string{}}
	random := rand.New(rand.NewPCG(crashSeed, 0))
	rounds := crashRounds
	if testing.Short() {
		rounds = crashRoundsShort
	}
	for range rounds {
		d.start(t)
		saved.checkTickets(t, d)
		until := saved.count() + 1 + random.IntN(40)
		var writers sync.WaitGroup
		for range crashWriters {
			writers.Go(func() { saveUntilKilled(t, d, saved) })
		}
		await(t, "some more is saved", syncTimeout, func() bool { return observe(t, "acknowledged edits", saved.count()) >= until })
		d.running.kill(t)
		writers.Wait()
	}
	t.Logf("%d edits were acknowledged in %d rounds", saved.count(), rounds)
	d.start(t)
	saved.checkTickets(t, d)
	saved.checkNotes(t, d)
	await(t, "everything is agreed", syncTimeout, func() bool {
		_, waiting, err := d.frontiers()
		return err == nil && waiting == 0
	})
	checkDenseNumbers(t, d, "LYO")
	for _, check := range runCheckup(t, d) {
		if !check.OK {
			t.Errorf("the doctor finds %s: %s", check.Name, check.Sentence)
		}
	}
}

// saveUntilKilled creates tickets and adds a note to each until the program stops answering.
func saveUntilKilled(t *testing.T, d *device, saved *acknowledged) {
	for {
		id := newID(t)
		in := d.ticketRequest(map[string]any{"title": "Saved just before the power cut " + id})
		in["id"] = id
		if !wasAnswered(t, d.try(http.MethodPost, "/records/incident", in, nil)) {
			return
		}
		saved.addTicket(id)
		text := fmt.Sprintf("The ticket %s is mine", id)
		if !wasAnswered(t, d.try(http.MethodPost, "/tickets/"+id+"/note", map[string]any{"text": text}, nil)) {
			return
		}
		saved.addNote(id, text)
	}
}

// wasAnswered reports whether an API call got a response. An error response fails the test.
func wasAnswered(t *testing.T, err error) bool {
	if said, is := err.(*apiError); is {
		t.Errorf("a save was refused: %v", said)
	}
	return err == nil
}

// checkTickets checks that every acknowledged ticket exists.
func (a *acknowledged) checkTickets(t *testing.T, d *device) {
	t.Helper()
	var shown []string
	for _, row := range d.list(t, "/tickets?view=all") {
		shown = append(shown, row.ID)
	}
	slices.Sort(shown)
	missing := 0
	for _, id := range a.tickets {
		if _, found := slices.BinarySearch(shown, id); !found {
			missing++
		}
	}
	if missing > 0 {
		t.Fatalf("%d of %d acknowledged tickets are missing", missing, len(a.tickets))
	}
}

// checkNotes checks that every acknowledged note exists exactly once.
func (a *acknowledged) checkNotes(t *testing.T, d *device) {
	t.Helper()
	for id, notes := range a.notes {
		view := d.ticket(t, id)
		if said := commentsOn(&view, "note"); !slices.Equal(said, notes) {
			t.Errorf("ticket %s has the notes %q, acknowledged were %q", id, said, notes)
		}
	}
}

func runCheckup(t *testing.T, d *device) []site.Check {
	t.Helper()
	var found operations.DoctorReport
	d.call(t, http.MethodPost, "/doctor", nil, &found)
	return found.Checks
}

// TestTwoDesktopsWithoutNodes joins a second desktop to the founding one, which commits edits by itself.
func TestTwoDesktopsWithoutNodes(t *testing.T) {
	t.Parallel()
	a := newDesktop("A", initSite(t, "LYO", "Ada Lovelace", "--starter", "--sample"))
	a.start(t)
	c := &cluster{nodes: []*device{a}}
	b := c.join(t, "B", "Blaise Pascal")
	awaitConverged(t, a, b)
	for _, d := range []*device{a, b} {
		d.create(t, map[string]any{"title": "Made on " + d.name})
	}
	awaitConverged(t, a, b)
	checkDenseNumbers(t, b, "LYO")
	a.running.kill(t)
	alone := b.create(t, map[string]any{"title": "Made while the other one is off"})
	if alone.Number != nil {
		t.Errorf("a desktop that decides nothing gave out %s", *alone.Number)
	}
	a.start(t)
	awaitConverged(t, a, b)
	checkDenseNumbers(t, a, "LYO")
	if !a.hasRecord(alone.ID) {
		t.Error("what was made meanwhile is missing")
	}
}
