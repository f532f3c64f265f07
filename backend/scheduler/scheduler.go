package scheduler

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"holdfast/backend/core/i18n"
)

// roundInterval is how often the leader runs its round, which also retries the pending work that failed.
const roundInterval = time.Minute

// stoppedRetryInterval is how often a leader that may not decide edits checks whether it may again. A new leader is stopped for a moment
// whenever a peer has seen a commit before it has, and nothing signals the end of that.
const stoppedRetryInterval = 250 * time.Millisecond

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
	// IsLeader reports whether this member leads, even if it may not decide edits yet.
	IsLeader() bool
	// IsDeciding reports whether this member leads and is ready to decide edits.
	IsDeciding() bool
	LeadershipChanges() (changes <-chan struct{}, done func())
}

// Scheduler runs the jobs of one open site.
type Scheduler struct {
	env          *Env
	jobs         []Job // the first one proposes the pending work
	pending      *Queue
	lastRecovery func() time.Time
	timers       Timers
	raft         Raft // nil unless this device is a sync node

	mu      sync.Mutex
	results map[string]Result // by job name
}

// New returns a scheduler that runs nothing yet.
func New(c Config) *Scheduler {
	if c.Timers == nil {
		c.Timers = systemTimers{}
	}
	s := &Scheduler{env: c.Env, pending: c.Pending, lastRecovery: c.LastRecovery, timers: c.Timers, results: map[string]Result{}}
	followUp := Job{
		Name: "follow-up", Label: i18n.T("jobs.followUp", "Automation rules and follow-up edits"),
		Run: func(ctx context.Context, _ *Env) error { return s.proposePendingWork(ctx) },
	}
	s.jobs = append([]Job{followUp}, c.Jobs...)
	return s
}

// StartLeaderJobs starts goroutines for the leader's jobs and adds them to the wait group. They idle while this node is not the active Raft
// leader, and end with ctx. A sync node calls it once, before any other method.
func (s *Scheduler) StartLeaderJobs(ctx context.Context, raft Raft, running *sync.WaitGroup) {
	s.raft = raft
	running.Go(func() { s.runRounds(ctx) })
	for _, job := range s.jobs {
		switch {
		case job.On != OnLeader || job.isInRound():
		case job.OnChange != nil:
			running.Go(func() { s.runOnChanges(ctx, &job) })
		default:
			running.Go(func() { s.runOnTicks(ctx, &job) })
		}
	}
}

// StartLocalJobs starts a goroutine for each job that this device runs whether or not it is the Raft leader, and adds it to the wait group.
// They end with ctx.
func (s *Scheduler) StartLocalJobs(ctx context.Context, running *sync.WaitGroup) {
	for _, job := range s.jobs {
		if job.On != OnLeader && s.runsHere(&job) {
			running.Go(func() { s.runWithPauses(ctx, &job) })
		}
	}
}

// RunLeaderJobs proposes the pending work and runs each of the leader's jobs now, in the order of registration, without waiting for
// their timers. It does nothing unless this device decides edits.
func (s *Scheduler) RunLeaderJobs(ctx context.Context) error {
	if !s.isDeciding() {
		return nil
	}
	var errs []error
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

// isDeciding reports whether this device is the Raft leader and is ready to commit or park edits.
func (s *Scheduler) isDeciding() bool { return s.raft != nil && s.raft.IsDeciding() }

// runsHere reports whether this device may run a job now. Job.On restricts it to the active Raft leader or to sync nodes, or allows any
// device.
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

// run runs a job once, unless it does not belong on this device at the moment.
func (s *Scheduler) run(ctx context.Context, job *Job) error {
	if !s.runsHere(job) {
		return nil
	}
	return s.noteResult(ctx, job, job.Run(ctx, s.env))
}

// logFailure logs err, unless the scheduler is shutting down.
func (s *Scheduler) logFailure(ctx context.Context, message string, err error) {
	if err != nil && ctx.Err() == nil {
		s.env.Log.Error(message, "error", err)
	}
}

// runRounds proposes pending work as soon as it is queued, until ctx ends. At the start, every roundInterval and on each leadership
// change it also runs the leader's jobs that have no interval of their own. A stopped leader catches up as soon as it decides again.
func (s *Scheduler) runRounds(ctx context.Context) {
	leadership, done := s.raft.LeadershipChanges()
	defer done()
	ticks := s.timers.Tick(roundInterval)
	for due := true; ; {
		var retry <-chan time.Time
		if s.isDeciding() {
			s.runRound(ctx, due)
			due = false
		} else if s.raft.IsLeader() {
			retry = s.timers.After(stoppedRetryInterval)
		}
		select {
		case <-ctx.Done():
			return
		case <-s.pending.added:
		case <-retry:
		case <-leadership:
			due = true
		case <-ticks:
			due = true
		}
	}
}

// runRound proposes the pending work and, if withJobs is true, runs the leader's jobs that have no interval of their own. Errors are
// logged.
func (s *Scheduler) runRound(ctx context.Context, withJobs bool) {
	var errs []error
	for i, job := range s.jobs {
		if i == 0 || withJobs && job.isInRound() {
			errs = append(errs, s.run(ctx, &job))
		}
	}
	s.logFailure(ctx, "some follow-up work of an edit failed; retrying", errors.Join(errs...))
}

// runOnTicks runs a job immediately and then once every job.Interval, until ctx ends. Errors are logged.
func (s *Scheduler) runOnTicks(ctx context.Context, job *Job) {
	ticks := s.timers.Tick(job.Interval)
	for {
		s.logFailure(ctx, job.Failure, s.run(ctx, job))
		select {
		case <-ctx.Done():
			return
		case <-ticks:
		}
	}
}

// runOnChanges calls a job's OnChange after each change of the store, and its Run at a fixed rate. A run that falls due while this
// node does not decide is made up for when it does.
func (s *Scheduler) runOnChanges(ctx context.Context, job *Job) {
	changes := s.env.Store.Subscribe(1)
	defer changes.Close()
	ticks := s.timers.Tick(job.Interval)
	for isDue := false; ; {
		select {
		case <-ctx.Done():
			return
		case <-changes.C():
		case <-ticks:
			isDue = true
		}
		if !s.sleep(ctx, job.Debounce) {
			return
		}
		switch {
		case !s.isDeciding():
		case isDue:
			s.logFailure(ctx, job.Failure, s.run(ctx, job))
			isDue = false
		default:
			if err := job.OnChange(ctx, s.env); err != nil { // its success would not show that the whole job works
				s.logFailure(ctx, job.Failure, s.noteResult(ctx, job, err))
			}
		}
	}
}

// runWithPauses runs a job repeatedly until ctx ends, waiting for its interval before each run. Errors are logged.
func (s *Scheduler) runWithPauses(ctx context.Context, job *Job) {
	for s.sleep(ctx, job.Interval) {
		s.logFailure(ctx, job.Failure, s.noteResult(ctx, job, job.Run(ctx, s.env)))
	}
}

// sleep waits for d. It returns false if ctx ended first.
func (s *Scheduler) sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-s.timers.After(d):
		return true
	}
}
