// Package sim is a deterministic simulation of replication. It runs the real store, session and evaluation code of several devices
// under one seeded scheduler. Users edit at random; messages are delayed, dropped, duplicated and reordered; connections are cut;
// devices crash; disks fill up, fail and are restored from old copies; and clocks are wrong. The simulation then heals everything and
// checks the invariants. The same seed produces the same run, byte for byte.
package sim

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// Config describes one run.
type Config struct {
	Seed       uint64
	Steps      int         // before healing
	Desktops   int         // zero means three
	Nodes      int         // zero means two
	RareEvents int         // how many of the rare events may occur, oldest first; zero means all
	Dir        string      // an empty folder for the stores
	Teams      bool        // membership of a team changes; this replaces the usual events and the rare ones
	mover      ticketMover // nil disables ticket moves
}

// Tally counts what happened in a run: events, kinds of messages, results of edits.
type Tally map[string]int

// Report is the result of a run.
type Report struct {
	Tally Tally
	Trace []string // one line per event
}

// Run runs one simulation. Its error names the violated invariant and ends with the last lines of the trace.
func Run(ctx context.Context, cfg Config) (report Report, err error) {
	w := newWorld(ctx, cfg)
	defer func() { err = errors.Join(err, w.close()) }()
	if err := w.addInitialDevices(cfg); err != nil {
		return Report{}, err
	}
	if !cfg.Teams {
		w.scheduleRareEvents(cfg.Steps, cmp.Or(cfg.RareEvents, len(rareEvents)))
	} else if err := w.foundTeams(); err != nil {
		return Report{}, w.withTrace(err)
	}
	err = w.simulate(cfg.Steps)
	return Report{w.tally, w.trace}, err
}

// simulate runs the random steps, heals the world and checks the invariants.
func (w *world) simulate(steps int) error {
	for at := range steps {
		if err := errors.Join(w.runDueEvents(at), w.step(), w.team.leak); err != nil {
			return w.withTrace(err)
		}
	}
	if err := w.heal(); err != nil {
		return w.withTrace(err)
	}
	if err := w.checkAll(); err != nil {
		return w.withTrace(err)
	}
	return nil
}

// world is the whole state of a run.
type world struct {
	ctx           context.Context
	seed          uint64
	rand          *rand.Rand
	dir           string
	now           time.Time
	devices       []*device
	keys          []ed25519.PublicKey // of all devices that ever existed
	links         []*link
	raftClusters  []*raftCluster  // the last one is current
	cloned        bool            // a device was cloned or chosen for a rollback
	clonedID      record.DeviceID // that device's ID
	rolledBack    *device         // the device that was rolled back
	backups       map[*device]string
	partitionSide map[*device]bool // each device's side of the network partition
	ledger        ledger
	chains        map[branch][]record.Hash // by commit number, as first seen
	trace         []string
	tally         Tally
	// archived holds each branch's commits from the first on, including those that devices have trimmed.
	archived map[branch][]store.Commit
	decided  map[record.Hash]bool // the hashes of the archived edits

	due           map[int][]rareEvent // by step
	currentStep   int                 // the current step
	mixedReleases bool                // some devices run the newer release
	contended     bool                // users edit the same few fields and attempt forbidden transitions
	revocation    revocation
	admission     admission
	gizmos        map[record.Space][]record.ID
	recovery      recovery
	team          teamState
	mover         ticketMover
	moving        bool // tickets are moved between sites
	convergedOnce bool // healing has converged once, so every surviving edit is back
}

// newWorld returns the initial state of a simulation run, with a seeded random source, a fixed start time and no devices yet.
func newWorld(ctx context.Context, cfg Config) *world {
	return &world{
		ctx: ctx, seed: cfg.Seed, rand: rand.New(rand.NewPCG(cfg.Seed, 7)), dir: cfg.Dir,
		now:           time.Date(2026, 3, 1, 8, 0, 0, 0, time.UTC),
		partitionSide: map[*device]bool{}, backups: map[*device]string{},
		ledger: newLedger(),
		tally:  Tally{},
		chains: map[branch][]record.Hash{},

		archived: map[branch][]store.Commit{}, decided: map[record.Hash]bool{},
		due: map[int][]rareEvent{}, revocation: newRevocation(), gizmos: map[record.Space][]record.ID{}, raftClusters: []*raftCluster{{}},
		recovery: newRecovery(cfg.Seed),
		mover:    cfg.mover,
		team:     teamState{enabled: cfg.Teams, erased: map[*device]bool{}},
	}
}

