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

	// Interval is the time between runs. A leader's job also runs at the start, unless it has OnChange; any other job first waits.
	// A leader's job without an interval joins the leader's round: those jobs run one after the other, in the order of registration,
	// at the start, once a minute and whenever the leadership changes.
	Interval time.Duration

	// Run does the work that is due. It must be safe to call again after an error, and beside another call of itself.
	Run func(ctx context.Context, env *Env) error

	// OnChange, if set, is called after the store has changed, unless Run is due. It is for a leader's job with an interval.
	// Both wait for Debounce first, so that edits that arrive together are handled together.
	OnChange func(ctx context.Context, env *Env) error
	Debounce time.Duration

	// Failure is the message under which errors are logged. The jobs of the leader's round share one.
	Failure string
}

// isInRound reports whether the job is a leader's job without an interval of its own. runRounds runs those jobs one after the other.
func (j *Job) isInRound() bool { return j.On == OnLeader && j.Interval == 0 }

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
