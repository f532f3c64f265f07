package scenario

import (
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"holdfast/backend/site/configedit"
)

var (
	stormTime = flag.Duration("storm", 40*time.Second, "how long TestStorm and TestStormOnHosts let faults happen")
	stormSeed = flag.Uint64("storm-seed", 0, "which faults they choose; 0: new ones")
)

// The devices of a storm, and how long its faults last.
const (
	stormDesktops   = 4
	faultsAtOnce    = 2
	faultMax        = 3 * time.Second
	convergeTimeout = 3 * time.Minute // for all devices to converge afterwards
)

// TestStorm is a chaos test. Three nodes and four desktops work while their processes are killed and suspended and their links are cut
// and slowed. Afterwards no acknowledged edit may be missing, all devices must converge, and claims, numbers and configuration
// publications must be linearizable. For a longer run, use: go test ./app/apptest/scenario -run TestStorm -storm 10m -timeout 20m.
//
// Tests start in the order of their files' names. The storms take longest, so they stand near the beginning.
func TestStorm(t *testing.T) {
	t.Parallel()
	runStorm(t, &loopback{proxies: map[*stormDevice]*faultProxy{}})
}

// stormNetwork is the network on which a storm's devices run, and the faults that it can have.
type stormNetwork interface {
	// addDevice creates a device that listens where the others can reach it, without starting it.
	addDevice(t *testing.T, name string, node bool) *stormDevice
	// faults returns the network faults that affect one device.
	faults(t *testing.T, d *stormDevice, random *rand.Rand) []fault
	// globalFaults returns the faults that affect many devices at once.
	globalFaults(t *testing.T) []fault
}

func runStorm(t *testing.T, on stormNetwork) {
	seed := *stormSeed
	if seed == 0 {
		seed = rand.Uint64()
	}
	t.Logf("replay the choice of faults with -storm-seed %d", seed)
	began := time.Now()
	s := startStorm(t, on, rand.New(rand.NewPCG(seed, 0)))
	t.Logf("the cluster stands after %v", time.Since(began))
	end := time.Now().Add(*stormTime)
	var people sync.WaitGroup
	for i, d := range s.desktops {
		w := &worker{storm: s, desktop: d, number: i, random: rand.New(rand.NewPCG(seed, uint64(i+1)))}
		s.workers = append(s.workers, w)
		people.Go(func() { w.work(end) })
	}
	s.injectFaults(end)
	people.Wait()
	s.check(t)
}

// storm is the cluster of a chaos test and the faults injected into it.
type storm struct {
	stormNetwork
	targets         []*faultTarget
	nodes, desktops []*stormDevice
	workers         []*worker
	random          *rand.Rand // chooses the faults
	tickets         ticketList
	faults          map[string]int // how many of each kind were injected
	initialConfig   string         // the configuration commit before the storm
}

// stormDevice is a device that is restarted while others use it.
type stormDevice struct {
	*device
	mu       sync.RWMutex // held for writing during a restart, and for reading during a call
	personID string       // its user's ID
}

func (d *stormDevice) tryBetweenRestarts(method, path string, in, out any) error {
	d.mu.RLock()
	defer d.mu.RUnlock()
	return d.try(method, path, in, out)
}

