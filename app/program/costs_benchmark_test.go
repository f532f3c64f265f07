package program

import (
	"net/http"
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// folderWithCosts returns the sample organisation with 100,000 tickets, in which all 10,000 assets belong to a service and have been
// depreciated for two years, and the last twelve months are closed.
func folderWithCosts(b *testing.B) string {
	b.Helper()
	return cachedFolder(b, "costs", func(folder string) *Program {
		p := openAt(b, folder)
		if _, err := p.CreateSite(b.Context(), site.SiteOptions{Name: "Lyon", Code: "LYO", Person: "Ana", Tickets: 100_000}); err != nil {
			b.Fatal(err)
		}
		s, bought := p.site, record.Instant(clock.At(time.Now().AddDate(-2, 0, 0)))
		services := s.desk.Having("service", nil)
		var intents []desk.Intent
		for i, state := range s.desk.Records().Find("asset", nil) {
			intents = append(intents, desk.Intent{Record: state.ID, Mutations: []record.Mutation{
				state.SetMutation("purchased_at", bought),
				{Op: record.OpAdd, Field: record.FieldLinks, Value: record.Link{As: link.RelatesTo, To: services[i%len(services)]}.Value()},
			}})
		}
		if _, err := s.desk.BulkEdit(b.Context(), s.actor(), intents, false); err != nil {
			b.Fatal(err)
		}
		current := finance.MonthOf(sla.DateOf(time.Now()))
		callAPIAndDecode[any](b, p, http.MethodPost, "/finance/months/"+(current-2).String()+"/reopen", map[string]any{"reason": "Setup"})
		for month := current - 12; month < current; month++ {
			callAPIAndDecode[any](b, p, http.MethodPost, "/finance/months/"+month.String()+"/close", map[string]any{})
		}
		waitCommitted(b, p)
		return p
	})
}

// BenchmarkCostByService measures the cost report over twelve months.
func BenchmarkCostByService(b *testing.B) {
	const path = "/reports/cost?period=12m&by=service"
	folder := folderWithCosts(b)
	b.Run("first after a start", func(b *testing.B) {
		for b.Loop() {
			b.StopTimer()
			p := openAt(b, folder)
			waitForLists(b, p)
			b.StartTimer()
			callAPIAndDecode[any](b, p, http.MethodGet, path, nil)
			b.StopTimer()
			closeProgram(b, p)
			b.StartTimer()
		}
	})
	p := openAt(b, folder)
	defer closeProgram(b, p)
	callAPIAndDecode[any](b, p, http.MethodGet, path, nil)
	for _, kind := range []string{"incident", "visit", "asset"} {
		b.Run("after an edit of one "+kind, func(b *testing.B) {
			state := p.site.desk.Records().Get(p.site.desk.Having(kind, nil)[0])
			for b.Loop() {
				p.site.tables.Refresh(state)
				callAPIAndDecode[any](b, p, http.MethodGet, path, nil)
			}
		})
	}
}
