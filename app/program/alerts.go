package program

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"github.com/google/uuid"

	"holdfast/app/gateway"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/monitoring/alert"
)

// intake takes one call at a time: each has to find the alerts of the one before.
type intake struct {
	mu        sync.Mutex
	matcher   alert.Matcher
	revisions map[string]query.Edition // of the lists that the matcher is made of, by kind
}

// AlertsOf gives what takes the alerts of a source. Faults: fault.Forbidden (no such source, or not its token), fault.Unavailable.
func (p *Program) AlertsOf(source, token string) (gateway.TakeAlerts, error) {
	const op = "program.AlertsOf"
	p.mu.Lock()
	s := p.site
	p.mu.Unlock()
	if s == nil || s.sharing.node == nil {
		return nil, fault.New(fault.Unavailable, op, "This device is no sync node, or is still starting. Send alerts to a node.")
	}
	id, _ := uuid.Parse(source) // anything else is no source
	state, err := s.store.Committed(id)
	if err != nil {
		return nil, err
	}
	if !alert.Admits(alert.KindSource, state, token, p.config.Wall()) {
		return nil, fault.New(fault.Forbidden, op, "This is not the token of this source, or it has run out. Make a new one on the source's page.")
	}
	return func(ctx context.Context, signals []alert.Signal) error {
		return s.hear(ctx, state, state.Space.Site(), signals)
	}, nil
}

// hear writes down the signals of a source or a check, and returns once they are on the disk.
func (s *site) hear(ctx context.Context, origin *record.State, site string, signals []alert.Signal) error {
	s.intake.mu.Lock()
	defer s.intake.mu.Unlock()
	if slices.ContainsFunc(signals, func(one alert.Signal) bool { return one.Occurrence == "" }) { // the others find their alert by its id
		s.feed.catchUp(ctx)
	}
	matcher, err := s.matcher()
	if err := cmp.Or(ctx.Err(), err); err != nil {
		return err
	}
	for i := range signals {
		signals[i].Meaning = matcher.Meaning(&signals[i], origin)
	}
	drafts, err := s.desk.Heard(origin.ID, site, signals, s.program.config.Wall())
	for batch := range slices.Chunk(drafts, limit.BatchEdits) {
		if err == nil {
			_, err = s.sharing.masses.Append(ctx, batch...)
		}
	}
	return err
}

// matcher gives the rules as they are agreed, and the names as they are listed.
func (s *site) matcher() (*alert.Matcher, error) {
	m, shelf := &s.intake.matcher, s.desk.AgreedShelf()
	if s.intake.stale(s.tables.For(alert.KindRule)) {
		m.Rules = nil
		for _, rule := range shelf.All(alert.KindRule, nil) {
			m.Rules = append(m.Rules, alert.RuleOf(rule))
		}
	}
	if table := s.tables.For(asset.Asset); s.intake.stale(table) {
		m.Assets = namesIn(table)
	}
	if table := s.tables.For(catalog.Service); s.intake.stale(table) {
		m.Services = namesIn(table)
	}
	if shelf.Err() != nil {
		clear(s.intake.revisions)
	}
	return m, shelf.Err()
}

// stale reports whether a list has changed since this was last asked.
func (i *intake) stale(table *query.Table) bool {
	if i.revisions == nil {
		i.revisions = map[string]query.Edition{}
	}
	kind, now := table.Kinds()[0], table.Edition()
	before := i.revisions[kind]
	i.revisions[kind] = now
	return before != now
}

func namesIn(table *query.Table) alert.Names {
	names := alert.Names{}
	for _, id := range table.Having(map[string][]string{query.FacetPhase: {string(workflow.Open), string(workflow.Paused)}}) {
		if row, listed := table.Row(id); listed {
			names.Add(row.Title, id)
		}
	}
	return names
}
