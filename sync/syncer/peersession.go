package syncer

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/peerprogress"
	"holdfast/sync/release"
	"holdfast/sync/session"
	"holdfast/sync/session/drive"
	"holdfast/sync/transport"
)

// peerSession is a running session with one peer.
type peerSession struct {
	peer       enrol.Identity
	address    string
	outgoing   bool
	spaces     []record.Space // the unrestricted ones
	restricted []record.Space
	session    *session.Session
	changes    chan struct{}
	ephemeral  mailbox
	conn       *frameConn
	drill      *drillCard // the peer's
	quiet      *quietTimer
	cancel     context.CancelFunc
	done       chan struct{} // closed when nothing is sent or received any more

	lastAnnouncement uint64 // the number of the last one that the peer was told; used only by the session's goroutine
	endedNormally    bool   // used only by the session's goroutine

	uploadsOnly bool // the peer's user is inactive, so this device sends nothing
	withheld    bool // this device's user is inactive, so the peer sends nothing
}

// errDuplicateSession reports that the same two devices have another session, which is kept.
var errDuplicateSession = errors.New("another session with the device is already open")

// runSession exchanges cards and runs a session over a connection until it ends. address is where the peer was dialled, or "" for an
// incoming connection.
func (s *Syncer) runSession(ctx context.Context, conn *transport.Conn, address string) error {
	quiet := newQuietTimer(s.wakeSupervisor)
	defer quiet.stop()
	framed := &frameConn{
		conn: conn, reader: transport.NewFrameReader(conn, s.codec), writer: transport.NewFrameWriter(conn, s.codec),
		onRead: quiet.restart,
	}
	uploadsOnly := s.isUploadOnly(conn.Peer().Device)
	lastAnnouncement := s.lastAnnouncement.Load() // before the card is built, so that none falls between the card and the session
	selection := s.cfg.selectRestricted(conn.Peer().Identity)
	theirs, err := s.exchangeCards(ctx, framed, conn.Peer().Identity, uploadsOnly, selection.Offer())
	if err != nil {
		return errors.Join(wrapConnectionError(err), conn.Close())
	}
	s.recordInactive(ctx, conn.Peer().Identity, theirs.Inactive)
	var sessionConn drive.FrameConn = framed
	if uploadsOnly {
		if sessionConn, err = newUploadOnlyConn(framed); err != nil {
			return errors.Join(wrapConnectionError(err), conn.Close())
		}
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	t := &peerSession{
		peer:     conn.Peer().Identity,
		address:  address,
		outgoing: address != "",
		changes:  make(chan struct{}, 1),
		conn:     framed,
		drill:    theirs.Drill,
		quiet:    quiet,
		cancel:   cancel,
		done:     make(chan struct{}),

		lastAnnouncement: lastAnnouncement,

		uploadsOnly: uploadsOnly,
		withheld:    theirs.Inactive,
	}
	defer close(t.done)
	t.ephemeral.onMessage = func(m *session.Ephemeral) { s.handleEphemeral(t, m) }
	t.spaces, t.restricted = s.sharedSpaces(t.peer, theirs.Spaces), selection.Accept(theirs.Restricted)
	var replica session.Replica = s.cfg.Store
	if s.cfg.Raft != nil && t.peer.Role != enrol.Node {
		replica = relayReplica{s.cfg.Store, &s.relay, &s.tails}
	}
	config := s.sessionConfig(t)
	s.cfg.guardRestricted(&config, selection)
	t.session = session.New(config, replica)
	replaced, isRegistered := s.registerSession(t, conn.Peer())
	if !isRegistered {
		return errors.Join(errDuplicateSession, conn.Close())
	}
	defer s.unregisterSession(t)
	if replaced != nil {
		<-replaced.session.Ended() // until then it holds the snapshot that the peer resumes, and a new one would start the import over
	}
	if s.cfg.OnSessionStart != nil {
		s.cfg.OnSessionStart(conn.Peer())
	}
	err = drive.Run(ctx, sessionConn, t.session, t.changes)
	t.endedNormally = err == nil
	s.savePeerProgress(t)
	if errors.Is(err, context.Canceled) {
		return nil
	}
	return err
}

// sessionConfig returns the session's configuration for a peer. Only a node is trusted, only a fully enrolled desktop can be a
// witness of lost commits, and a peer that may only upload is sent nothing.
func (s *Syncer) sessionConfig(t *peerSession) session.Config {
	self := s.cfg.Credentials.Identity()
	c := session.Config{
		Self: self.Device, Peer: t.peer.Device, Role: session.RoleDesktop, Cluster: self.Cluster.String(),
		Spaces:          slices.Concat(t.spaces, t.restricted),
		CommitsFromRaft: s.cfg.Raft != nil, Generation: s.cfg.Generation, Generations: s.cfg.Generations, Devices: s.cfg.Devices,
		Snapshots: s.snapshots.ForSession(t.peer.Device), Blobs: s.cfg.Store.Blobs(), Trusted: t.peer.Role == enrol.Node, Claims: s.claims,
		SyncFirst: s.cfg.SyncFirst, Log: s.cfg.Log, Ephemeral: &t.ephemeral, Now: time.Now, WireBytes: s.codec.WireBytes,
		Alert:    func() session.Alert { return s.alertFor(t.peer.Role) },
		OnAlert:  func(alert session.Alert) { s.recordAlert(t.peer.Device, alert) },
		NoLeader: s.noLeader.Load,
		Background: func(job func()) {
			s.running.Go(func() {
				job()
				wakeup.Signal(t.changes)
			})
		},

		NextPeerUpdate: func() []byte { return s.nextCardUpdate(t) },
		OnPeerUpdate:   func(raw []byte) { s.applyCardUpdate(t.peer, raw) },
	}
	if self.Role == enrol.Node {
		c.Role = session.RoleNode
	}
	if s.cfg.Witness != nil && t.peer.Role != enrol.Node && !t.peer.IsProvisional() {
		c.Witness = s.cfg.Witness(t.peer.Device)
	}
	if files := s.cfg.Files; files != nil {
		c.Blobs, c.BlobPriorities = files, files
		if t.peer.Role == enrol.Node { // as its certificate says
			c.OnPeerHasBlob = func(hash record.Hash) { files.HeldBy(hash, t.peer.Device) }
		}
	}
	if t.uploadsOnly {
		restrictToReceiving(&c)
	}
	return c
}

// sharedSpaces returns the unrestricted spaces that both sides may read. A node stores whatever others bring, so it also offers the peer's
// own spaces and, if the peer is a node, theirs: the spaces that its peer card lists as held.
func (s *Syncer) sharedSpaces(peer enrol.Identity, theirs []record.Space) []record.Space {
	self := s.cfg.Credentials.Identity()
	spaces := self.Spaces()
	if self.Role == enrol.Node {
		spaces = slices.Concat(spaces, peer.Spaces(), s.cfg.Store.Spaces())
		if peer.Role == enrol.Node {
			spaces = append(spaces, theirs...)
		}
	}
	slices.Sort(spaces)
	return slices.DeleteFunc(slices.Compact(spaces), func(space record.Space) bool { return space.IsRestricted() || !peer.MayRead(space) })
}

// lacksNewSpaces reports whether the replica now holds spaces that a session with a node should carry but does not.
func (s *Syncer) lacksNewSpaces(t *peerSession) bool {
	return t.peer.Role == enrol.Node && len(s.sharedSpaces(t.peer, t.spaces)) > len(t.spaces)
}

// registerSession makes t the session with its peer, cancels and returns the one it replaces, and records the peer as verified. It returns
// false if another session is kept, sync is paused, or the peer is not allowed. If both devices dialled at once, both keep the session
// dialled by the lower device ID. If one device dialled twice, the newer session wins, since that device has given up the other.
func (s *Syncer) registerSession(t *peerSession, remote transport.Peer) (replaced *peerSession, isRegistered bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.paused || s.isAvoided(t) || !s.isSessionAllowed(t) { // notifySessions ends only registered sessions
		return nil, false
	}
	if replaced = s.sessions[t.peer.Device]; replaced != nil {
		own := s.cfg.Credentials.Identity().Device
		lower := bytes.Compare(own[:], t.peer.Device[:]) < 0
		if replaced.outgoing != t.outgoing && t.outgoing != lower {
			return nil, false
		}
		replaced.cancel()
	}
	s.sessions[t.peer.Device] = t
	known := s.peers[t.peer.Device]
	isNews := known == nil || known.hasMoved || known.Exchanged.IsZero() || known.Provisional || known.Site != remote.Site()
	p := s.recordVerifiedPeer(remote, t.address)
	if p.hasMoved = false; isNews {
		s.announce(p, p.Device)
	}
	p.received, p.covered = 0, false
	p.hasOtherSpaces, p.restricted = !slices.Equal(p.restricted, t.restricted), t.restricted
	s.wakeSupervisor()
	return replaced, true
}

// unregisterSession records an ended session's last status and removes it, unless a newer session has replaced it, and wakes the
// supervisor.
func (s *Syncer) unregisterSession(t *peerSession) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.sessions[t.peer.Device] == t {
		s.recordSessionStatus(t)
		delete(s.sessions, t.peer.Device)
		if p := s.peers[t.peer.Device]; p != nil {
			p.isReconnecting = t.endedNormally
		}
	}
	s.unsaved = true
	s.wakeSupervisor()
}

