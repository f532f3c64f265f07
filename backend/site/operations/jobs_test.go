package operations

import (
	"context"
	"errors"
	"testing"

	"holdfast/backend/scheduler"
)

// failingJob is a scheduler with one job, which fails in every run, on a device without other nodes.
type failingJob struct {
	OtherNodes
	failures int
}

func (*failingJob) NodeJobs() []BackgroundJob { return nil }

func (f *failingJob) Results() []scheduler.Result {
	return []scheduler.Result{{Job: &scheduler.Job{Name: "mail"}, Failures: f.failures}}
}

func (f *failingJob) RunJob(context.Context, string) error {
	f.failures++
	return errors.New("no route to the mail server")
}

func TestAJobFailsItsHealthCheckOnlyAfterASecondFailure(t *testing.T) {
	job := &failingJob{}
	jobs := &Jobs{Scheduler: job, OtherNodes: job, CheckPermission: func(string) error { return nil }}
	for run, want := range []int{0, 1} {
		if _, err := RunJob(t.Context(), jobs, "", "mail"); err != nil || len(jobs.Checks()) != want {
			t.Errorf("run %d leaves the checks %v: %v", run+1, jobs.Checks(), err)
		}
	}
	refusal := errors.New("not permitted")
	jobs.CheckPermission = func(string) error { return refusal }
	if _, err := RunJob(t.Context(), jobs, "", "mail"); !errors.Is(err, refusal) || job.failures != 2 {
		t.Errorf("without permission, the job has run %d times: %v", job.failures, err)
	}
}
