package service

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/itsm/monitoring/check"
	"holdfast/backend/itsm/monitoring/probe"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/scheduler"
)

const (
	checkInterval       = 5 * time.Second
	maxConcurrentProbes = 64
)

// checkRunner holds the state of the checks that this node runs for its site.
type checkRunner struct {
	mu      sync.Mutex
	watches map[record.ID]*check.Watch
}

// runChecks probes this site's checks that are due and records their results, if this node is the site's prober. It clears the alerts
// of checks that were archived or moved. Only committed checks are run, because anybody could have written a tentative one.
func runChecks(ctx context.Context, env *scheduler.Env) error {
	runner := scheduler.State[checkRunner](env)
	runner.mu.Lock()
	defer runner.mu.Unlock()
	records, site, now := env.Desk.CommittedRecords(), env.Site(), env.Now()
	checks, before := records.Find(check.Kind, nil), runner.watches
	runner.watches = map[record.ID]*check.Watch{}
	if len(checks)+len(before) == 0 || !isSiteProber(env, site, records) {
		return records.Err()
	}
	var probes sync.WaitGroup
	slots, errs := make(chan struct{}, maxConcurrentProbes), make([]error, len(checks))
	for i, state := range checks {
		if !records.AppliesToSite(state, check.FieldSite, site) {
			continue
		}
		watch := before[state.ID]
		if watch == nil || watch.Check != check.FromRecord(state) {
			watch = &check.Watch{
				Check: check.FromRecord(state), Site: site, History: check.HistoryOf(records.Get(historyID(env, state.ID, site))),
			}
		}
		delete(before, state.ID)
		if runner.watches[state.ID] = watch; watch.IsDue(now) {
			slots <- struct{}{}
			probes.Go(func() {
				defer func() { <-slots }()
				errs[i] = runCheck(ctx, env, state, watch, now)
			})
		}
	}
	probes.Wait()
	for id, watch := range before { // archived or moved to another site since the last run
		if state := records.Get(id); state != nil {
			errs = append(errs, RecordSignals(ctx, env, state, site, watch.ClearSignals()))
		}
	}
	return errors.Join(append(errs, records.Err())...)
}

// isSiteProber reports whether this node has the lowest id among the connected nodes of a site. Only that one runs the site's checks.
func isSiteProber(env *scheduler.Env, site string, records *desk.RecordCache) bool {
	own := env.Device
	for _, peer := range env.ConnectedNodes() {
		if bytes.Compare(peer[:], own[:]) > 0 {
			continue
		}
		if cmp.Or(identity.SitesOf(records.Get(identity.DeviceRecord(peer)))...) == site {
			return false
		}
	}
	return true
}

// historyID returns the id of the record in which this node keeps the results of the check with the given id at a site.
func historyID(env *scheduler.Env, id record.ID, site string) record.ID {
	return uuid.NewSHA1(id, []byte(site+env.Device.String()))
}

// runCheck probes one check. If the result is worth reporting, it records the signals, the history and the day's measurement.
func runCheck(ctx context.Context, env *scheduler.Env, state *record.State, watch *check.Watch, now time.Time) error {
	result := probe.Prober{}.Probe(ctx, watch.Check)
	if ctx.Err() != nil { // the node is shutting down; the check has not failed
		return nil
	}
	result.At, watch.Locale = now, env.Desk.Locale()
	signals, shouldReport := watch.Observe(result)
	if !shouldReport {
		return nil
	}
	if err := RecordSignals(ctx, env, state, watch.Site, signals); err != nil {
		return err
	}
	id := historyID(env, state.ID, watch.Site)
	system := desk.Actor{Site: watch.Site}
	history, err := env.Desk.Create(ctx, system, desk.Creation{
		ID: id, Kind: check.KindHistory,
		Fields: map[string]record.Value{check.FieldCheck: record.Ref(state.ID), check.FieldResults: watch.Value()},
	})
	if err == nil && !history.Shown(check.FieldResults).Equal(watch.Value()) {
		_, err = env.Desk.Edit(ctx, system, desk.Intent{
			Record: id, Mutations: []record.Mutation{history.SetMutation(check.FieldResults, watch.Value())},
		})
	}
	if err != nil {
		return err
	}
	watch.MarkReported()
	latencies := slices.DeleteFunc(slices.Sorted(slices.Values(watch.Hours[:])), func(milliseconds int) bool { return milliseconds <= 0 })
	if len(latencies) == 0 || len(state.Shown(alert.FieldService)) == 0 {
		return nil
	}
	// One measurement a day outlives the history: the median of its hours.
	_, err = env.Desk.Create(ctx, system, desk.Creation{
		ID: uuid.NewSHA1(id, []byte(now.UTC().Format(time.DateOnly))), Kind: reporting.KindMeasurement, Action: desk.ActionUpsert,
		Fields: map[string]record.Value{
			trait.FieldTitle: state.Shown(trait.FieldTitle), alert.FieldService: state.Shown(alert.FieldService),
			reporting.FieldMeasuredAt:   record.Instant(clock.At(now)),
			reporting.FieldMilliseconds: record.Integer(int64(latencies[len(latencies)/2])),
		},
	})
	return err
}