// contactSaveInterval is how often a desktop stores the time of its last contact with a node, so that it can date an outage after a crash.
const contactSaveInterval = 5 * time.Minute

// recordSessionStatus copies a session's progress to its peer's entry in s.peers and updates the time of the last exchange. The caller
// holds mu.
func (s *Syncer) recordSessionStatus(t *peerSession) {
	p := s.peers[t.peer.Device]
	if p == nil {
		return
	}
	status := t.session.Status()
	if status.Received != p.received || status.Covered && (!p.covered || status.Live) {
		now := s.cfg.Wall().UTC()
		if s.cfg.Raft == nil && p.Role == enrol.Node &&
			!now.Truncate(contactSaveInterval).Equal(p.Exchanged.Truncate(contactSaveInterval)) {
			s.unsaved = true
		}
		p.Exchanged = now
	}
	p.received, p.covered, p.transferred = status.Received, status.Covered, status.Received+status.Delivered
}

// savePeerProgress stores the frontiers that a session's peer reported, for building offline bundles for it later. It deletes those of
// restricted spaces that the session does not carry, and only logs a failure.
func (s *Syncer) savePeerProgress(t *peerSession) {
	var frontiers []record.Frontier
	for _, space := range t.session.Status().Spaces {
		space.Theirs.Space = space.Space
		frontiers = append(frontiers, space.Theirs)
	}
	ctx := context.Background()
	if err := errors.Join(
		peerprogress.Save(ctx, s.cfg.Store, t.peer.Device, frontiers),
		peerprogress.ForgetRestricted(ctx, s.cfg.Store, t.peer.Device, t.restricted),
	); err != nil {
		s.cfg.Log.Warn("a peer's sync progress could not be saved", "peer", t.peer.Device, "error", err)
	}
}

