// Package cluster connects this device with the others of its cluster. It runs the Raft member and the sync sessions, admits and revokes
// devices, follows recoveries, rebuilds a damaged node, and reports the sync status and the cluster's health.
//
// Replica holds what is known without a network, Service is what runs on top of it, and Admin offers the administrator's operations.
package cluster

import (
	"context"
	"errors"
	"io/fs"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"holdfast/app/api"
	"holdfast/app/broadcast"
	"holdfast/app/datafolder"
	"holdfast/app/drafts"
	"holdfast/app/filecache"
	"holdfast/app/prefs"
	"holdfast/app/storewatch"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/lostcommit"
	"holdfast/sync/node"
	"holdfast/sync/syncer"
	"holdfast/sync/transport"
)

// What the desk's rules want an edit to wait for must be asked for.
var _ node.Expectant = (*desk.Decider)(nil)

// DefaultListen is where other devices reach this one: on all its addresses, on any free port that is then kept.
const DefaultListen = ":0"

// Config is what Start needs.
type Config struct {
	Replica  *Replica
	Founding bool   // this start founds the cluster
	Version  string // of the program

	Listen    string   // host:port for other devices
	Advertise []string // what others are told instead of Listen, if any
	// TakeReserved hands over the port that was opened while the device joined, or returns nil.
	TakeReserved func() net.Listener

	Prefs         *prefs.Prefs
	Drafts        *drafts.Drafts // keeps a new recovery key until it is written down
	Files         *filecache.Files
	Changes       *broadcast.Hub
	Configuration Configuration
	Zone          func() *time.Location // returns the site's time zone
	CrashChecks   []api.Check           // warnings about how the program ended last time

	// SyncFirst returns the records of a space that a new device should receive before the rest.
	SyncFirst func(record.Space) []record.ID
	// PurgeDerived removes erased content from everything that is derived from the store, such as the search index.
	PurgeDerived func(context.Context) error
	// StartLeaderJobs is called once the Raft member runs. What it starts in running must end with life.
	StartLeaderJobs func(life context.Context, raft *node.Node, running *sync.WaitGroup)

	// These ask the program to close the site, and with it the Service, so they must return without waiting. Restart opens it again,
	// which repairs what can be repaired. StandDown opens it again after a recovery has left this node behind. Wipe erases its data.
	Restart, StandDown, Wipe func()
}

// Configuration is the configuration repository, whose health is reported with the cluster's.
type Configuration interface {
	Checks() ([]api.Check, error)
	VerifyAndRepair(context.Context) error
}

// sharing is all that connects this device with others: its port, the group it may be a member of, and the sessions with its peers.
type Service struct {
	environment
	config   Config
	replica  *Replica
	begun    time.Time // when it came up
	place    datafolder.Place
	listener *transport.Listener
	dialer   *transport.Dialer
	ledger   *enrol.FileLedger
	issuer   *enrol.Issuer
	node     *node.Node          // nil on a desktop that joined a cluster
	lost     *lostcommit.Tracker // set with node
	syncer   *syncer.Syncer
	company  *company
	backing  sync.Mutex  // one backup at a time: each is proven in the same folder
	group    sync.Mutex  // one change of who is in the group, and where, at a time
	compared atomic.Bool // a group of one was compared with what it was before its database was rebuilt
	whole    atomic.Bool // it has its vote again after it took everything over anew
	apart    atomic.Pointer[rift]
	running  sync.WaitGroup
	closers  []func() error
}

// Start brings up port, group and sessions, as far as the device's role has them.
func Start(ctx context.Context, c Config) (*Service, error) {
	sh := &Service{environment: c.Replica.environment, config: c, replica: c.Replica, begun: c.Replica.wall()}
	if err := sh.recall(); err != nil {
		return nil, err
	}
	life, end := context.WithCancel(context.Background())
	sh.onClose(func() error {
		end()
		sh.running.Wait()
		return nil
	})
	steps := []func(context.Context, context.Context) error{
		sh.joinOwnGeneration, sh.listen, sh.startNode, sh.startSyncer, sh.startIssuer, sh.startTracker,
	}
	for _, step := range steps {
		if err := step(ctx, life); err != nil {
			return nil, errors.Join(err, sh.Close())
		}
	}
	sh.running.Go(func() { sh.keepUp(life) })
	sh.running.Go(func() {
		storewatch.OnEachChange(life, sh.replica.Store, sh.log, "what was removed for good is still in a log or an index of this device; it is tried again", sh.purge)
	})
	sh.running.Go(func() {
		storewatch.OnEachChange(life, sh.replica.Store, sh.log, "that a device was copied could not be noted yet", sh.replica.tellCopies)
	})
	return sh, nil
}

