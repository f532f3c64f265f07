package operations

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
)

// BackgroundJobs lists the jobs of this device, and then those that other nodes have reported.
type BackgroundJobs struct {
	Jobs []BackgroundJob `json:"jobs"`
}

// BackgroundJob is a job with the result of its last run.
type BackgroundJob struct {
	Name     string     `json:"name"`
	Label    i18n.Text  `json:"label"`
	LastRun  time.Time  `json:"lastRun,omitzero" doc:"absent if it has not run since the start"`
	Cause    *i18n.Text `json:"cause,omitempty" doc:"why the last run failed; absent if it succeeded"`
	Node     string     `json:"node,omitempty" doc:"the id of the node that runs it; absent for this device"`
	Failures int        `json:"-"` // in a row
}

// OtherNodes lists the results of jobs that other nodes have shared, and has a failed one run again on a person's behalf.
type OtherNodes interface {
	NodeJobs() []BackgroundJob
	RetryNodeJob(ctx context.Context, person record.ID, failed BackgroundJob) error
}

// Scheduler runs this device's jobs.
type Scheduler interface {
	Results() []scheduler.Result
	RunJob(ctx context.Context, name string) error
}

// Jobs lists and runs background jobs for a person.
type Jobs struct {
	Scheduler       Scheduler
	OtherNodes      OtherNodes
	Person          record.ID
	CheckPermission func(permission string) error
}

// ListJobs returns the jobs with their last results. It needs the permission to manage the cluster.
func ListJobs(_ context.Context, r *Jobs) (BackgroundJobs, error) {
	if err := r.CheckPermission(policy.ClusterManage); err != nil {
		return BackgroundJobs{}, err
	}
	return BackgroundJobs{Jobs: allJobs(r)}, nil
}

func allJobs(v *Jobs) (jobs []BackgroundJob) {
	for _, result := range v.Scheduler.Results() {
		job := BackgroundJob{Name: result.Name, Label: result.Label, LastRun: result.At, Failures: result.Failures}
		if result.Err != nil {
			job.Cause = new(fault.MessageOf(result.Err))
		}
		jobs = append(jobs, job)
	}
	return append(jobs, v.OtherNodes.NodeJobs()...)
}

// RunJob runs one of this device's jobs now, and returns the list with its result. It fails with fault.NotFound for any other job.
// Given the id of another node, it retries the job there instead, unless it is no longer listed as failed.
func RunJob(ctx context.Context, r *Jobs, node, name string) (BackgroundJobs, error) {
	list, err := ListJobs(ctx, r)
	if err != nil {
		return list, err
	}
	i := slices.IndexFunc(list.Jobs, func(job BackgroundJob) bool { return job.Name == name && job.Node == node })
	if node != "" {
		if i >= 0 && list.Jobs[i].Failures > 0 {
			err = r.OtherNodes.RetryNodeJob(ctx, r.Person, list.Jobs[i])
		}
		return BackgroundJobs{Jobs: allJobs(r)}, err
	}
	if i < 0 {
		return list, fault.New(fault.NotFound, "site.RunJob", i18n.T(
			"jobs.notHere", "This job does not run on this device. Reload the list of background jobs.",
		))
	}
	_ = r.Scheduler.RunJob(ctx, name) // the list shows a failure
	return ListJobs(ctx, r)
}

// jobFailuresTolerated is how many runs in a row may fail without a health check failing. A change of leader can interrupt any one run.
const jobFailuresTolerated = 1

// Checks returns a failed check for each job that keeps failing. Everybody sees those, so they leave out the cause.
func (v *Jobs) Checks() (checks []site.Check) {
	for _, result := range allJobs(v) {
		if result.Failures > jobFailuresTolerated {
			checks = append(checks, site.Check{Name: "background_job", About: result.Name, Count: result.Failures, Sentence: i18n.T(
				"jobs.failing", "The background job “{{.job}}” keeps failing. An administrator finds the cause under Administration → Health.",
				"job", result.Label,
			)})
		}
	}
	return checks
}