// SaveAllPeerProgress stores the current frontiers of the peers of all sessions.
func (s *Syncer) SaveAllPeerProgress(context.Context) {
	s.mu.Lock()
	sessions := slices.Collect(maps.Values(s.sessions))
	s.mu.Unlock()
	for _, t := range sessions {
		s.savePeerProgress(t)
	}
}

// Claims returns the locks that let only one of this device's sessions at a time download a given blob or import a space's snapshot. Any
// other importer, such as that of offline bundles, must use them too.
func (s *Syncer) Claims() *session.Claims { return s.claims }

// wrapConnectionError gives a connection error a code and a user-facing message, unless it has one.
func wrapConnectionError(err error) error {
	if fault.CodeOf(err) != fault.Internal {
		return err
	}
	return fault.Wrap(
		err, fault.Unavailable, "syncer.talk",
		i18n.T("syncer.connectionClosed", "The other device closed the connection; it may be working offline. Holdfast will try again."),
	)
}

// exchangeCards exchanges cards with a peer, records the addresses and devices that the peer's card lists, and returns that card.
// inactive tells the peer that its user is inactive, and offer lists restricted spaces. It must finish within cardTimeout, and it
// refuses a peer of an outdated release.
func (s *Syncer) exchangeCards(
	ctx context.Context, framed *frameConn, to enrol.Identity, inactive bool, offer []record.Space,
) (peerCard, error) {
	stop := context.AfterFunc(ctx, func() { _ = framed.Close() })
	defer stop()
	if err := framed.conn.SetDeadline(time.Now().Add(cardTimeout)); err != nil {
		return peerCard{}, err
	}
	mine, err := s.buildCard(to)
	if err != nil {
		return peerCard{}, err
	}
	mine.Inactive, mine.Restricted, mine.Drill = inactive, offer, s.buildDrillCard(to)
	first := s.abbreviateCard(to.Device, mine)
	if err := framed.writeCard(first); err != nil {
		return peerCard{}, err
	}
	theirs, err := framed.readCard()
	if err != nil {
		return peerCard{}, err
	}
	others := theirs.Others
	if first.needsSecondCard(theirs.KnownDigest) {
		if err := framed.writeCard(peerCard{Others: mine.Others}); err != nil {
			return peerCard{}, err
		}
	}
	if theirs.needsSecondCard(first.KnownDigest) {
		second, err := framed.readCard()
		if err != nil {
			return peerCard{}, err
		}
		others = second.Others
	}
	theirs.Version = release.OfPeer(versionPattern.FindString(theirs.Version), theirs.Drill != nil)
	theirs.Spaces = s.applyCards(to, &theirs, others)
	if release.IsOutdated(theirs.Version) {
		return peerCard{}, s.refuseOutdated(framed, to, theirs.Version)
	}
	return theirs, cmp.Or(s.settleDrill(framed, to, mine.Drill, theirs.Drill), framed.conn.SetDeadline(time.Time{}))
}

