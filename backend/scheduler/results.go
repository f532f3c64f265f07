package scheduler

import (
	"context"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Result says how a job's last run on this device ended. Results are kept in memory only.
type Result struct {
	*Job
	// At is when the run ended. It is zero if the job has not run since the site was opened.
	At  time.Time
	Err error
	// Failures counts the runs that have failed since the last successful one.
	Failures int
}

// Results returns the last result of each job that belongs on this device now, in the order of registration.
func (s *Scheduler) Results() (results []Result) {
	for _, r := range s.runners() {
		if r.runsHere() {
			results = append(results, r.lastResult())
		}
	}
	return results
}

// Label returns the label of a job, wherever it runs. A job of another release is called by its name.
func (s *Scheduler) Label(name string) i18n.Text {
	if r := s.find(name); r != nil {
		return r.Label
	}
	return i18n.Verbatim(name)
}

// FailureOf returns the error of a job that has failed for one of its subjects, such as a mailbox.
func FailureOf(subject string, code fault.Code, cause i18n.Text) error {
	return fault.New(code, "scheduler.FailureOf", i18n.Join(": ", i18n.Verbatim(subject), cause))
}

// SetFault makes each run of a registered job fail with err instead of working, until it is called with nil. It is for tests.
func (s *Scheduler) SetFault(name string, err error) {
	r := s.find(name)
	s.mu.Lock()
	defer s.mu.Unlock()
	r.fault = err
}

func (r *runner) lastResult() Result {
	r.scheduler.mu.Lock()
	defer r.scheduler.mu.Unlock()
	return r.result
}

// noteResult records how a run ended, and logs a new failure. A run that was cancelled says nothing about the job.
func (r *runner) noteResult(ctx context.Context, err error) {
	if ctx.Err() != nil {
		return
	}
	s := r.scheduler
	s.mu.Lock()
	defer s.mu.Unlock()
	before := r.result
	r.result = Result{Job: &r.Job, At: s.env.Now(), Err: err}
	if err == nil {
		return
	}
	r.result.Failures = before.Failures + 1
	if r.Name != "" && (before.Err == nil || fault.CodeOf(before.Err) != fault.CodeOf(err)) {
		// The job is named in the message, because the log file leaves out text attributes.
		s.env.Log.Error("the background job "+r.Name+" failed; retrying", "error", err)
	}
}
