package program

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/app/api"
	"holdfast/app/configsync"
	"holdfast/app/metriccache"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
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

// Effects says what the draft would change for open tickets once it is published.
func (c previewing) Effects(ctx context.Context, name, text string, all bool) (api.LevelEffects, error) {
	loaded, rules, err := c.DraftRules(ctx, name, text)
	if err != nil {
		return api.LevelEffects{}, err
	}
	would, err := c.site.newDesk(c.site.store, func() *desk.Rulebook { return rules })
	if err != nil {
		return api.LevelEffects{}, err
	}
	effects, err := c.site.effects(ctx, would, all)
	if err != nil || loaded.Clockwork == c.Words().Clockwork() {
		return effects, err
	}
	rules.At = nil // as if it had always been so
	effects.Past, err = c.site.pastLevels(ctx, would, all)
	return effects, err
}

// effects holds when open tickets are due against when they would be by another desk.
func (s *site) effects(ctx context.Context, would *desk.Desk, all bool) (api.LevelEffects, error) {
	tickets, now := s.tables.For(ticket.Incident), s.program.config.Wall()
	open := tickets.Having(map[string][]string{query.FacetPhase: {string(workflow.Open)}})
	rows := make([]query.Row, 0, len(open))
	for _, id := range open {
		if row, listed := tickets.Row(id); listed {
			rows = append(rows, row)
		}
	}
	effects := api.LevelEffects{Examples: []api.LevelEffect{}}
	for _, row := range configsync.PreviewRows(rows, all) {
		if ctx.Err() != nil {
			break
		}
		effects.Tickets++
		state, err := s.store.View(row.ID)
		if err != nil {
			return effects, err
		}
		if state == nil {
			continue
		}
		before, after := ticketservice.NextDue(s.desk, state), ticketservice.NextDue(would, state)
		if before == after {
			continue
		}
		if after != 0 && (before == 0 || after < before) {
			effects.Earlier++
			if !after.Time().After(now) && (before == 0 || before.Time().After(now)) {
				effects.Overdue++
			}
		} else {
			effects.Later++
		}
		effects.Examples = append(effects.Examples, api.LevelEffect{
			ID: row.ID.String(), Number: row.Number, Title: row.Title, Before: instantOf(before), After: instantOf(after),
		})
	}
	effects.Left = len(rows) - effects.Tickets
	slices.SortStableFunc(effects.Examples, func(a, b api.LevelEffect) int {
		return cmp.Or(byInstant(a.After, b.After), cmp.Compare(a.Number, b.Number))
	})
	effects.Examples = effects.Examples[:min(len(effects.Examples), effectsShown)]
	return effects, nil
}

func instantOf(stamp clock.Stamp) *time.Time {
	if stamp == 0 {
		return nil
	}
	at := stamp.Time()
	return &at
}

// byInstant puts those without an instant last.
func byInstant(a, b *time.Time) int {
	switch {
	case a == nil && b == nil:
		return 0
	case a == nil:
		return 1
	case b == nil:
		return -1
	}
	return a.Compare(*b)
}

const effectsShown = 20

// previewing adds the preview of SLAs to the configuration.
type previewing struct {
	*configsync.Service
	site *site
}
