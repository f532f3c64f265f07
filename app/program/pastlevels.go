package program

import (
	"context"
	"time"

	"holdfast/app/api"
	"holdfast/app/metriccache"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/metrics"
)

// pastLook is how many finished tickets are looked at while somebody types.
const pastLook = 1000

// pastLevels holds the service levels that finished tickets kept against those that they would have kept at another desk.
func (s *site) pastLevels(ctx context.Context, would *desk.Desk, all bool) (past api.PastLevels, err error) {
	table, now := s.tables.For(ticket.Incident), s.program.config.Wall()
	wanted := query.Request{
		Filters: map[string][]string{query.FacetPhase: {string(workflow.Resolved), string(workflow.Closed)}},
		Order:   query.OrderCreated, Descending: true, Limit: limit.PageRowsMax,
	}
	facts := map[*desk.Desk][]metrics.Fact{s.desk: nil, would: nil}
	for more := true; more && ctx.Err() == nil; wanted.Offset += wanted.Limit {
		page, err := table.List(wanted)
		if err != nil {
			return past, err
		}
		for _, row := range page.Rows {
			for at := range facts {
				fact, err := metriccache.Read(ctx, s.store, at, row.ID, now)
				if err != nil {
					return past, err
				}
				facts[at] = append(facts[at], fact)
			}
		}
		past.Tickets += len(page.Rows)
		past.Left = page.Total - past.Tickets
		more = past.Left > 0 && len(page.Rows) > 0 && (all || past.Tickets < pastLook)
	}
	kept, err := metrics.Called("sla")
	q := metrics.Question{Figure: kept, Period: metrics.Period{To: now.Add(time.Second)}, Now: now}
	before, _ := q.Answer(metrics.FactsOf(facts[s.desk]...))
	after, _ := q.Answer(metrics.FactsOf(facts[would]...))
	past.Kept, past.Would = before.Value, after.Value
	return past, err
}
