// Package healthmonitor watches Holdfast's own sync nodes. Each node measures itself and sends the sample to all connected devices. The
// result is served to people, to Prometheus and to load balancers, and checks that keep failing raise alerts. See DESIGN.md.
package healthmonitor

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"holdfast/app/node/cluster"
	"holdfast/app/node/health"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
)

const (
	// observationsKey is the metadata key under which a device keeps the other nodes' latest samples, for a start without a connection.
	observationsKey = "health/observations"
	// roundsPerSave limits how often they are written while the program runs.
	roundsPerSave = 20
)

// Config is what New needs.
type Config struct {
	Cluster   *cluster.Service
	Env       *scheduler.Env
	Scheduler *scheduler.Scheduler
	Services  *site.Services
	Folder    string // the data folder
	// GatewayStatus returns the status of the gateway's certificate, or nil without HTTPS.
	GatewayStatus func() *health.GatewayStatus
	// BackupSchedule returns the state of this device's scheduled backups.
	BackupSchedule func() health.Schedule
}

// Monitor knows the health of the cluster as this device sees it. It is safe for concurrent use.
type Monitor struct {
	Config
	retries chan string // the jobs that other devices have asked this node to retry

	mu           sync.Mutex
	observations map[string]health.Observation // of the other nodes, by device id
	isUnsaved    bool
	lag          health.LagMeter

	roundMu  sync.Mutex
	streaks  health.Streaks
	failures health.Failures

	reportedBackup atomic.Pointer[time.Time]
}

// ReportedBackup returns the time of the newest backup that any node has reported, or nil before the first evaluation.
func (m *Monitor) ReportedBackup() *time.Time { return m.reportedBackup.Load() }

// New returns a monitor that receives samples and answers the routes of APIModule. It sends and raises nothing until its Job runs.
func New(c Config) *Monitor {
	m := &Monitor{Config: c, retries: make(chan string, maxWaitingRetries)}
	if raw, err := c.Env.Store.Meta(observationsKey); err != nil || json.Unmarshal(raw, &m.observations) != nil || m.observations == nil {
		m.observations = map[string]health.Observation{} // the next samples replace whatever was lost
	}
	c.Cluster.SubscribeToSamples(m.receive)
	c.Cluster.SubscribeToRetries(m.queueRetry)
	monitorOf(c.Services).Store(m)
	return m
}

// monitorOf returns the place where routes find the monitor of a site.
func monitorOf(services *site.Services) *atomic.Pointer[Monitor] {
	return site.SiteCache[atomic.Pointer[Monitor]](services)
}

// now returns the time without its monotonic reading, by which a sample from before a laptop's sleep would still look current.
func (m *Monitor) now() time.Time { return m.Env.Now().Round(0) }

// receive keeps another node's sample.
func (m *Monitor) receive(node record.DeviceID, encoded string) {
	if sample, isValid := health.ParseSample(encoded); isValid {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.observations[node.String()], m.isUnsaved = health.Observation{Sample: sample, At: m.now()}, true
	}
}

// Job returns the job that runs the rounds, and saves the received samples from time to time and at the end.
func (m *Monitor) Job() scheduler.Job {
	round := 0
	return scheduler.Job{
		Name: "health", Label: i18n.T("jobs.health", "Health checks"), On: scheduler.OnEveryDevice, Interval: health.Interval,
		Run: func(ctx context.Context, _ *scheduler.Env) error {
			if round++; round%roundsPerSave == 0 {
				m.save(ctx)
			}
			return m.RunRound(ctx)
		},
		Stopped: func() { m.save(context.Background()) },
	}
}

// RunRound measures this node, publishes the sample, and raises or clears the alerts that are due. It does nothing on other devices.
func (m *Monitor) RunRound(ctx context.Context) error {
	if !m.Cluster.Replica().IsNode() {
		return nil
	}
	m.roundMu.Lock()
	defer m.roundMu.Unlock()
	report, own, err := m.publish()
	if err != nil {
		return err
	}
	m.logChanges(*report, own)
	m.streaks.NextRound(m.now())
	if !m.Cluster.IsMember() || own.Disk.IsFull {
		return nil
	}
	return m.updateAlerts(ctx, report, own.IsLeader)
}

// publish is like evaluate on a node, and also sends the sample to the other devices. The caller holds roundMu.
func (m *Monitor) publish() (*health.Report, *health.Sample, error) {
	report, own, err := m.evaluate()
	if err != nil {
		return nil, nil, err
	}
	encoded, err := json.Marshal(own)
	if err == nil {
		m.Cluster.PublishSample(string(encoded))
	}
	return report, own, err
}

// logChanges logs each check that has begun to fail or passes again. The caller holds roundMu.
func (m *Monitor) logChanges(report health.Report, own *health.Sample) {
	report.Checks = append(slices.Clip(report.Checks), health.PageCheck(i18n.Text{}, own.HasFailedPage))
	for _, check := range m.failures.Update(&report) {
		log := m.Env.Log
		if check.Node != nil {
			log = log.With("node", check.Node.Name)
		}
		// The check is named in the message, because the log file leaves out text attributes.
		if check.State == health.Failing {
			log.Warn("the health check " + check.Name + " is failing")
		} else {
			log.Info("the health check " + check.Name + " passes again")
		}
	}
}

// evaluate returns the health of the cluster. A node first measures itself, and also returns that sample; other devices return nil.
// It also updates ReportedBackup.
func (m *Monitor) evaluate() (report *health.Report, own *health.Sample, err error) {
	nodes, err := m.Cluster.Nodes()
	if err == nil && m.Cluster.Replica().IsNode() {
		own, err = m.measure()
	}
	if err != nil {
		return nil, nil, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	now := m.now()
	// After the clock was set back, an observation from the future would make all current ones look stale.
	maps.DeleteFunc(m.observations, func(id string, observation health.Observation) bool {
		return observation.At.Sub(now) > health.Interval ||
			!slices.ContainsFunc(nodes, func(node health.Node) bool { return node.ID == id })
	})
	for i := range nodes {
		nodes[i].Observation = m.observations[nodes[i].ID]
		if own != nil && nodes[i].ID == m.Env.Device.String() {
			nodes[i].Observation = health.Observation{Sample: *own, At: now}
		}
	}
	report = health.Evaluate(nodes)
	m.reportedBackup.Store(new(report.LastBackup))
	return report, own, nil
}

// save writes the observations to the store's local metadata, if there are new ones. A failure is only logged.
func (m *Monitor) save(ctx context.Context) {
	m.mu.Lock()
	observations, isUnsaved := maps.Clone(m.observations), m.isUnsaved
	m.isUnsaved = false
	m.mu.Unlock()
	if !isUnsaved {
		return
	}
	raw, err := json.Marshal(observations)
	if err == nil {
		err = m.Env.Store.SetMeta(ctx, observationsKey, raw)
	}
	if err != nil {
		m.Env.Log.Warn("the last known health of the nodes could not be saved", "error", err)
	}
}
