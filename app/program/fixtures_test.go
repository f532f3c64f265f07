package program

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/web"
)

// callAPI sends a request to a program's API and returns the response.
func callAPI(t testing.TB, p *Program, method, path string, in any, headers ...string) *httptest.ResponseRecorder {
	t.Helper()
	waitForLists(t, p)
	raw, err := json.Marshal(in)
	if err != nil {
		t.Fatal(err)
	}
	request := httptest.NewRequest(method, web.Base+path, bytes.NewReader(raw))
	request.Header.Set("Content-Type", "application/json")
	for i := 0; i < len(headers); i += 2 {
		request.Header.Set(headers[i], headers[i+1])
	}
	answer := httptest.NewRecorder()
	p.Handler().ServeHTTP(answer, request)
	return answer
}

// callAPIAndDecode sends a request that must succeed, and decodes the response.
func callAPIAndDecode[T any](t testing.TB, p *Program, method, path string, in any) T {
	t.Helper()
	answer := callAPI(t, p, method, path, in)
	var value T
	if answer.Code != http.StatusOK {
		t.Fatalf("%s %s: %d %s", method, path, answer.Code, answer.Body)
	}
	if err := json.Unmarshal(answer.Body.Bytes(), &value); err != nil {
		t.Fatal(err)
	}
	return value
}

// waitForLists waits for the lists, as the interface does by reloading after a change event. Benchmarks do not wait.
func waitForLists(t testing.TB, p *Program) {
	p.mu.Lock()
	s := p.site
	p.mu.Unlock()
	if _, measured := t.(*testing.B); s != nil && !measured {
		s.feed.CatchUp(t.Context())
	}
}

// manualClock is a wall clock that moves only when it is told to.
type manualClock struct{ now atomic.Int64 }

func (c *manualClock) wall() time.Time { return time.UnixMilli(c.now.Load()).UTC() }

func (c *manualClock) advance(d time.Duration) { c.now.Add(d.Milliseconds()) }

// editAndCommit edits a ticket and waits until the edit is committed.
func editAndCommit(t *testing.T, p *Program, id record.ID, mutations ...record.Mutation) {
	t.Helper()
	if _, err := p.site.desk.Edit(t.Context(), p.site.actor(), desk.Intent{Record: id, Mutations: mutations}); err != nil {
		t.Fatal(err)
	}
	waitCommitted(t, p)
}

// waitUntilListed waits until the lists show the status of every incident in the store.
func waitUntilListed(t *testing.T, p *Program) {
	t.Helper()
	waittest.True(t, "the list to show the status of every incident", func() bool { return areListsCurrent(t, p) })
}

func areListsCurrent(t *testing.T, p *Program) bool {
	t.Helper()
	table, all := p.site.tables.For(ticket.Incident), true
	err := p.site.store.EachView(t.Context(), func(state *record.State) error {
		if state.Kind != ticket.Incident {
			return nil
		}
		row, shown := table.Row(state.ID)
		status := state.Shown(trait.FieldStatus).AsText()
		all = all && shown && row.Pending == (state.Pending > 0) && slices.Equal(table.Values(&row, trait.FieldStatus), []string{status})
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// getRaw returns the status and body of a GET request.
func getRaw(t *testing.T, p *Program, path string) (int, []byte) {
	t.Helper()
	waitForLists(t, p)
	answer := httptest.NewRecorder()
	p.Handler().ServeHTTP(answer, httptest.NewRequest(http.MethodGet, web.Base+path, nil))
	return answer.Code, answer.Body.Bytes()
}

// creationBody returns the request body that creates a record from pairs of field and value.
func creationBody(pairs ...string) map[string]any {
	values := map[string]any{}
	for i := 0; i < len(pairs); i += 2 {
		values[pairs[i]] = pairs[i+1]
	}
	return map[string]any{"fields": values}
}

type facts = map[string]any

// getWhenListed sends a GET request once the lists show everything that was written.
func getWhenListed[T any](t *testing.T, p *Program, path string) T {
	t.Helper()
	p.site.feed.CatchUp(t.Context())
	return callAPIAndDecode[T](t, p, "GET", path, nil)
}

func checkContainsAll(t *testing.T, text string, wanted ...string) {
	t.Helper()
	text = strings.Join(strings.Fields(text), " ")
	for _, words := range wanted {
		if !strings.Contains(text, words) {
			t.Errorf("%q is not in %.2000s", words, text)
		}
	}
}

// dueIn returns how long after its creation the list shows a ticket as due, or zero while it is not listed.
func dueIn(p *Program, id record.ID) time.Duration {
	row, _ := p.site.tables.Row(id)
	return row.Due.Time().Sub(row.Created.Time()).Round(time.Minute)
}

// makeUrgent gives a ticket the highest priority, whose SLA clocks run around the clock.
func makeUrgent(t *testing.T, p *Program, id record.ID) {
	t.Helper()
	editAndCommit(t, p, id, record.Mutation{Op: record.OpSet, Field: trait.FieldImpact, Value: record.Text("1")},
		record.Mutation{Op: record.OpSet, Field: trait.FieldUrgency, Value: record.Text("1")})
	waittest.Equal(t, "the time until the ticket is due", 15*time.Minute, func() time.Duration { return dueIn(p, id) })
}

// reportText returns a report's total and rows as people read them.
func reportText(t *testing.T, p *Program, question string) string {
	t.Helper()
	waitCommitted(t, p)
	report := getWhenListed[reportingservice.Report](t, p, "/reports/"+question)
	said := "|" + report.Text + "|"
	for _, row := range report.Rows {
		said += row.Label + " " + row.Text + "|"
	}
	return said + strings.Join(report.Notes, " ")
}