func startStorm(t *testing.T, on stormNetwork, random *rand.Rand) *storm {
	t.Helper()
	s := &storm{stormNetwork: on, random: random, faults: map[string]int{}}
	c := &cluster{}
	for i := range 3 {
		node := s.addDevice(t, fmt.Sprintf("N%d", i+1), true)
		if i == 0 {
			node.args = append(node.args, "--bootstrap", "--cluster", "Works", "--site", siteCode)
		} else {
			node.args = append(node.args, "--join", c.nodes[0].invite(t, "node"))
		}
		node.start(t)
		s.nodes, c.nodes = append(s.nodes, node), append(c.nodes, node.device)
	}
	c.promoteAllNodes(t)
	for i := range stormDesktops {
		d := s.addDevice(t, fmt.Sprintf("D%d", i+1), false)
		d.run(t, "join", "--data", d.folder, c.nodes[0].invite(t, "desktop"), "--person", "Person "+d.name, "--device", d.name)
		d.start(t)
		d.personID = d.person
		s.desktops = append(s.desktops, d)
	}
	s.tickets.add(s.desktops[0].create(t, map[string]any{"title": "The first one"}).ID)
	s.preparePublishing(t)
	awaitConverged(t, s.allDevices()...)
	s.initialConfig = get[configedit.ConfigStatus](t, s.nodes[0].device, "/config").Commit
	for _, d := range s.stormDevices() {
		s.targets = append(s.targets, &faultTarget{
			faults: func() []fault { return append(s.processFaults(t, d), on.faults(t, d, random)...) },
		})
	}
	if len(on.globalFaults(t)) > 0 {
		s.targets = append(s.targets, &faultTarget{faults: func() []fault { return on.globalFaults(t) }})
	}
	return s
}

func (s *storm) allDevices() []*device {
	var all []*device
	for _, d := range s.stormDevices() {
		all = append(all, d.device)
	}
	return all
}

func (s *storm) stormDevices() []*stormDevice { return slices.Concat(s.nodes, s.desktops) }

// fault is a temporary failure, with the functions that begin and end it.
type fault struct {
	name       string
	begin, end func()
}

// faultTarget is something that suffers one fault at a time.
type faultTarget struct {
	faults func() []fault
	active *fault // nil if none
}

// injectFaults begins and ends faults until the storm is over, at most faultsAtOnce at a time.
func (s *storm) injectFaults(end time.Time) {
	var struck []*faultTarget
	endOldest := func() {
		struck[0].active.end()
		struck[0].active = nil
		struck = struck[1:]
	}
	for time.Now().Before(end) {
		if len(struck) == faultsAtOnce || len(struck) > 0 && s.random.IntN(2) == 0 {
			endOldest()
		} else {
			struck = append(struck, s.beginRandomFault())
		}
		<-time.After(time.Duration(s.random.Int64N(int64(faultMax / faultsAtOnce))))
	}
	for len(struck) > 0 {
		endOldest()
	}
}

// beginRandomFault begins a fault on a target that has none.
func (s *storm) beginRandomFault() *faultTarget {
	free := slices.DeleteFunc(slices.Clone(s.targets), func(at *faultTarget) bool { return at.active != nil })
	at := free[s.random.IntN(len(free))]
	kinds := at.faults()
	at.active = &kinds[s.random.IntN(len(kinds))]
	s.faults[at.active.name]++
	at.active.begin()
	return at
}

// processFaults returns the faults that can affect a device's process.
func (s *storm) processFaults(t *testing.T, d *stormDevice) []fault {
	return []fault{
		// Calls in progress get no response, and new ones wait until it has restarted.
		{"killed", func() { d.running.kill(t); d.mu.Lock() }, func() { d.start(t); d.mu.Unlock() }},
		{"stopped", func() { s.setSuspended(t, d, true) }, func() { s.setSuspended(t, d, false) }},
	}
}

// setSuspended suspends a device's process, like a sleeping laptop, or resumes it.
func (s *storm) setSuspended(t *testing.T, d *stormDevice, suspended bool) {
	if err := setSuspended(d.running.command.Process, suspended); err != nil && !errors.Is(err, errors.ErrUnsupported) {
		t.Errorf("%s could not be paused or resumed: %v", d.name, err)
	}
}

// ticketList holds the IDs of the tickets that a storm has created so far.
type ticketList struct {
	mu  sync.Mutex
	ids []string
}

func (l *ticketList) add(id string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.ids = append(l.ids, id)
}

// pickRecent returns one of the newest tickets, so that several users edit the same one.
func (l *ticketList) pickRecent(random *rand.Rand) string {
	l.mu.Lock()
	defer l.mu.Unlock()
	newest := l.ids[max(0, len(l.ids)-6):]
	return newest[random.IntN(len(newest))]
}
