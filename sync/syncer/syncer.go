// Package syncer manages a device's sync sessions. It chooses the peers, dials and accepts connections, backs off after failures, and
// reports the sync status to users.
package syncer

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"net"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/enrol"
	"holdfast/sync/node"
	"holdfast/sync/session"
	"holdfast/sync/session/resume"
	"holdfast/sync/transport"
)

// RaftCluster is what a node's syncer needs from its Raft member. *node.Node implements it.
type RaftCluster interface {
	Leader() node.Leadership
	LeadershipChanges() (<-chan struct{}, func())
}

// Config says what a syncer needs.
type Config struct {
	Store       *store.Store
	Credentials *enrol.Credentials
	Dialer      *transport.Dialer
	// Listener accepts the sessions that others dial, and is closed with the syncer. Nil means that this device cannot be reached.
	Listener net.Listener
	// Addresses returns the addresses ("host:port") at which others reach this device. It may be nil.
	Addresses func() []string
	// Gateway is the public URL at which this node accepts tunnels, or "".
	Gateway string
	// Devices knows the authors of edits.
	Devices session.Devices
	// MayHold reports whether a device may store a restricted space, by the organisation's committed records. Nil shares none.
	MayHold func(record.DeviceID, record.Space) bool
	// MembershipRevision changes whenever MayHold's answers may without a commit of the organisation. It may be nil.
	MembershipRevision func() uint64
	// Raft is set on a node, which gets its commits from the Raft cluster. It is nil on a desktop.
	Raft RaftCluster
	// Generation is that Raft cluster's generation. Generations knows the cluster's recoveries and may be nil.
	Generation  uint64
	Generations session.Generations
	// Witness returns the session.Witness for a node's session with a desktop. It may be nil.
	Witness func(record.DeviceID) session.Witness
	// IsAbandoned reports whether a recovery of the cluster has left a node behind. It may be nil.
	IsAbandoned func(record.DeviceID) bool
	// SyncFirst returns the records of a space that a new device should get first. It may be nil.
	SyncFirst func(record.Space) []record.ID
	// Drill is the drill that this desktop starts in. Recall answers the devices that are in one; nil recalls them all.
	Drill  record.ID
	Recall RecallFunc

	Paused   bool      // start paused
	PausedAt time.Time // when that pause began; now if zero
	Version  string    // of this program, as peers are told
	// OnSessionStart is called with the peer of each new session. It must not block and may be nil.
	OnSessionStart func(transport.Peer)
	// OnOutdated is called whenever a peer has been refused for its release. It may be nil.
	OnOutdated func(peer enrol.Identity, version string)
	// OnEphemeral receives the ephemeral messages of other devices. It must not block and may be nil.
	OnEphemeral func(session.Ephemeral)
	// Files stores the attached files and chooses which to fetch. Nil means the store's own, fetching all.
	Files Files
	Wall  clock.Wall
	// Random returns numbers in [0, 1) for retry jitter. Nil means math/rand.
	Random func() float64
	Log    *slog.Logger // nil: nothing is logged
}

// Files are the attached files as sessions see them.
type Files interface {
	session.Blobs
	session.BlobPriorities
	// HeldBy records that a node, which keeps every file, holds this one.
	HeldBy(hash record.Hash, keeper record.DeviceID)
}

// validateAndSetDefaults fails with fault.Invalid if the store, credentials, dialer or devices are missing, and fills in the optional
// fields.
func (c *Config) validateAndSetDefaults() error {
	if c.Store == nil || c.Credentials == nil || c.Dialer == nil || c.Devices == nil {
		return fault.New(
			fault.Invalid, "syncer.New",
			i18n.T("syncer.incompleteConfig", "Syncing needs a store, this device's certificate, a dialer and the cluster's devices."),
		)
	}
	if c.Addresses == nil {
		c.Addresses = func() []string { return nil }
	}
	if c.Wall == nil {
		c.Wall = time.Now
	}
	if c.Random == nil {
		c.Random = rand.Float64
	}
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}
	return nil
}

// Syncer keeps this device in sync with others. All methods are safe for concurrent use.
type Syncer struct {
	cfg      Config
	codec    *transport.Codec
	claims   *session.Claims
	lifetime context.Context
	cancel   context.CancelFunc
	running  sync.WaitGroup
	wake     chan struct{} // wakes the supervisor after a short delay
	wakeNow  chan struct{} // wakes the supervisor at once
	relay    relay
	tails    tailCache

	snapshots *resume.Snapshots

	inactive                  atomic.Bool   // see Inactive
	nodesAlert, desktopsAlert atomic.Uint64 // see alertFor
	noLeader                  atomic.Bool   // see announceLeaderLoss
	lastAnnouncement          atomic.Uint64 // the number of the latest announcement; written under mu

	mu             sync.Mutex
	peers          map[record.DeviceID]*peer
	links          map[record.DeviceID]*link
	sessions       map[record.DeviceID]*peerSession
	candidates     map[string]*candidate // by address
	paused         bool
	pausedAt       time.Time
	drill          drillState
	offlineSince   time.Time // since when no peer is connected or, on a node, there is no leader; otherwise zero
	undecidedSince time.Time // since when no pending edit was decided although a peer is connected; otherwise zero
	unsaved        bool      // peers changed since they were stored
	status         Status
	outages        outageTracker
	imports        importMeter
	seenEphemeral  seenMessages
	ownAlert       session.Alert
	alerts         map[record.DeviceID]nodeAlert
	listeners      map[chan struct{}]struct{}
}

