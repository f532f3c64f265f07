package healthmonitor

import (
	"fmt"
	"time"

	"holdfast/app/node/health"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/scheduler"
	"holdfast/backend/site/operations"
)

// maxCauseLength keeps a sample below the size that devices accept.
const maxCauseLength = 240

// ownJobs returns the results that this node shares: those of the jobs that a laptop does not run itself, and all failures.
func (m *Monitor) ownJobs() (jobs []health.Job) {
	for _, result := range m.Scheduler.Results() {
		job := health.Job{Name: result.Name, At: max(result.At.Unix(), 0), Failures: result.Failures}
		switch {
		case result.Err != nil && result.SharesCause:
			job.Cause = fmt.Sprintf("%.*s", maxCauseLength, fault.SentenceOf(result.Err))
		case result.Err != nil:
			job.Code = string(fault.CodeOf(result.Err))
		case result.On == scheduler.OnEveryDevice:
			continue
		}
		jobs = append(jobs, job)
	}
	return jobs
}

// NodeJobs returns the results that the other nodes have shared recently.
func (m *Monitor) NodeJobs() (jobs []operations.BackgroundJob) {
	nodes, _ := m.Cluster.Nodes() // the health report shows that error
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, node := range nodes {
		seen := m.observations[node.ID]
		if node.ID == m.Env.Device.String() || m.now().Sub(seen.At).Abs() > health.StaleAfter {
			continue
		}
		for _, result := range seen.Jobs {
			job := operations.BackgroundJob{
				Name: result.Name, Node: node.ID, Failures: result.Failures,
				Label: i18n.T("jobs.onNode", "{{.job}} on {{.node}}", "job", m.Scheduler.Label(result.Name), "node", node.Name),
			}
			if result.At > 0 {
				job.LastRun = time.Unix(result.At, 0).UTC()
			}
			if result.Cause != "" {
				job.Cause = new(i18n.Verbatim(result.Cause))
			} else if result.Failures > 0 {
				job.Cause = new(i18n.T(
					"jobs.causeOnNode", "It failed with the error code “{{.code}}”. Open {{.node}} in a browser to see the cause.",
					"code", result.Code, "node", node.Name,
				))
			}
			jobs = append(jobs, job)
		}
	}
	return jobs
}