// recall reads the device's place; a new one is a group of its own when it founds a site as a desktop.
func (sh *Service) recall() error {
	at, err := sh.folder.LoadPlace()
	if errors.Is(err, fs.ErrNotExist) {
		at = datafolder.Place{Embedded: !sh.server, Generation: sh.replica.Book.Generation()}
		err = nil
	}
	sh.place = at
	sh.replica.clock.correct(at.Behind)
	return err
}

func (sh *Service) remember() error { return sh.folder.SavePlace(sh.place) }

// kept gives the address to listen on: the last one where the person asks for none, the last port where the person asks for any, so that
// others find this device again.
func (sh *Service) kept(asked string) string {
	host, port, err := net.SplitHostPort(asked)
	if err != nil || port != "0" || sh.place.Listen == "" {
		return asked
	}
	if asked == DefaultListen {
		return sh.place.Listen
	}
	_, last, err := net.SplitHostPort(sh.place.Listen)
	if err != nil {
		return asked
	}
	return net.JoinHostPort(host, last)
}

// listen opens the port, and remembers it for the next start.
func (sh *Service) listen(_, life context.Context) error {
	sh.dialer = &transport.Dialer{Credentials: sh.replica.Trust, Wall: sh.wall, Entries: EntryFormat()}
	listener, err := sh.openPort(life)
	if err != nil {
		return err
	}
	sh.listener = listener
	sh.onClose(listener.Close)
	sh.place.Listen = listener.Addresses()[0]
	return sh.remember()
}

// openPort takes the port that is reserved for this device, or the one that was kept; where that is taken, it is any free one.
func (sh *Service) openPort(life context.Context) (*transport.Listener, error) {
	if reserved := sh.config.TakeReserved(); reserved != nil {
		return sh.open(life, transport.Config{Socket: reserved})
	}
	asked := sh.config.Listen
	address := sh.kept(asked)
	listener, err := sh.open(life, transport.Config{Addresses: []string{address}})
	if fault.Is(err, fault.PortInUse) && address != asked {
		return sh.open(life, transport.Config{Addresses: []string{asked}})
	}
	return listener, err
}

func (sh *Service) open(life context.Context, at transport.Config) (*transport.Listener, error) {
	return transport.Listen(life, transport.Config{
		Addresses: at.Addresses, Socket: at.Socket, Protocols: []string{transport.Session, transport.RaftOf(sh.place.Generation), transport.Leave, transport.Enrolment},
		Credentials: sh.replica.Trust, Wall: sh.wall, Log: sh.log, Entries: EntryFormat(),
	})
}

// EntryFormat gives the newest format of the cluster's log that this program reads.
func EntryFormat() uint64 { return uint64(len(node.Formats())) }

// Addresses gives where others reach this device.
func (sh *Service) Addresses() []string {
	return Reachable(sh.config.Advertise, sh.listener.Addresses())
}

// Reachable returns the addresses under which others reach a device: the advertised ones, or else the usable forms of those it listens on.
func Reachable(advertised, listening []string) []string {
	if len(advertised) > 0 {
		return slices.Clone(advertised)
	}
	var all []string
	for _, address := range listening {
		// What listens has an address that can be read; one that others cannot use is left out.
		if found, err := transport.Reachable(address); err == nil {
			all = append(all, found...)
		}
	}
	return all
}

// IsNode reports whether this device is enrolled as a node.
func (s *Replica) IsNode() bool { return s.Trust.Identity().Role == enrol.Node }