// New starts syncing. The peers of earlier runs and of the invite are dialled at once. ctx bounds only the start.
func New(ctx context.Context, cfg Config) (*Syncer, error) {
	if err := cfg.validateAndSetDefaults(); err != nil {
		return nil, err
	}
	codec, err := transport.NewCodec(runtime.GOMAXPROCS(0))
	if err != nil {
		return nil, err
	}
	s := &Syncer{
		cfg: cfg, codec: codec, claims: session.NewClaims(), wake: make(chan struct{}, 1), wakeNow: make(chan struct{}, 1),
		peers: map[record.DeviceID]*peer{},
		links: map[record.DeviceID]*link{}, sessions: map[record.DeviceID]*peerSession{}, candidates: map[string]*candidate{},
		listeners: map[chan struct{}]struct{}{}, paused: cfg.Paused, pausedAt: cmp.Or(cfg.PausedAt, cfg.Wall()),
		offlineSince: cfg.Wall(),
		alerts:       map[record.DeviceID]nodeAlert{},
		snapshots:    resume.New(cfg.Store, session.SnapshotsOf(cfg.Store)),
	}
	s.lifetime, s.cancel = context.WithCancel(context.Background())
	s.loadPeers()
	s.outages = newOutageTracker(s.lastNodeContact(), cfg.Wall())
	s.loadInactive()
	s.SetDrill(Drill{ID: cfg.Drill})
	s.refresh()
	changes := cfg.Store.Subscribe(1)
	s.running.Go(func() { s.watchStore(changes) })
	s.running.Go(s.supervise)
	if cfg.Listener != nil {
		s.running.Go(s.acceptLoop)
	}
	if err := ctx.Err(); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// Close ends all sessions normally, closes the listener, waits for the syncer's goroutines and saves the known peers. The store stays
// open.
func (s *Syncer) Close() error {
	s.cancel()
	var err error
	if s.cfg.Listener != nil {
		err = s.cfg.Listener.Close()
	}
	s.running.Wait()
	s.snapshots.Close()
	if saveErr := s.savePeers(context.Background()); err == nil && !errors.Is(saveErr, context.Canceled) {
		err = saveErr
	}
	return err
}

// pauseTimeout is how long Pause waits for sessions to end. One may be blocked on a hung disk.
const pauseTimeout = 2 * time.Second

// Pause ends all sessions and refuses new ones until Resume ("Work offline"). Edits saved after it returns stay on this device, unless
// a session hangs for longer than pauseTimeout. The pause does not survive a restart.
func (s *Syncer) Pause() {
	timeout := time.After(pauseTimeout)
	for _, ended := range s.pauseSessions() {
		select {
		case <-ended:
		case <-timeout:
			return
		}
	}
}

// pauseSessions sets the paused state, cancels all sessions and returns the channels that close when they have ended.
func (s *Syncer) pauseSessions() []<-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.paused {
		s.paused, s.pausedAt = true, s.cfg.Wall()
	}
	ended := make([]<-chan struct{}, 0, len(s.sessions))
	for _, t := range s.sessions {
		t.cancel()
		ended = append(ended, t.done)
	}
	s.wakeSupervisor()
	return ended
}

// Resume ends a pause and dials at once.
func (s *Syncer) Resume() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.paused {
		s.paused, s.offlineSince = false, s.cfg.Wall()
	}
	s.retryLocked()
}

// RestartSessions ends all sessions, so that they restart with what this device has learned about the cluster.
func (s *Syncer) RestartSessions() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, t := range s.sessions {
		t.cancel()
	}
	s.retryLocked()
}

// Reconnect ends the session with one peer, so that a new one begins.
func (s *Syncer) Reconnect(device record.DeviceID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if t := s.sessions[device]; t != nil {
		t.cancel()
	}
}

// Retry skips all back-off and dials at once, as after a network change.
func (s *Syncer) Retry() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.retryLocked()
}

// RefreshWantedFiles makes every session check again which files are wanted.
func (s *Syncer) RefreshWantedFiles() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.pollSessions()
}

// pollSessions makes every session check for something to send. The caller holds mu.
func (s *Syncer) pollSessions() {
	for _, t := range s.sessions {
		wakeup.Signal(t.changes)
	}
}

// IsFetching reports whether a file is being downloaded from a peer.
func (s *Syncer) IsFetching(hash record.Hash) bool { return s.claims.IsFetching(hash) }

// retryLocked resets the back-off of all probes and links and wakes the supervisor at once. The caller holds mu.
func (s *Syncer) retryLocked() {
	s.resetProbeBackoff()
	for _, p := range s.peers {
		p.failedRounds = 0
	}
	for _, l := range s.links {
		wakeup.Signal(l.dialNow)
	}
	wakeup.Signal(s.wakeNow)
}

