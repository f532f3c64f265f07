package healthmonitor

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

const (
	maxWaitingRetries = 16
	retryTimeout      = 20 * time.Second
	retryPollInterval = 50 * time.Millisecond
)

// RetryNodeJob asks another node to run its failed job again, and waits until it reports a new result. It fails with fault.Unavailable
// if none arrives within retryTimeout.
func (m *Monitor) RetryNodeJob(ctx context.Context, person record.ID, failed operations.BackgroundJob) error {
	const op = "healthmonitor.RetryNodeJob"
	node, err := site.ParseID(failed.Node)
	if err != nil {
		return err
	}
	m.Cluster.RequestRetry(person, node, failed.Name)
	ctx, cancel := context.WithTimeout(ctx, retryTimeout)
	defer cancel()
	for m.failuresOf(failed.Node, failed.Name) == failed.Failures {
		select {
		case <-time.After(retryPollInterval):
		case <-ctx.Done():
			return fault.New(fault.Unavailable, op, i18n.T(
				"jobs.noResultYet", "The node has not reported a result yet. If none appears, check the connection and try again.",
			))
		}
	}
	return nil
}

// failuresOf returns how often in a row a job had failed by a node's latest sample.
func (m *Monitor) failuresOf(node, name string) int {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, job := range m.observations[node].Jobs {
		if job.Name == name {
			return job.Failures
		}
	}
	return 0
}

func (m *Monitor) queueRetry(job string) {
	select {
	case m.retries <- job:
	default: // the requester is told that no result has arrived
	}
}

// ServeRetries runs the failed jobs that other devices ask for, one at a time, and publishes each result, until ctx ends.
func (m *Monitor) ServeRetries(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case name := <-m.retries:
			if slices.ContainsFunc(m.Scheduler.Results(), func(r scheduler.Result) bool { return r.Name == name && r.Err != nil }) {
				_ = m.Scheduler.RunJob(ctx, name) // the sample shows a failure
			}
			m.roundMu.Lock()
			_, _, _ = m.publish() // the next round reports a failure
			m.roundMu.Unlock()
		}
	}
}
