package scheduler

import (
	"context"
	"time"

	"holdfast/backend/core/i18n"
)

// Result says how a job's last run on this device ended. Results are kept in memory only.
type Result struct {
	Name  string
	Label i18n.Text
	// At is when the run ended. It is zero if the job has not run since the site was opened.
	At  time.Time
	Err error
	// Failures counts the runs that have failed since the last successful one.
	Failures int
}

// Results returns the last result of each job that belongs on this device now, in the order of registration.
func (s *Scheduler) Results() (results []Result) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, job := range s.jobs {
		if s.runsHere(&job) {
			result := s.results[job.Name]
			result.Name, result.Label = job.Name, job.Label
			results = append(results, result)
		}
	}
	return results
}

// noteResult records how a run of a job ended, and returns err. A run that was cancelled says nothing about the job.
func (s *Scheduler) noteResult(ctx context.Context, job *Job, err error) error {
	if ctx.Err() != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	result := Result{At: s.env.Now(), Err: err}
	if err != nil {
		result.Failures = s.results[job.Name].Failures + 1
	}
	s.results[job.Name] = result
	return err
}
