// Package apptest runs the real program inside a test: the real store, decider, search index and API, with no fakes.
//
//	func TestResolvedIncidentCloses(t *testing.T) {
//		p := apptest.New(t, apptest.Frozen())
//		id := p.CreateIncident(t, apptest.Fields{"title": "No connection"})
//		p.Resolve(t, id, p.Create(t, "service", apptest.Fields{"title": "Mail"}))
//		p.Clock.AdvanceDays(11)
//		p.RunJobs(t)
//		p.WaitForStatus(t, id, "closed")
//	}
//
// [New] founds a template site once per test binary and set of options, and gives every test its own copy of the data folder. The copy is
// a Raft cluster of one, so edits are committed in the process without a network. Tests run in parallel, and every helper fails the test
// on an error. Waits come from package waittest.
//
// The tests of an ITSM area are in its module package. Those of the generic record routes are in app/apptest/recordtests, and those of
// imports and exports in app/apptest/importtests.
package apptest

import (
	"errors"
	"log/slog"
	"net/http"
	"sync"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/program"
	"holdfast/backend/core/porttest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/site"
)

// App is one running device. It is closed when the test ends.
type App struct {
	*program.Program
	// Clock is the device's wall clock. Devices that join a site share the clock of its founder.
	Clock *Clock
	// Folder is the device's data folder.
	Folder string

	handler  http.Handler
	joinable bool
}

// Option changes the site that [New] returns.
type Option func(*options)

type options struct {
	site     site.SiteOptions
	frozen   bool
	start    time.Time // of a frozen clock; zero means now
	joinable bool
}

// Frozen stops the clock at the current time, so that it moves only when the test advances it.
func Frozen() Option { return func(o *options) { o.frozen = true } }

// FrozenAt founds the site at the given time and stops the clock there.
func FrozenAt(start time.Time) Option { return func(o *options) { o.frozen, o.start = true, start } }

// WithSite replaces the default site, which is "Lyon office" (LYO) with the administrator Ana and the Berlin business calendar.
func WithSite(site site.SiteOptions) Option { return func(o *options) { o.site = site } }

// WithSample adds the sample organisation.
func WithSample() Option { return func(o *options) { o.site.Sample = true } }

// Joinable allows [App.AddDesktop]. Such a site is founded for the test instead of being cloned: clones share their keys, so the devices of
// parallel tests would discover each other and sync.
func Joinable() Option { return func(o *options) { o.joinable = true } }

// New marks the test as parallel and returns the only device of a new site. Its clock follows real time unless an option freezes it.
// Sites with the same options are clones, so their first records have the same ids.
func New(t testing.TB, with ...Option) *App {
	t.Helper()
	Parallel(t)
	o := options{site: site.SiteOptions{Name: "Lyon office", Code: "LYO", Person: "Ana", BerlinCalendar: true}}
	for _, option := range with {
		option(&o)
	}
	if o.joinable {
		app := open(t, t.TempDir(), program.Desktop, o.newClock())
		app.createSite(t, o.site)
		return app
	}
	folder := cloneTemplate(t, o) // first, so that the clock does not start before the template's last edit
	return open(t, folder, program.Desktop, o.newClock())
}

// parallelTests holds the running tests that have called t.Parallel, which panics on a second call.
var parallelTests sync.Map

// Parallel calls t.Parallel once per test. [New] does so itself; call this first in a test that starts servers before it calls New.
func Parallel(t testing.TB) {
	test, isTest := t.(*testing.T)
	if !isTest {
		return
	}
	if _, called := parallelTests.LoadOrStore(test, true); !called {
		test.Cleanup(func() { parallelTests.Delete(test) })
		test.Parallel()
	}
}

// open starts the program on a data folder, on a loopback port and with manual job timers. It is stopped when the test ends.
func open(t testing.TB, folder string, role program.Role, clock *Clock) *App {
	t.Helper()
	return openAs(t, folder, role, clock, testVersion)
}

// testVersion is the version that test devices report.
const testVersion = "test"

// openAs is open for a device that reports a given version.
func openAs(t testing.TB, folder string, role program.Role, clock *Clock, version string) *App {
	t.Helper()
	p, err := program.Open(t.Context(), program.Config{
		Data: folder, Version: version, Listen: porttest.Reserve(t), Role: role, Log: slog.New(slog.DiscardHandler),
		Wall: clock.Now, Timers: manualTimers{}, PollInterval: pollInterval,
	})
	if err != nil {
		t.Fatal(err)
	}
	app := &App{Program: p, Clock: clock, Folder: folder, handler: p.Handler()}
	t.Cleanup(func() { app.Stop(t) })
	return app
}

// Wrap adds the helpers to a program that the test opens and closes itself. The result has no Clock.
func Wrap(p *program.Program) *App {
	return &App{Program: p, Folder: p.DataFolder(), handler: p.Handler()}
}

// createSite sets up a new site on the device, lets other devices join it, and waits until its first records are committed.
func (a *App) createSite(t testing.TB, site site.SiteOptions) {
	t.Helper()
	if _, err := a.CreateSite(t.Context(), site); err != nil {
		t.Fatal(err)
	}
	a.joinable = true
	a.WaitCommitted(t)
}

// Stop closes the device before the test ends. Calling it again does nothing.
func (a *App) Stop(t testing.TB) {
	t.Helper()
	if err := a.Close(); err != nil {
		t.Error(err)
	}
}

// As returns a copy of a whose API requests are made in the name of another person. Actor and the helpers that bypass the API, such as
// Mutate, still use the device's own user.
func (a *App) As(personID string) *App {
	other := *a
	other.handler = a.HandlerAs(uuid.MustParse(personID))
	return &other
}

// Desk returns the device's service desk.
func (a *App) Desk() *desk.Desk { return a.Services().Desk }

// Tables returns the device's lists. They follow the store with a short delay; see [program.Program.AwaitLists].
func (a *App) Tables() *query.Tables { return a.Services().Tables }

// Actor returns the device's user and site.
func (a *App) Actor() desk.Actor { return a.Services().Actor }

// RunJobs runs the named jobs, or all of the leader's scheduled jobs if there are no names, at the current time of the clock. It waits
// until their edits are committed. It runs them twice in a row, as a tick followed by a change of leader would, so a job that is not
// idempotent shows up as a duplicate.
func (a *App) RunJobs(t testing.TB, names ...string) {
	t.Helper()
	a.Settle(t)
	for range 2 {
		var err error
		if len(names) == 0 {
			err = a.RunDueJobs(t.Context())
		}
		for _, name := range names {
			err = errors.Join(err, a.RunJob(t.Context(), name))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	a.Settle(t)
}
