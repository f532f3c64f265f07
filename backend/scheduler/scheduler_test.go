package scheduler

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

type fakeRaft struct {
	leads   bool
	stopped atomic.Bool
	changes chan struct{}
}

func (r *fakeRaft) IsLeader() bool                               { return r.leads }
func (r *fakeRaft) IsDeciding() bool                             { return r.leads && !r.stopped.Load() }
func (r *fakeRaft) LeadershipChanges() (<-chan struct{}, func()) { return r.changes, func() {} }

// runLog records the order in which jobs run.
type runLog struct {
	mu    sync.Mutex
	names []string
}

func (l *runLog) job(name string, on Placement, interval time.Duration) Job {
	return Job{Name: name, On: on, Interval: interval, Run: func(context.Context, *Env) error {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.names = append(l.names, name)
		return nil
	}}
}

// expect waits until the scheduler is idle, and checks which jobs have run since the last call.
func (l *runLog) expect(t *testing.T, when string, want ...string) {
	t.Helper()
	synctest.Wait()
	l.mu.Lock()
	defer l.mu.Unlock()
	if !slices.Equal(l.names, want) {
		t.Errorf("%s: ran %v, want %v", when, l.names, want)
	}
	l.names = nil
}

// start runs jobs until the test ends. A nil raft stands for a desktop.
func start(t *testing.T, raft Raft, jobs ...Job) *Scheduler {
	s := New(Config{Env: &Env{Now: time.Now, Log: slog.New(slog.DiscardHandler)}, Jobs: jobs, Pending: NewQueue(nil, time.Now())})
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	if raft != nil {
		s.StartLeaderJobs(t.Context(), raft, &running)
	}
	s.StartLocalJobs(t.Context(), &running)
	return s
}

func TestTheRoundRunsInOrderAtTheStartOnTicksAndOnNewLeadership(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log runLog
		raft := &fakeRaft{leads: true, changes: make(chan struct{})}
		failing := Job{Name: "failing", Run: func(context.Context, *Env) error { return errors.New("failed") }}
		s := start(t, raft, log.job("first", OnLeader, 0), failing, log.job("second", OnLeader, 0))
		log.expect(t, "at the start", "first", "second")
		s.pending.wake()
		log.expect(t, "after new pending work")
		time.Sleep(roundInterval)
		log.expect(t, "after a tick", "first", "second")
		raft.changes <- struct{}{}
		log.expect(t, "after a change of leadership", "first", "second")
	})
}

func TestAStoppedLeaderRunsItsRoundAsSoonAsItDecidesAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log runLog
		raft := &fakeRaft{leads: true}
		raft.stopped.Store(true)
		s := start(t, raft, log.job("round", OnLeader, 0))
		s.pending.wake()
		time.Sleep(time.Second)
		log.expect(t, "while it is stopped")
		raft.stopped.Store(false)
		time.Sleep(stoppedRetryInterval)
		log.expect(t, "after the stop", "round")
		time.Sleep(time.Second)
		log.expect(t, "before the next tick")
	})
}

func TestJobsRunOnlyWhereTheyBelong(t *testing.T) {
	for name, c := range map[string]struct {
		raft Raft
		want []string
	}{
		"desktop":  {nil, []string{"everywhere"}},
		"follower": {&fakeRaft{}, []string{"everywhere", "node"}},
		"leader":   {&fakeRaft{leads: true}, []string{"leader", "everywhere", "node", "leader"}},
	} {
		synctest.Test(t, func(t *testing.T) {
			var log runLog
			start(t, c.raft,
				log.job("everywhere", OnEveryDevice, 3*time.Second), log.job("node", OnNodes, 4*time.Second),
				log.job("leader", OnLeader, 5*time.Second))
			time.Sleep(5 * time.Second)
			log.expect(t, name, c.want...)
		})
	}
}

func TestJobsCanBeRunOnDemand(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log runLog
		s := start(t, &fakeRaft{leads: true}, log.job("leader", OnLeader, time.Hour), log.job("node", OnNodes, time.Hour))
		log.expect(t, "at the start", "leader")
		if err := errors.Join(s.RunLeaderJobs(t.Context()), s.RunJob(t.Context(), "node")); err != nil {
			t.Fatal(err)
		}
		log.expect(t, "on demand", "leader", "node")
		if s.RunJob(t.Context(), "unknown") == nil {
			t.Error("an unknown job was accepted")
		}
	})
}

func TestAFailedJobIsRetriedAfterGrowingPauses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began, runs := time.Now(), make(chan time.Duration, 10)
		start(t, nil, Job{Name: "purge", On: OnEveryDevice, AtStart: true, Retry: time.Second, Run: func(context.Context, *Env) error {
			if runs <- time.Since(began); len(runs) < 5 {
				return errors.New("the file is in use")
			}
			return nil
		}})
		time.Sleep(time.Hour)
		for _, seconds := range []time.Duration{0, 1, 5, 21, 81} {
			if got := <-runs; got != seconds*time.Second {
				t.Errorf("a run came after %s, want %d s", got, seconds)
			}
		}
		if len(runs) > 0 {
			t.Error("the job was repeated after its success")
		}
	})
}

func TestWorkersFollowTheirSettingsAndTheLeadership(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log runLog
		var version atomic.Int32
		raft := &fakeRaft{leads: true}
		s := start(t, raft, Job{Name: "mail", Pause: time.Second, Workers: func(context.Context) (Workers, error) {
			return Workers{version.Load(): func(ctx context.Context) error {
				_ = log.job("start", OnLeader, 0).Run(ctx, nil)
				<-ctx.Done()
				return log.job("stop", OnLeader, 0).Run(ctx, nil)
			}}, nil
		}})
		expect := func(when string, want ...string) {
			time.Sleep(5 * time.Second)
			log.expect(t, when, want...)
		}
		expect("at the start", "start")
		version.Add(1)
		request, end := context.WithCancel(t.Context())
		if err := s.RunJob(request, "mail"); err != nil {
			t.Error(err)
		}
		end()
		expect("after new settings", "stop", "start")
		raft.stopped.Store(true)
		expect("without the leadership", "stop")
		raft.stopped.Store(false)
		expect("as the leader again", "start")
	})
}
