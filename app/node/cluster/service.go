// Package cluster connects this device with the others of its cluster. It runs the Raft member and the sync sessions, admits and revokes
// devices, follows recoveries, rebuilds a damaged node, and reports the sync status and the cluster's health.
//
// Replica holds what is known without a network, and Service runs on top of it and offers the administrator's operations.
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

	"holdfast/app/device/datafolder"
	"holdfast/app/device/drafts"
	"holdfast/app/device/filecache"
	"holdfast/app/device/prefs"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/leader"
	"holdfast/backend/engine/record"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
	"holdfast/backend/site/broadcast"
	"holdfast/backend/site/presence"
	"holdfast/backend/site/readmarks"
	"holdfast/sync/enrol"
	"holdfast/sync/lostcommit"
	"holdfast/sync/node"
	"holdfast/sync/syncer"
	"holdfast/sync/transport"
	"holdfast/sync/tunnel"
)

// The node must be able to ask the decider what an edit has to wait for.
var _ node.ReadinessChecker = leader.Decider{}

// DefaultListen listens on all addresses, on any free port. The port is then kept for later starts.
const DefaultListen = ":0"

// Config is what Start needs.
type Config struct {
	Replica  *Replica
	Founding bool   // this start founds the cluster
	Version  string // of the program

	Listen    string   // host:port for other devices
	Advertise []string // what others are told instead of Listen, if any
	NoMDNS    bool     // turns discovery off, whatever the settings say
	// GatewayURL is where laptops reach this node over HTTPS, or "". Tunnel reaches the gateways of others; nil uses no proxy.
	GatewayURL string
	Tunnel     *tunnel.Client
	// TakeReserved hands over the port that was opened while the device joined, or returns nil.
	TakeReserved func() net.Listener

	Prefs         *prefs.Prefs
	Drafts        *drafts.Drafts // keeps a new recovery key until it is written down
	Files         *filecache.Files
	ReadMarks     *readmarks.Store
	Changes       *broadcast.Hub
	Configuration Configuration
	Zone          func() *time.Location // returns the site's time zone
	CrashChecks   []site.Check          // warnings about how the program ended last time

	// Drill and Recall are those of syncer.Config.
	Drill  record.ID
	Recall syncer.RecallFunc

	// SyncFirst returns the records of a space that a new device should receive before the rest.
	SyncFirst func(record.Space) []record.ID
	// DropErasedCopies deletes the drafts and the pre-upgrade copy, from which erased content could come back.
	DropErasedCopies func() error
	// PurgeDerived removes erased content from everything that is derived from the store, such as the search index.
	PurgeDerived func(context.Context) error
	// Scheduler runs the service's upkeep and, once the Raft member runs, the leader's jobs.
	Scheduler *scheduler.Scheduler

	// These ask the program to close the site, and with it the Service, so they must return without waiting. Restart opens it again,
	// which repairs what can be repaired. StandDown opens it again after a recovery has left this node behind. Wipe erases its data.
	Restart, StandDown, Wipe func()
}

// Configuration is the configuration repository, whose health is reported with the cluster's.
type Configuration interface {
	Checks() ([]site.Check, error)
	VerifyAndRepair(context.Context) error
}

// Service connects this device with others: it owns the port, the Raft member if there is one, and the sync sessions.
type Service struct {
	environment
	config               Config
	replica              *Replica
	startedAt            time.Time // when the service started
	place                datafolder.Place
	listener             *transport.Listener
	dialer               *transport.Dialer
	ledger               *enrol.FileLedger
	ledgerErr            error               // why a laptop has no ledger
	issuer               *enrol.Issuer       // nil unless this device holds the cluster's authority
	offlineIssuer        *enrol.Issuer       // on all other devices, if they have a ledger
	admissionMu          sync.Mutex          // one admission without a node is recorded at a time
	node                 *node.Node          // nil on a desktop that joined a cluster
	lostCommits          *lostcommit.Tracker // set with node
	syncer               *syncer.Syncer
	startedSyncer        atomic.Pointer[syncer.Syncer]                 // for the Raft member, which starts first
	onHealthSample       atomic.Pointer[func(record.DeviceID, string)] // see SubscribeToSamples
	onRetry              atomic.Pointer[func(string)]                  // see SubscribeToRetries
	presence             *presenceService
	marks                *markExchange
	readiness            chan ReadinessEvent
	backupMu             sync.Mutex  // one backup at a time, because all are verified in the same folder
	membershipMu         sync.Mutex  // one change of Raft members or their addresses at a time
	comparedAfterRebuild atomic.Bool // a single node has compared its rebuilt database with its earlier state
	rebuilt              atomic.Bool // the node is a voter again after a rebuild
	diverged             atomic.Pointer[divergence]
	purging              chan struct{} // holds a value during purgeErased
	droppedCopiesAt      int           // the number of redactions at the last DropErasedCopies; guarded by purging
	isWiping             atomic.Bool
	running              sync.WaitGroup
	closers              []func() error
}

