// Package scheduler runs the work that nobody asks for directly: follow-up edits that committed records call for, and jobs that time
// brings about. It knows no ITSM area; areas register their jobs in their modules.
package scheduler

import (
	"context"
	"log/slog"
	"reflect"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// Placement says on which devices a job runs.
type Placement int

const (
	// OnLeader jobs run only on the node that currently decides edits, so one device of the cluster runs them at a time.
	OnLeader Placement = iota
	// OnNodes jobs run on every sync node.
	OnNodes
	// OnEveryDevice jobs run on nodes and desktops.
	OnEveryDevice
)

// Job is work that is repeated in the background. A job that needs memory between its runs gets it from State.
type Job struct {
	Name string
	// Label names the job in Health.
	Label i18n.Text
	On    Placement

	// Applies, if set, says whether this device has any use for the job at the moment.
	Applies func() bool

	// Interval runs the job at a fixed rate, and Pause with that much time between runs. A leader's job with a Pause is cancelled when the
	// leadership is lost. One with neither joins the leader's round: those jobs run one after the other, in the order of registration, at
	// the start, once a minute and whenever the leadership changes.
	Interval, Pause time.Duration
	// Retry, if set, is the pause after a failure. With further failures it grows to a minute.
	Retry time.Duration
	// AtStart runs the job before the first wait. It is implied for a leader's job without OnChange.
	AtStart bool
	// Wake starts a run at once.
	Wake <-chan struct{}

	// Run does the work that is due. It must be safe to call again after an error and, in a leader's job without a Pause, beside another
	// call of itself.
	Run func(ctx context.Context, env *Env) error
	// Workers takes the place of Run for work that is done side by side, such as reading each mailbox. Its result counts even with an
	// error. Each worker is repeated by Pause and Retry until its key is no longer returned.
	Workers func(ctx context.Context) (Workers, error)
	// Stopped, if set, is called after the job has been cancelled.
	Stopped func()

	// OnChange, if set, is called after the store has changed, unless Run is due.
	// Both wait for Debounce first, so that edits that arrive together are handled together.
	OnChange func(ctx context.Context, env *Env) error
	Debounce time.Duration

	// SharesCause says that every device may learn why the job failed. Other causes can name folders or restricted records.
	SharesCause bool
}

// Workers holds the workers of a job. A key includes the version of its worker's settings, so that a change restarts it.
type Workers map[any]func(context.Context) error

// WithoutEnv adapts a function for Job.Run.
func WithoutEnv(run func(context.Context) error) func(context.Context, *Env) error {
	return func(ctx context.Context, _ *Env) error { return run(ctx) }
}

// isClocked reports whether the job is a leader's job that follows the scheduler's ticks, instead of polling.
func (j *Job) isClocked() bool { return j.On == OnLeader && j.Pause == 0 }

// isInRound reports whether the job is a leader's job without a pace of its own. runRounds runs those jobs one after the other.
func (j *Job) isInRound() bool { return j.isClocked() && j.Interval == 0 }

// Env is what jobs work with. One Env lasts for as long as a site is open.
type Env struct {
	Desk     *desk.Desk
	Store    *store.Store
	Tables   *query.Tables
	Rulebook func() *desk.Rulebook // returns the rules in force
	Now      clock.Wall
	Log      *slog.Logger

	Device record.DeviceID
	Site   func() string // returns the code of this device's site

	// Paced appends the system's edits, and waits while the cluster is behind. Proposals also skips duplicates.
	Paced *PacedStore
	// CatchUp waits until Tables shows everything that Store holds now.
	CatchUp func(context.Context)
	// ConnectedNodes returns the other sync nodes that belong to the cluster and have a session with this device.
	ConnectedNodes func() []record.DeviceID
	// Overdue remembers the overdue records that were checked already. It is saved with the list snapshot.
	Overdue *CheckCache

	states sync.Map // reflect.Type -> pointer to a value of that type
}

// State returns the value of type T that jobs keep in env between runs, such as a cache. There is one for each type. Unless SetState was
// called, it starts as the zero value.
func State[T any](env *Env) *T {
	state, found := env.states.Load(reflect.TypeFor[T]())
	if !found {
		state, _ = env.states.LoadOrStore(reflect.TypeFor[T](), new(T))
	}
	return state.(*T)
}

// SetState stores a value in env, which jobs then get from State[T]. It gives jobs a service whose package the scheduler cannot import.
func SetState[T any](env *Env, state *T) { env.states.Store(reflect.TypeFor[T](), state) }