func (sh *Service) startNode(ctx, life context.Context) error {
	if !sh.replica.IsNode() || sh.IsFenced() {
		return nil
	}
	if sh.replica.rebuild.Stopped && !sh.replica.rebuild.Free {
		sh.running.Go(func() { sh.leaveGroup(life) })
		return nil
	}
	if sh.place.Embedded && sh.server {
		if err := sh.openToNodes(); err != nil {
			return err
		}
	}
	if err := sh.openTracker(); err != nil {
		return err
	}
	config := node.Config{
		Stopped: sh.lost.Stopped,
		Store:   sh.replica.Store, Decider: sh.replica.Desk.Decider(), Device: sh.device.ID(),
		Dir: sh.folder.Path(
			"raft",
		), Generation: sh.place.Generation, Key: sh.folder.Key, Wall: sh.wall, Log: sh.log,
	}
	if !sh.place.Embedded {
		advertised := sh.Addresses()[0]
		protocol := transport.RaftOf(sh.place.Generation)
		layer := transport.NewRaftLayer(sh.listener.Protocol(protocol), sh.dialer, protocol, advertised, nil)
		config.Stream, config.Reads = layer, layer.Reads
		config.Bootstrap, config.Sole = sh.config.Founding || sh.place.Refounds, sh.replica.soleNode
	}
	var err error
	sh.node, err = node.New(ctx, config)
	if fault.Is(err, fault.Corrupt) && !sh.place.Embedded && sh.replica.hasOtherNodes() {
		sh.log.Error("This node cannot go on with its part of the group's log.", "error", err)
		sh.node = nil
		sh.running.Go(func() { sh.leaveGroup(life) })
		return nil
	}
	if err != nil {
		return err
	}
	if config.Stream != nil {
		sh.running.Go(func() { sh.node.ServeLeaving(sh.listener.Protocol(transport.Leave)) })
		sh.running.Go(func() { sh.keepWhole(life) })
	}
	sh.onClose(sh.node.Close)
	if sh.place.Refounds {
		sh.place.Refounds = false
		if err := sh.remember(); err != nil {
			return err
		}
	}
	sh.running.Go(func() { sh.keepMembers(life) })
	sh.config.StartLeaderJobs(life, sh.node, &sh.running)
	if sh.place.Embedded {
		sh.awaitLead(ctx)
	}
	return nil
}

// leadTime bounds how long a start waits for a group of one to lead itself. It takes a fraction of it, and work does not depend on it.
const leadTime = 2 * time.Second

// awaitLead lets a group of one settle, so that the first thing that is said of it is how it stands.
func (sh *Service) awaitLead(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, leadTime)
	defer cancel()
	changes, done := sh.node.LeadershipChanges()
	defer done()
	for !sh.node.Leader().Self {
		select {
		case <-ctx.Done():
			return
		case <-changes:
		}
	}
}

// startIssuer lets a node that holds the authority admit other devices.
func (sh *Service) startIssuer(_, life context.Context) error {
	authority, err := enrol.LoadAuthority(sh.folder.Path("device", "authority"), sh.device, sh.random)
	if fault.Is(err, fault.NotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	if sh.ledger, err = enrol.OpenFileLedger(sh.folder.Path("device", "invites")); err != nil {
		return err
	}
	sh.issuer = enrol.NewIssuer(enrol.IssuerConfig{
		Authority: authority, Ledger: sh.ledger, Peers: sh.introductions, Recovery: sh.replica.newestRecovery, Revoked: sh.replica.Roster.revoked, Sites: sh.replica.SitesOf,
		ClaimPerson: sh.replica.claimPerson, Alike: sh.replica.alike, Admitted: sh.replica.admitted, Wall: sh.wall, Random: sh.random, Log: sh.log,
	})
	sh.running.Go(func() {
		err := sh.issuer.Serve(life, sh.listener.Protocol(transport.Enrolment))
		if err != nil && life.Err() == nil && !errors.Is(err, net.ErrClosed) {
			sh.log.Error("devices can no longer be admitted here", "error", err)
		}
	})
	return nil
}

func (sh *Service) onClose(end func() error) { sh.closers = append(sh.closers, end) }

// Close stops the sessions, the Raft member and the port, in that order, and then waits for the background work.
func (sh *Service) Close() error {
	var errs []error
	for _, end := range slices.Backward(sh.closers) {
		errs = append(errs, end())
	}
	sh.closers = nil
	return errors.Join(errs...)
}

// Replica returns the replica that the service runs on.
func (sh *Service) Replica() *Replica { return sh.replica }

// Node returns this device's Raft member, or nil if it runs none.
func (sh *Service) Node() *node.Node { return sh.node }

// Syncer returns what runs the sessions with other devices.
func (sh *Service) Syncer() *syncer.Syncer { return sh.syncer }

// Listener returns the port on which other devices connect.
func (sh *Service) Listener() *transport.Listener { return sh.listener }

// Presence returns the service that tells who else has a record open.
func (sh *Service) Presence() api.Company { return sh.company }

// Generation returns the generation of the Raft cluster that this device is a member of, or 0 if that was never recovered.
func (sh *Service) Generation() uint64 { return sh.place.Generation }

// ConnectedNodes returns the other sync nodes that still belong to the cluster and have a session with this device.
func (sh *Service) ConnectedNodes() (nodes []record.DeviceID) {
	for _, peer := range sh.syncer.Status().Peers {
		if peer.Role == enrol.Node && peer.Connected && !sh.replica.IsExcluded(peer.Device) {
			nodes = append(nodes, peer.Device)
		}
	}
	return nodes
}

// Address gives where other devices reach this one.
func (sh *Service) Address() string {
	addresses := sh.Addresses()
	if len(addresses) == 0 {
		return ""
	}
	return addresses[0]
}