// Start opens the port and starts the sessions and, on a node, the Raft member. If it fails, nothing is left running. On a read-only
// store, the service only holds the port and reports its status: sync stays paused, and there is no Raft member.
func Start(ctx context.Context, c Config) (*Service, error) {
	if c.Tunnel == nil {
		c.Tunnel = &tunnel.Client{}
	}
	s := &Service{environment: c.Replica.environment, config: c, replica: c.Replica, startedAt: c.Replica.wall()}
	if err := s.loadPlace(); err != nil {
		return nil, err
	}
	serviceCtx, cancel := context.WithCancel(context.Background())
	s.onClose(func() error {
		cancel()
		s.running.Wait()
		return nil
	})
	steps := []func(context.Context, context.Context) error{
		s.joinOwnGeneration, s.listen, s.startNode, s.startSyncer, s.startIssuer, s.startLostCommitTracker,
	}
	if c.Replica.Store.ReadOnly() {
		steps = []func(context.Context, context.Context) error{s.listen, s.startSyncer}
	}
	for _, step := range steps {
		if err := step(ctx, serviceCtx); err != nil {
			return nil, errors.Join(err, s.Close())
		}
	}
	if c.Replica.Store.ReadOnly() {
		return s, nil
	}
	s.startUpkeep(serviceCtx)
	return s, nil
}

// loadPlace reads the device's saved listen address, Raft generation and clock lag (see datafolder.Place), and applies the lag to the
// clock. A desktop without that file starts as embedded: if it founds a site, it is a single-node Raft cluster that accepts no others.
func (s *Service) loadPlace() error {
	at, err := s.folder.LoadPlace()
	if errors.Is(err, fs.ErrNotExist) {
		at = datafolder.Place{Embedded: !s.server, Generation: s.replica.Generations.Generation()}
		err = nil
	}
	s.place = at
	s.replica.clock.setLag(at.Behind)
	return err
}

// savePlace writes the device's listen address, Raft generation and clock lag to the data folder (see datafolder.Place).
func (s *Service) savePlace() error { return s.folder.SavePlace(s.place) }

// listenAddress returns the address to listen on. So that peers find this device again, it reuses the last address if the default was
// asked for, and the last port if any port was.
func (s *Service) listenAddress(requested string) string {
	host, port, err := net.SplitHostPort(requested)
	if err != nil || port != "0" || s.place.Listen == "" {
		return requested
	}
	if requested == DefaultListen {
		return s.place.Listen
	}
	_, last, err := net.SplitHostPort(s.place.Listen)
	if err != nil {
		return requested
	}
	return net.JoinHostPort(host, last)
}

// listen creates the dialer, opens the port and saves its address for the next start.
func (s *Service) listen(_, serviceCtx context.Context) error {
	s.dialer = &transport.Dialer{
		Credentials: s.replica.Trust, Wall: s.wall, EntryFormat: EntryFormat(), CheckNode: s.checkNodeRelease, Tunnel: s.config.Tunnel,
	}
	listener, err := s.openPort(serviceCtx)
	if err != nil {
		return err
	}
	s.listener = listener
	s.onClose(listener.Close)
	if s.replica.Store.ReadOnly() {
		return nil
	}
	s.place.Listen = listener.Addresses()[0]
	return s.savePlace()
}

// openPort starts listening for other devices, on the socket that was reserved while joining the cluster or else on the address that
// listenAddress chooses, usually that of the previous run. If that address is in use, it falls back to the configured one.
func (s *Service) openPort(serviceCtx context.Context) (*transport.Listener, error) {
	if reserved := s.config.TakeReserved(); reserved != nil {
		return s.openListener(serviceCtx, transport.Config{Socket: reserved})
	}
	requested := s.config.Listen
	address := s.listenAddress(requested)
	listener, err := s.openListener(serviceCtx, transport.Config{Addresses: []string{address}})
	if fault.Is(err, fault.PortInUse) && address != requested {
		return s.openListener(serviceCtx, transport.Config{Addresses: []string{requested}})
	}
	return listener, err
}