// addInitialDevices starts the configured desktops and nodes, by default three and two. The third desktop reads only the organisation's
// space.
func (w *world) addInitialDevices(cfg Config) error {
	for i := range max(cfg.Desktops, 0) + 3*btoi(cfg.Desktops == 0) {
		spaces := []record.Space{record.Organisation, site}
		if i == 2 {
			spaces = spaces[:1] // a desktop of another site
		}
		if err := w.addDevice(fmt.Sprintf("D%d", i+1), false, spaces); err != nil {
			return err
		}
	}
	for i := range max(cfg.Nodes, 0) + 2*btoi(cfg.Nodes == 0) {
		if err := w.addDevice(fmt.Sprintf("N%d", i+1), true, defaultSpaces); err != nil {
			return err
		}
	}
	return nil
}

func btoi(b bool) int {
	if b {
		return 1
	}
	return 0
}

// step advances the clock, may edit a ticket if ticket moves are on, and runs one random event.
func (w *world) step() error {
	w.now = w.now.Add(time.Duration(w.rand.IntN(20_000)) * time.Millisecond)
	if w.moving {
		if err := w.mover.maybeEditTicket(w); err != nil {
			return err
		}
	}
	possible := events
	if w.team.enabled {
		possible = teamEvents
	}
	for _, event := range possible {
		if w.chance(event.percent) {
			w.tally[event.name]++
			return event.happens(w)
		}
	}
	return nil
}

// event is something that may happen in a step.
type event struct {
	name    string
	percent int
	happens func(*world) error
}

// events are what may happen in a step. They are tried in this order, and the first one drawn runs.
var events = []event{
	{"crash", 2, func(w *world) error { return w.crash() }},
	{"restart", 1, func(w *world) error { return w.restart() }},
	{"clone", 1, func(w *world) error { return w.cloneDesktop() }},
	{"partition", 2, func(w *world) error { return w.partition() }},
	{"clock", 1, func(w *world) error { return w.skewClock() }},
	{"fill", 2, func(w *world) error { return w.toggleFullDisk() }},
	{"decay", 1, func(w *world) error { return w.damageDatabase() }},
	{"backup", 2, func(w *world) error { return w.backUp() }},
	{"restore", 1, func(w *world) error { return w.restoreBackup() }},
	{"double", 2, func(w *world) error { return w.duplicateFrame() }},
	{"trim", 2, (*world).trimLog},
	{"lose", 2, func(w *world) error { return w.dropFrame() }},
	{"reorder", 2, func(w *world) error { return w.reorderFrame() }},
	{"cut", 3, func(w *world) error { return w.cutRandomLink() }},
	{"connect", 12, func(w *world) error { return w.connectRandomPair() }},
	{"edit", 25, func(w *world) error { return w.editOnRandomDevice() }},
	{"lead", 20, func(w *world) error { return w.leadOnRandomNode() }},
	{"apply", 30, func(w *world) error { return w.applySome() }},
	{"poll", 30, func(w *world) error { return w.pollRandomDevice() }},
	{"deliver", 100, func(w *world) error { return w.deliverSome() }},
}

// chance returns true with a probability given in percent.
func (w *world) chance(percent int) bool { return w.rand.IntN(100) < percent }

// pick returns a random element, using the simulation's seeded random source.
func pick[T any](w *world, from []T) T { return from[w.rand.IntN(len(from))] }

// nodes returns the devices that are active in a Raft cluster.
func (w *world) nodes() []*device {
	return slices.DeleteFunc(slices.Clone(w.devices), func(d *device) bool { return d.activeIn == nil })
}

// desktops returns the simulated devices that are not Raft nodes.
func (w *world) desktops() []*device {
	return slices.DeleteFunc(slices.Clone(w.devices), func(d *device) bool { return d.node })
}

// tracef appends a formatted line with the simulated time to the run's trace. It prints nothing.
func (w *world) tracef(format string, args ...any) {
	w.trace = append(w.trace, fmt.Sprintf("%s  ", w.now.Format("15:04:05"))+fmt.Sprintf(format, args...))
}

// traceLines is how many lines of the trace a failure shows.
const traceLines = 150

// withTrace adds the seed and the last lines of the trace to an error.
func (w *world) withTrace(err error) error {
	lines := w.trace[max(0, len(w.trace)-traceLines):]
	return fmt.Errorf("seed %d: %w\nwhat happened last:\n%s", w.seed, err, strings.Join(lines, "\n"))
}

// close cuts all links and closes every device's store.
func (w *world) close() error {
	for len(w.links) > 0 {
		w.cut(w.links[0])
	}
	var all []error
	for _, d := range w.devices {
		if d.store != nil { // It is nil if the store failed to reopen.
			all = append(all, d.store.Close())
		}
	}
	return errors.Join(all...)
}
