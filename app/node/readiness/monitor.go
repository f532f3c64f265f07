// Package readiness measures whether the responders of each continuity plan are ready for an outage. Each responder's device reports what
// it holds and whom it reaches, and every device compares those reports with its own records. See DESIGN.md.
package readiness

import (
	"context"
	"encoding/json"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"holdfast/app/node/cluster"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
)

const (
	// The keys in the store's local metadata: each device's latest report, and since when each gap has existed.
	reportPrefix = "readiness/report/"
	gapsKey      = "readiness/gaps"

	roundInterval = time.Minute
	// debounce collects edits and requests that arrive together, and so limits how often a device measures.
	debounce = time.Second
)

// Monitor measures this device, and knows the latest reports of the others. It is safe for concurrent use.
type Monitor struct {
	cluster  *cluster.Service
	replica  *cluster.Replica
	services *site.Services
	self     record.ID
	isServer bool
	wake     chan struct{}
	// lackedKey says that a report arrived before its device's record, as in a first sync, and must be asked for again.
	lackedKey atomic.Bool

	mu       sync.Mutex
	reports  map[record.ID]*signedReport
	check    check
	isAsked  bool                 // a check waits for this device's answer
	gapSince map[string]time.Time // by the key of a gap; replaced, never modified
	failed   []site.Check

	roundMu sync.Mutex // guards the rest
	probes  prober
	seen    position // at the last round
}

// position changes with every edit in the organisation's space, which holds all that a report is about.
type position struct {
	commit  uint64
	pending int
}

// check is the latest request for new reports, with the number of each device's report at that time.
type check struct {
	at      time.Time
	numbers map[record.ID]int64
}

// isUnanswered reports whether a device has sent no report since the check.
func (c check) isUnanswered(latest *signedReport) bool {
	return latest != nil && c.numbers[latest.Device] == latest.content.Number
}

// New returns a monitor with the reports of earlier runs, which answers the routes of APIModule. It needs its Job and Exchange to run.
func New(service *cluster.Service, services *site.Services, isServer bool) *Monitor {
	m := &Monitor{
		cluster: service, replica: service.Replica(), services: services, self: record.ID(services.Device), isServer: isServer,
		wake: make(chan struct{}, 1), reports: map[record.ID]*signedReport{},
	}
	// Whatever cannot be read counts as unknown until the next report or round.
	names, _ := m.replica.Store.MetaNames(reportPrefix)
	for _, name := range names {
		var stored signedReport
		raw, _ := m.replica.Store.Meta(name)
		if json.Unmarshal(raw, &stored) == nil && json.Unmarshal(stored.Body, &stored.content) == nil {
			m.reports[stored.Device] = &stored
		}
	}
	raw, _ := m.replica.Store.Meta(gapsKey)
	_ = json.Unmarshal(raw, &m.gapSince)
	monitorOf(services).Store(m)
	return m
}

// monitorOf returns the place where routes find the monitor of a site.
func monitorOf(services *site.Services) *atomic.Pointer[Monitor] {
	return site.SiteCache[atomic.Pointer[Monitor]](services)
}

// Job returns the job that measures this device and follows the gaps.
func (m *Monitor) Job() scheduler.Job {
	return scheduler.Job{
		Name: "outage-readiness", Label: i18n.T("jobs.outageReadiness", "Measuring outage readiness"), On: scheduler.OnEveryDevice,
		AtStart: true, Interval: roundInterval, Wake: m.wake, Debounce: debounce,
		Run:      func(ctx context.Context, env *scheduler.Env) error { return m.runRound(ctx, env, true) },
		OnChange: func(ctx context.Context, env *scheduler.Env) error { return m.runRound(ctx, env, false) },
	}
}

// runRound measures this device and updates the health checks. Unless it is due, it needs a change in the organisation's records.
func (m *Monitor) runRound(ctx context.Context, env *scheduler.Env, isDue bool) error {
	m.roundMu.Lock()
	defer m.roundMu.Unlock()
	at := position{env.Store.Frontier(record.Organisation).Commit, env.Store.PendingIn(record.Organisation)}
	if !isDue && at == m.seen {
		return nil
	}
	m.seen = at
	if m.lackedKey.Swap(false) {
		m.greet(everybody)
	}
	env.CatchUp(ctx)
	r := m.newReadContext()
	plans := usablePlans(r)
	if len(plans) > 0 {
		if err := m.measure(ctx, r, plans, at.commit); err != nil {
			return err
		}
	}
	return m.trackGaps(ctx, r, plans)
}

// newReadContext hides restricted records, because reports go to every device and all readers must get the same answer.
func (m *Monitor) newReadContext() *site.ReadContext {
	r := m.services.WithoutRestricted().NewReadContext()
	r.AsOf = r.AsOf.Round(0).UTC() // The monotonic reading stands still while a laptop sleeps.
	return r
}

// latest returns the latest report of each device, and the latest check.
func (m *Monitor) latest() (map[record.ID]*signedReport, check) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return maps.Clone(m.reports), m.check
}

// keep stores a report if it is its device's newest, and reports whether it is. After an error, it is known until the program ends.
func (m *Monitor) keep(ctx context.Context, signed *signedReport) (isNew bool, err error) {
	m.mu.Lock()
	known := m.reports[signed.Device]
	if isNew = known == nil || signed.content.Number > known.content.Number; isNew {
		m.reports[signed.Device] = signed
	}
	m.mu.Unlock()
	if !isNew {
		return false, nil
	}
	return true, m.save(ctx, reportPrefix+signed.Device.String(), signed)
}

func (m *Monitor) save(ctx context.Context, key string, value any) error {
	raw, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return m.replica.Store.SetMeta(ctx, key, raw)
}