// openListener listens on the addresses or the socket in at, for sync sessions, Raft, leave requests, probes and enrolment.
func (s *Service) openListener(serviceCtx context.Context, at transport.Config) (*transport.Listener, error) {
	return transport.Listen(serviceCtx, transport.Config{
		Addresses: at.Addresses, Socket: at.Socket,
		Protocols: []string{
			transport.Session, transport.RaftProtocol(s.place.Generation), transport.Leave, transport.Probe, transport.Enrolment,
		},
		Credentials: s.replica.Trust, Wall: s.wall, Log: s.log, EntryFormat: EntryFormat(), CheckNode: s.checkNodeRelease,
	})
}

// EntryFormat returns the newest format of Raft log entries that this program reads.
func EntryFormat() uint64 { return uint64(len(node.Formats())) }

// Addresses returns the addresses at which other devices reach this one.
func (s *Service) Addresses() []string {
	return Reachable(s.config.Advertise, s.listener.Addresses())
}

// Reachable returns the addresses under which others reach a device: the advertised ones, or else the usable forms of those it listens on.
func Reachable(advertised, listening []string) []string {
	if len(advertised) > 0 {
		return slices.Clone(advertised)
	}
	var all []string
	for _, address := range listening {
		// A listener's address always parses; an error means that others cannot use it.
		if found, err := transport.ReachableAddresses(address); err == nil {
			all = append(all, found...)
		}
	}
	return all
}

// raftAddress chooses the address at which the other nodes reach this one. There is none if the node listens on all interfaces and the
// system lists no address for them.
func raftAddress(reachable []string) (string, error) {
	if len(reachable) == 0 {
		return "", fault.New(fault.Unavailable, "cluster.Start", i18n.T(
			"cluster.noNetworkAddress",
			"No network address was found for this node. Check the computer's network, or specify the address with --advertise.",
		))
	}
	return reachable[0], nil
}

// IsNode reports whether this device is enrolled as a node.
func (r *Replica) IsNode() bool { return r.Trust.Identity().Role == enrol.Node }

// startNode starts the Raft member, its background work and the leader's jobs, if this device is a node of the current generation; an
// embedded node then waits for leadership. It instead leaves the Raft cluster and rebuilds in the background if an earlier attempt to leave
// is unfinished, or if its log is damaged and there are other nodes. For an embedded or sole node, a damaged log is an error.
func (s *Service) startNode(ctx, serviceCtx context.Context) error {
	if !s.replica.IsNode() || s.IsFenced() {
		return nil
	}
	if s.replica.rebuild.Stopped && !s.replica.rebuild.Free {
		s.running.Go(func() { s.leaveAndRebuild(serviceCtx) })
		return nil
	}
	if s.place.Embedded && s.server {
		if err := s.leaveEmbeddedMode(); err != nil {
			return err
		}
	}
	if err := s.openLostCommitTracker(); err != nil {
		return err
	}
	config := node.Config{
		Stopped: s.lostCommits.Stopped,
		Store:   s.replica.Store, Decider: leader.Decider{Desk: s.replica.Desk, VerifyAdmission: s.replica.VerifyAdmission},
		Device: s.device.ID(),
		Dir: s.folder.Path(
			"raft",
		), Generation: s.place.Generation, Key: s.folder.Key, Wall: s.wall, Log: s.log,
	}
	if !s.place.Embedded {
		advertised, err := raftAddress(s.Addresses())
		if err != nil {
			return err
		}
		protocol := transport.RaftProtocol(s.place.Generation)
		layer := transport.NewRaftLayer(s.listener.Protocol(protocol), s.dialer, protocol, advertised, nil)
		config.Stream, config.MemberFormat = layer, layer.MemberFormat
		config.Bootstrap, config.IsSoleNode = s.config.Founding || s.place.Refounds, s.replica.isSoleNode
	}
	var err error
	s.node, err = node.New(ctx, config)
	if fault.Is(err, fault.Corrupt) && !s.place.Embedded && s.replica.hasOtherNodes() {
		s.log.Error("this node cannot continue with its Raft log", "error", err)
		s.node = nil
		s.running.Go(func() { s.leaveAndRebuild(serviceCtx) })
		return nil
	}
	if err != nil {
		return err
	}
	if config.Stream != nil {
		s.running.Go(func() { s.node.ServeLeaveRequests(s.listener.Protocol(transport.Leave)) })
		s.running.Go(func() { s.watchForDamage(serviceCtx) })
	}
	s.onClose(s.node.Close)
	if s.place.Refounds {
		s.place.Refounds = false
		if err := s.savePlace(); err != nil {
			return err
		}
	}
	s.running.Go(func() { s.watchMembers(serviceCtx) })
	s.config.Scheduler.StartLeaderJobs(serviceCtx, s.node, &s.running)
	if s.place.Embedded {
		s.awaitLeadership(ctx)
	}
	return nil
}

