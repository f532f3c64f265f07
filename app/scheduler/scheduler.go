package scheduler

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"
)

// roundInterval is how often the leader runs its round, which also retries the pending work that failed.
const roundInterval = time.Minute

// Config is what a Scheduler needs.
type Config struct {
	Env     *Env
	Jobs    []Job
	Pending *Queue
	// LastRecovery returns when the cluster was last recovered, or the zero time if it never was.
	LastRecovery func() time.Time
	Timers       Timers // nil: the system's
}

// Raft is this device's member of the Raft cluster.
type Raft interface {
	// IsDeciding reports whether this member leads and is ready to decide edits.
	IsDeciding() bool
	LeadershipChanges() (changes <-chan struct{}, done func())
}

// Scheduler runs the jobs of one open site.
type Scheduler struct {
	env          *Env
	jobs         []Job
	pending      *Queue
	lastRecovery func() time.Time
	timers       Timers
	raft         Raft // nil unless this device is a sync node
}

// New returns a scheduler that runs nothing yet.
func New(c Config) *Scheduler {
	if c.Timers == nil {
		c.Timers = systemTimers{}
	}
	return &Scheduler{env: c.Env, jobs: c.Jobs, pending: c.Pending, lastRecovery: c.LastRecovery, timers: c.Timers}
}

// StartLeaderJobs starts the leader's jobs in running. They idle while raft does not decide, and end with life.
// A sync node calls it once, before any other method.
func (s *Scheduler) StartLeaderJobs(life context.Context, raft Raft, running *sync.WaitGroup) {
	s.raft = raft
	running.Go(func() { s.runRounds(life) })
	for _, job := range s.jobs {
		switch {
		case job.On != OnLeader || job.isInRound():
		case job.OnChange != nil:
			running.Go(func() { s.runOnChanges(life, &job) })
		default:
			running.Go(func() { s.runOnTicks(life, &job) })
		}
	}
}

// StartLocalJobs starts in running the jobs that this device runs whether or not it leads. They end with life.
func (s *Scheduler) StartLocalJobs(life context.Context, running *sync.WaitGroup) {
	for _, job := range s.jobs {
		if job.On != OnLeader && s.runsHere(&job) {
			running.Go(func() { s.runWithPauses(life, &job) })
		}
	}
}

// RunLeaderJobs proposes the pending work and runs each of the leader's jobs now, in the order of registration, without waiting for
// their timers. It does nothing unless this device decides edits.
func (s *Scheduler) RunLeaderJobs(ctx context.Context) error {
	errs := []error{s.proposePendingWork(ctx)}
	for _, job := range s.jobs {
		if job.On == OnLeader {
			errs = append(errs, s.run(ctx, &job))
		}
	}
	return errors.Join(errs...)
}

// RunJob runs one job now, unless it belongs on another device. It fails if no job has the name.
func (s *Scheduler) RunJob(ctx context.Context, name string) error {
	for _, job := range s.jobs {
		if job.Name == name {
			return s.run(ctx, &job)
		}
	}
	return fmt.Errorf("scheduler: there is no job %q", name)
}

func (s *Scheduler) isDeciding() bool { return s.raft != nil && s.raft.IsDeciding() }

// runsHere reports whether the job's placement matches this device at the moment.
func (s *Scheduler) runsHere(job *Job) bool {
	switch job.On {
	case OnLeader:
		return s.isDeciding()
	case OnNodes:
		return s.raft != nil
	default:
		return true
	}
}

func (s *Scheduler) run(ctx context.Context, job *Job) error {
	if !s.runsHere(job) {
		return nil
	}
	return job.Run(ctx, s.env)
}

// logFailure logs err, unless the scheduler is shutting down.
func (s *Scheduler) logFailure(life context.Context, message string, err error) {
	if err != nil && life.Err() == nil {
		s.env.Log.Error(message, "error", err)
	}
}

// runRounds proposes pending work as soon as it is queued, and follows it with the jobs of the round when they are due.
func (s *Scheduler) runRounds(life context.Context) {
	leadership, done := s.raft.LeadershipChanges()
	defer done()
	ticks := s.timers.Tick(roundInterval)
	for due := true; ; {
		errs := []error{s.proposePendingWork(life)}
		for _, job := range s.jobs {
			if due && job.isInRound() {
				errs = append(errs, s.run(life, &job))
			}
		}
		s.logFailure(life, "what follows from a change could not all be done; it is tried again", errors.Join(errs...))
		select {
		case <-life.Done():
			return
		case <-s.pending.added:
			due = false
		case <-leadership:
			due = true
		case <-ticks:
			due = true
		}
	}
}

// runOnTicks runs a job now and then at a fixed rate.
func (s *Scheduler) runOnTicks(life context.Context, job *Job) {
	ticks := s.timers.Tick(job.Interval)
	for {
		s.logFailure(life, job.Failure, s.run(life, job))
		select {
		case <-life.Done():
			return
		case <-ticks:
		}
	}
}

// runOnChanges calls a job's OnChange after each change of the store, and its Run at a fixed rate. A run that falls due while this
// node does not decide is made up for when it does.
func (s *Scheduler) runOnChanges(life context.Context, job *Job) {
	changes := s.env.Store.Subscribe(1)
	defer changes.Close()
	ticks := s.timers.Tick(job.Interval)
	for next := job.OnChange; ; {
		select {
		case <-life.Done():
			return
		case <-changes.C():
		case <-ticks:
			next = job.Run
		}
		if !s.sleep(life, job.Debounce) {
			return
		}
		if s.isDeciding() {
			s.logFailure(life, job.Failure, next(life, s.env))
			next = job.OnChange
		}
	}
}

// runWithPauses waits for a job's interval before each run.
func (s *Scheduler) runWithPauses(life context.Context, job *Job) {
	for s.sleep(life, job.Interval) {
		s.logFailure(life, job.Failure, job.Run(life, s.env))
	}
}

// sleep waits for d. It returns false if life ended first.
func (s *Scheduler) sleep(life context.Context, d time.Duration) bool {
	select {
	case <-life.Done():
		return false
	case <-s.timers.After(d):
		return true
	}
}
