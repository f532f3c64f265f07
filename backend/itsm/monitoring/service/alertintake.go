package service

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/scheduler"
)

// alertIntake serialises the recording of signals, because each call must find the alerts of the previous one.
type alertIntake struct {
	mu        sync.Mutex
	matcher   alert.Matcher
	revisions map[string]query.Version // of the lists that the matcher was built from, by kind
}

// AuthorizeAlertSource returns the committed record of an alert source. It fails with fault.Forbidden if there is no such source, or if
// the token is wrong or has expired.
func AuthorizeAlertSource(env *scheduler.Env, source, token string) (*record.State, error) {
	const op = "program.AlertsOf"
	id, _ := uuid.Parse(source) // anything else is no source
	state, err := env.Store.Committed(id)
	if err != nil {
		return nil, err
	}
	if !alert.IsTokenValid(alert.KindSource, state, token, env.Now()) {
		return nil, fault.New(
			fault.Forbidden, op,
			i18n.T(
				"monitoring.invalidToken",
				"The token is not valid for this alert source, or has expired. Generate a new token on the source's page.",
			),
		)
	}
	return state, nil
}

// RecordSignals classifies the signals in place, turns them into edits of alerts, and returns once those are on disk. origin is the alert
// source or check that sent them. New alerts belong to site, unless a signal's "site" label names another.
func RecordSignals(ctx context.Context, env *scheduler.Env, origin *record.State, site string, signals []alert.Signal) error {
	in := scheduler.State[alertIntake](env)
	in.mu.Lock()
	defer in.mu.Unlock()
	// Signals with an occurrence find their alert by its id, so they do not need current lists.
	if slices.ContainsFunc(signals, func(signal alert.Signal) bool { return signal.Occurrence == "" }) {
		env.CatchUp(ctx)
	}
	matcher, err := in.currentMatcher(env)
	if err := cmp.Or(ctx.Err(), err); err != nil {
		return err
	}
	for i := range signals {
		signals[i].Classification = matcher.Classify(&signals[i], origin)
	}
	drafts, err := AlertEdits(env.Desk, origin.ID, site, signals, env.Now())
	for batch := range slices.Chunk(drafts, limit.BatchEdits) {
		if err == nil {
			_, err = env.Paced.Append(ctx, batch...)
		}
	}
	return err
}

// ClearAlert clears a firing alert as of now, for a caller that has the alert but not the signal that raised it.
func ClearAlert(ctx context.Context, env *scheduler.Env, state *record.State) error {
	_, err := env.Paced.Append(ctx, record.Draft{
		Space: state.Space, Action: actionAlert, Mutations: []record.Mutation{clearMutation(state, env.Now())},
	})
	return err
}

// currentMatcher returns the matcher that classifies incoming alerts, using the committed alert rules and the names of active assets and
// services. It reloads only the parts that have changed since the last call.
func (in *alertIntake) currentMatcher(env *scheduler.Env) (*alert.Matcher, error) {
	m, records := &in.matcher, env.Desk.CommittedRecords()
	if in.hasChanged(env.Tables.For(alert.KindRule)) {
		m.Rules = nil
		for _, rule := range records.Find(alert.KindRule, nil) {
			m.Rules = append(m.Rules, alert.RuleOf(rule))
		}
	}
	if table := env.Tables.For(asset.Asset); in.hasChanged(table) {
		m.Assets = activeNames(table)
	}
	if table := env.Tables.For(catalog.Service); in.hasChanged(table) {
		m.Services = activeNames(table)
	}
	if records.Err() != nil {
		clear(in.revisions)
	}
	return m, records.Err()
}

// hasChanged reports whether a table has changed since the last call for it, and remembers its current version.
func (in *alertIntake) hasChanged(table *query.Table) bool {
	if in.revisions == nil {
		in.revisions = map[string]query.Version{}
	}
	kind, now := table.Kinds()[0], table.Version()
	before := in.revisions[kind]
	in.revisions[kind] = now
	return before != now
}

// activeNames indexes the titles of a table's open and paused records.
func activeNames(table *query.Table) alert.NameIndex {
	names := alert.NameIndex{}
	for _, id := range table.Matching(map[string][]string{query.FacetPhase: {string(workflow.Open), string(workflow.Paused)}}) {
		if row, listed := table.Row(id); listed {
			names.Add(row.Title, id)
		}
	}
	return names
}