// frameConn adapts a connection to drive.FrameConn.
type frameConn struct {
	conn   *transport.Conn
	reader *transport.FrameReader
	writer *transport.FrameWriter
	onRead func() // called after each read

	readingSince atomic.Pointer[time.Time] // nil between reads
}

// ReadFrame reads the next frame and then calls onRead, even after an error.
func (f *frameConn) ReadFrame() ([]byte, error) {
	f.readingSince.Store(new(time.Now()))
	frame, err := f.reader.ReadFrame()
	f.readingSince.Store(nil)
	f.onRead()
	return frame, err
}

// silence returns how long a read has been waiting for any byte. The time in which this side is too busy to read does not count.
func (f *frameConn) silence() time.Duration {
	since := f.readingSince.Load()
	if since == nil {
		return 0
	}
	return min(time.Since(*since), time.Since(f.LastRead()))
}

// LastRead implements drive.FrameConn.
func (f *frameConn) LastRead() time.Time { return f.reader.LastRead() }

// WriteFrame implements drive.FrameConn.
func (f *frameConn) WriteFrame(frame []byte) error { return f.writer.WriteFrame(frame) }

// writeCard sends a peer card (this device's addresses and known peers) as one frame.
func (f *frameConn) writeCard(c peerCard) error {
	raw, err := record.Encode(c)
	if err != nil {
		return err
	}
	return f.WriteFrame(raw)
}

// readCard reads the next frame as the other side's peer card.
func (f *frameConn) readCard() (peerCard, error) {
	raw, err := f.ReadFrame()
	if err != nil {
		return peerCard{}, err
	}
	return decodeCard(raw)
}

// Close closes the underlying connection to the peer.
func (f *frameConn) Close() error { return f.conn.Close() }