// wakeSupervisor asks the syncer's background loop to reconsider which peers to dial and to update the sync status. It does not block.
func (s *Syncer) wakeSupervisor() { wakeup.Signal(s.wake) }

const (
	// statusInterval is how often the status is recomputed during activity.
	statusInterval = 500 * time.Millisecond
	// offlineGrace is how long there may be no connection before the status shows it. Starting and switching peers take a moment.
	offlineGrace = 2 * time.Second
	// debounceBase lets a session finish the step that woke the supervisor.
	debounceBase = 20 * time.Millisecond
	// debouncePerPeer is added for each peer, because a refresh visits all of them.
	debouncePerPeer = 500 * time.Microsecond
)

// watchStore passes each store change to the sessions at once, and wakes the supervisor.
func (s *Syncer) watchStore(changes *store.Subscription) {
	defer changes.Close()
	for {
		select {
		case <-s.lifetime.Done():
			return
		case set, open := <-changes.C():
			if !open {
				return
			}
			s.notifySessions(set)
			s.wakeSupervisor()
		}
	}
}

// debounceDelay returns how long the syncer's background loop collects events before it updates its connections and status. The delay
// grows with the number of peers, up to statusInterval.
func (s *Syncer) debounceDelay() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	return min(debounceBase+time.Duration(len(s.peers))*debouncePerPeer, statusInterval)
}

// supervise calls refresh whenever it is woken, the Raft leader changes or a refresh is due, until the syncer closes. It is the one
// goroutine that decides whom to dial.
func (s *Syncer) supervise() {
	var leadership <-chan struct{}
	if s.cfg.Raft != nil {
		changed, unsubscribe := s.cfg.Raft.LeadershipChanges()
		defer unsubscribe()
		leadership = changed
	}
	for {
		s.snapshots.Prune(s.PeerCommit)
		delay := s.refresh()
		var timer <-chan time.Time
		if delay > 0 {
			timer = time.After(delay)
		}
		select {
		case <-s.lifetime.Done():
			return
		case <-leadership:
		case <-timer:
		case <-s.wakeNow:
		case <-s.wake:
			select {
			case <-s.lifetime.Done():
				return
			case <-time.After(s.debounceDelay()):
			}
		}
	}
}

// notifySessions tells every session that the replica has changed, and ends those that lack a new space or have a provisional peer that is
// no longer allowed. If commits arrived, it also resets the stall timer and ends all other sessions that are no longer allowed.
func (s *Syncer) notifySessions(set store.ChangeSet) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, t := range s.sessions {
		wakeup.Signal(t.changes)
		if s.lacksNewSpaces(t) || t.peer.IsProvisional() && !s.isSessionAllowed(t) { // even a tentative revocation ends the latter
			t.cancel()
		}
	}
	if !set.Everything && len(set.Moved) == 0 {
		return
	}
	s.undecidedSince = time.Time{}
	s.outages.recordCommit()
	for _, t := range s.sessions {
		if !s.isSessionAllowed(t) {
			t.cancel()
		}
	}
}

// refresh updates the links, relays overdue edits, publishes the status, saves changed peers and probes due candidates. It returns the
// time until the next refresh, or zero to wait for an event.
func (s *Syncer) refresh() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.reconcileLinks()
	s.relayOverdue()
	s.publishStatus(s.currentStatus())
	if s.unsaved && (len(s.sessions) > 0 || s.status.Outage.Cause == OutageNoNode) { // the outage's start must survive a crash
		s.unsaved = false
		s.running.Go(func() {
			if err := s.savePeers(s.lifetime); err != nil && s.lifetime.Err() == nil {
				s.cfg.Log.Warn("the list of peers could not be stored", "error", err)
			}
		})
	}
	soonest := s.probeDueCandidates()
	isSteady := s.status.State == Paused || s.status.State == UpToDate && s.offlineSince.IsZero() || s.status.State == Offline
	if isSteady && !s.outages.mayBeginOutage() {
		return soonest
	}
	return statusInterval
}

// reconcileLinks starts a link to every dial target that has none, and stops all other links. While the syncer is paused or closed, it
// stops them all. The caller holds mu.
func (s *Syncer) reconcileLinks() {
	wanted := map[record.DeviceID]bool{}
	if !s.paused && s.lifetime.Err() == nil {
		for _, device := range s.dialTargets() {
			wanted[device] = true
		}
	}
	for device, l := range s.links {
		if !wanted[device] {
			l.cancel()
			delete(s.links, device)
		}
	}
	for device := range wanted {
		if s.links[device] != nil {
			continue
		}
		s.startLink(device, nil)
	}
}

// startLink starts keeping this device connected to a peer, using conn first if it is not nil. The caller holds mu.
func (s *Syncer) startLink(device record.DeviceID, conn *transport.Conn) {
	ctx, cancel := context.WithCancel(s.lifetime)
	l := &link{device: device, dialNow: make(chan struct{}, 1), cancel: cancel, first: conn}
	s.links[device] = l
	s.running.Go(func() { s.runLink(ctx, l) })
}