// leadershipTimeout limits how long a start waits for an embedded node to elect itself. That normally takes a fraction of it, and no
// work depends on it.
const leadershipTimeout = 2 * time.Second

// awaitLeadership waits up to leadershipTimeout for this node to become the Raft leader. A desktop that is its site's only node calls it,
// so that its first reported status is the settled one.
func (s *Service) awaitLeadership(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, leadershipTimeout)
	defer cancel()
	changes, done := s.node.LeadershipChanges()
	defer done()
	for !s.node.Leader().Self {
		select {
		case <-ctx.Done():
			return
		case <-changes:
		}
	}
}

// startIssuer starts answering devices that ask to join. If this device holds the cluster's certificate authority, it issues ordinary
// certificates. Otherwise it issues only provisional certificates.
func (s *Service) startIssuer(_, serviceCtx context.Context) error {
	authority, err := enrol.LoadAuthority(s.folder.Path("device", "authority"), s.device, s.random)
	if fault.Is(err, fault.NotFound) {
		s.startOfflineIssuer(serviceCtx)
		return nil
	}
	if err != nil {
		return err
	}
	if s.ledger, err = enrol.OpenFileLedger(s.folder.Path("device", "invites")); err != nil {
		return err
	}
	s.issuer = enrol.NewIssuer(enrol.IssuerConfig{
		Authority: authority, Ledger: lapsingLedger{s.ledger, s.replica}, Peers: s.knownPeers, Recovery: s.replica.latestRecoveryStatement,
		Revoked: s.replica.Roster.isRevoked, Sites: s.replica.SitesOf,
		ClaimPerson: s.replica.mayClaimPerson, SimilarNames: s.replica.similarNames, Wall: s.wall,
		OnAdmit:  func(ctx context.Context, a enrol.Admission) error { return s.replica.admitDevice(ctx, s.ledger, a) },
		Register: s.registerAdmission, Random: s.random, Log: s.log,
	})
	s.serveEnrolment(serviceCtx, s.issuer)
	return nil
}

// serveEnrolment lets an issuer answer enrolment requests in the background, until serviceCtx ends.
func (s *Service) serveEnrolment(serviceCtx context.Context, issuer *enrol.Issuer) {
	s.running.Go(func() {
		err := issuer.Serve(serviceCtx, s.listener.Protocol(transport.Enrolment))
		if err != nil && serviceCtx.Err() == nil && !errors.Is(err, net.ErrClosed) {
			s.log.Error("this node can no longer admit devices", "error", err)
		}
	})
}

// onClose registers a function for Close to call.
func (s *Service) onClose(closer func() error) { s.closers = append(s.closers, closer) }

// Close stops the sessions, the Raft member and the port, in that order, and then waits for the background work.
func (s *Service) Close() error {
	var errs []error
	for _, closer := range slices.Backward(s.closers) {
		errs = append(errs, closer())
	}
	s.closers = nil
	return errors.Join(errs...)
}

// Replica returns the replica that the service runs on.
func (s *Service) Replica() *Replica { return s.replica }

// Node returns this device's Raft member, or nil if it runs none.
func (s *Service) Node() *node.Node { return s.node }

// Syncer returns what runs the sessions with other devices.
func (s *Service) Syncer() *syncer.Syncer { return s.syncer }

// Listener returns the port on which other devices connect.
func (s *Service) Listener() *transport.Listener { return s.listener }

// Presence returns the service that tells who else has a record open.
func (s *Service) Presence() presence.Announcer { return s.presence }

// Generation returns the generation of the Raft cluster that this device is a member of, or 0 if that was never recovered.
func (s *Service) Generation() uint64 { return s.place.Generation }

// ConnectedNodes returns the other sync nodes that still belong to the cluster and have a session with this device.
func (s *Service) ConnectedNodes() (nodes []record.DeviceID) {
	for _, peer := range s.syncer.Status().Peers {
		if peer.Role == enrol.Node && peer.Connected && !s.replica.IsExcluded(peer.Device) {
			nodes = append(nodes, peer.Device)
		}
	}
	return nodes
}

// Address returns the first of Addresses, or "".
func (s *Service) Address() string {
	addresses := s.Addresses()
	if len(addresses) == 0 {
		return ""
	}
	return addresses[0]
}
