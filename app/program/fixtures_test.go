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

	"holdfast/app/api"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	reportingapi "holdfast/backend/itsm/reporting/httpapi"
	"holdfast/backend/itsm/ticket"
)

// ask calls the API of a program and gives the answer.
func ask(t testing.TB, p *Program, method, path string, in any, headers ...string) *httptest.ResponseRecorder {
	t.Helper()
	listsFollow(t, p)
	raw, err := json.Marshal(in)
	if err != nil {
		t.Fatal(err)
	}
	request := httptest.NewRequest(method, api.Base+path, bytes.NewReader(raw))
	request.Header.Set("Content-Type", "application/json")
	for i := 0; i < len(headers); i += 2 {
		request.Header.Set(headers[i], headers[i+1])
	}
	answer := httptest.NewRecorder()
	p.Handler().ServeHTTP(answer, request)
	return answer
}

func asked[T any](t testing.TB, p *Program, method, path string, in any) T {
	t.Helper()
	answer := ask(t, p, method, path, in)
	var value T
	if answer.Code != http.StatusOK {
		t.Fatalf("%s %s: %d %s", method, path, answer.Code, answer.Body)
	}
	if err := json.Unmarshal(answer.Body.Bytes(), &value); err != nil {
		t.Fatal(err)
	}
	return value
}

// listsFollow stands for the interface, which asks again once the lists have taken a change in.
func listsFollow(t testing.TB, p *Program) {
	p.mu.Lock()
	s := p.site
	p.mu.Unlock()
	if _, measured := t.(*testing.B); s != nil && !measured {
		s.feed.CatchUp(t.Context())
	}
}

// calendar is a wall clock that moves only when it is told to.
type calendar struct{ now atomic.Int64 }

func (c *calendar) wall() time.Time { return time.UnixMilli(c.now.Load()).UTC() }

func (c *calendar) pass(d time.Duration) { c.now.Add(d.Milliseconds()) }

// edited makes one edit of a ticket and waits until it is agreed.
func edited(t *testing.T, p *Program, id record.ID, mutations ...record.Mutation) {
	t.Helper()
	if _, err := p.site.desk.Change(t.Context(), p.site.actor(), desk.Intent{Record: id, Mutations: mutations}); err != nil {
		t.Fatal(err)
	}
	waitCommitted(t, p)
}

// untilListed waits until the lists show what the store has, which they follow by themselves.
func untilListed(t *testing.T, p *Program) {
	t.Helper()
	waittest.True(t, "the list to show the status of every incident", func() bool { return listed(t, p) })
}

func listed(t *testing.T, p *Program) bool {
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

// answered gives the status and the body that the API answers with.
func answered(t *testing.T, p *Program, path string) (int, []byte) {
	t.Helper()
	listsFollow(t, p)
	answer := httptest.NewRecorder()
	p.Handler().ServeHTTP(answer, httptest.NewRequest(http.MethodGet, api.Base+path, nil))
	return answer.Code, answer.Body.Bytes()
}

// fields gives the body that makes a record.
func fields(pairs ...string) map[string]any {
	values := map[string]any{}
	for i := 0; i < len(pairs); i += 2 {
		values[pairs[i]] = pairs[i+1]
	}
	return map[string]any{"fields": values}
}

type facts = map[string]any

// shownBy asks once the lists have all that was written.
func shownBy[T any](t *testing.T, p *Program, path string) T {
	t.Helper()
	p.site.feed.CatchUp(t.Context())
	return asked[T](t, p, "GET", path, nil)
}

func saysAll(t *testing.T, text string, wanted ...string) {
	t.Helper()
	text = strings.Join(strings.Fields(text), " ")
	for _, words := range wanted {
		if !strings.Contains(text, words) {
			t.Errorf("%q is not in %.2000s", words, text)
		}
	}
}

// dueIn gives how long after its making the list says that a ticket is due; zero while it is not listed.
func dueIn(p *Program, id record.ID) time.Duration {
	row, _ := p.site.tables.Row(id)
	return row.Due.Time().Sub(row.Created.Time()).Round(time.Minute)
}

// urgent makes the ticket one of the highest priority, whose clocks run by day and night.
func urgent(t *testing.T, p *Program, id record.ID) {
	t.Helper()
	edited(t, p, id, record.Mutation{Op: record.OpSet, Field: trait.FieldImpact, Value: record.Text("1")},
		record.Mutation{Op: record.OpSet, Field: trait.FieldUrgency, Value: record.Text("1")})
	waittest.Equal(t, "the time until the ticket is due", 15*time.Minute, func() time.Duration { return dueIn(p, id) })
}

// figured gives a figure's total and rows as people read them.
func figured(t *testing.T, p *Program, question string) string {
	t.Helper()
	waitCommitted(t, p)
	report := shownBy[reportingapi.Report](t, p, "/reports/"+question)
	said := "|" + report.Text + "|"
	for _, row := range report.Rows {
		said += row.Label + " " + row.Text + "|"
	}
	return said + strings.Join(report.Notes, " ")
}
