package syncer

import (
	"context"
	"errors"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/release"
	"holdfast/sync/session"
	"holdfast/sync/transport"
	"holdfast/sync/tunnel"
)

// link keeps this device connected to one peer that it dials.
type link struct {
	device  record.DeviceID
	dialNow chan struct{} // signalled to skip the back-off
	cancel  context.CancelFunc
	first   *transport.Conn // an existing connection to use first; nil to dial
}

const (
	backoffMin = 250 * time.Millisecond
	backoffMax = 30 * time.Second
	// The back-off is reset after a session that lasted longSession or transferred productiveMessages data messages, so that a flaky
	// connection is still used whenever it is up.
	longSession        = 5 * time.Second
	productiveMessages = 4
	// reconnectWaitMax is the longest back-off during which a peer still counts as reconnecting.
	reconnectWaitMax = time.Second
	// attemptsPerRound is how many dials in a row must fail before a peer moves back in the dialling order.
	attemptsPerRound = 3
)

// runLink dials a peer, runs a session, records any failure and redials with jittered exponential back-off, until ctx ends. A long or
// productive session, or a request to dial now, resets the back-off. The peer is deprioritised after every attemptsPerRound consecutive
// failures to connect.
func (s *Syncer) runLink(ctx context.Context, l *link) {
	wait := s.initialBackoff(l.device)
	for misses := 0; l.first != nil || ctx.Err() == nil; {
		started := time.Now()
		connected, err := s.dialAndSync(ctx, l)
		if ctx.Err() != nil {
			return
		}
		if time.Since(started) > longSession || s.wasSessionProductive(l.device) {
			wait = backoffMin
		}
		if !isRefusal(err) {
			wait = min(wait, s.routesTo(l.device).pauseMax)
		}
		s.recordFailure(l.device, err, wait)
		if misses++; connected && !fault.Is(err, release.Outdated) {
			misses = 0
		} else if misses%attemptsPerRound == 0 {
			s.deprioritise(l.device)
		}
		pause := time.NewTimer(time.Duration(float64(wait) * (0.5 + s.cfg.Random())))
		select {
		case <-ctx.Done():
		case <-l.dialNow:
			wait = backoffMin
		case <-pause.C:
			wait = min(2*wait, backoffMax)
		}
		pause.Stop()
	}
}

// deprioritise counts a failed round of attemptsPerRound dials against a peer and wakes the supervisor. Desktops with more failed
// rounds are dialled last.
func (s *Syncer) deprioritise(device record.DeviceID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if p := s.peers[device]; p != nil {
		p.failedRounds++
		s.wakeSupervisor()
	}
}

// initialBackoff returns the wait after a new link's first attempt to dial a peer: backoffMin, doubled for every dial of the peer's
// earlier failed rounds (see attemptsPerRound), and at most backoffMax.
func (s *Syncer) initialBackoff(device record.DeviceID) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	wait := backoffMin
	if p := s.peers[device]; p != nil {
		for round := 0; round < p.failedRounds && wait < backoffMax; round++ {
			wait *= 1 << attemptsPerRound
		}
	}
	return min(wait, backoffMax)
}

// wasSessionProductive reports whether the last session with a peer transferred at least productiveMessages or brought a change of its
// restricted spaces, each of which takes a new session. It resets both.
func (s *Syncer) wasSessionProductive(device record.DeviceID) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	p := s.peers[device]
	if p == nil {
		return false
	}
	wasProductive := p.transferred >= productiveMessages || p.hasOtherSpaces
	p.transferred, p.hasOtherSpaces = 0, false
	return wasProductive
}

// dialAndSync runs a session with a peer until it ends, on the link's existing connection or on the first of the peer's routes that
// answers. A node that has replaced the peer there is accepted too. connected reports whether a connection was made.
func (s *Syncer) dialAndSync(ctx context.Context, l *link) (connected bool, err error) {
	r := s.routesTo(l.device)
	if conn := l.first; conn != nil {
		l.first = nil
		return true, s.runSession(ctx, conn, r.addresses[0])
	}
	switch result := s.dialRoutes(ctx, l, r); {
	case result.conn == nil:
		return false, result.err
	case tunnel.IsURL(result.address):
		return true, s.syncThroughGateway(ctx, result)
	default:
		return true, s.runSession(ctx, result.conn, result.address)
	}
}

// dialInOrder connects to a peer at the first of the addresses that answers.
func (s *Syncer) dialInOrder(ctx context.Context, device record.DeviceID, addresses []string) dialResult {
	var failure dialFailure
	for _, address := range addresses {
		conn, err := s.cfg.Dialer.Dial(ctx, address, transport.Session, device)
		if fault.Is(err, transport.WrongPeer) {
			conn, err = s.dialReplacement(ctx, address, err)
		}
		if err == nil {
			return dialResult{conn: conn, address: address}
		}
		failure.add(address, err)
		if ctx.Err() != nil {
			break
		}
	}
	return dialResult{err: failure.err}
}

// dialReplacement dials an address at which another device than the expected peer answered. It accepts only a node, which may have
// replaced a lost one, and only if that node has no session or link of its own. Otherwise it returns firstErr, the first attempt's error.
func (s *Syncer) dialReplacement(ctx context.Context, address string, firstErr error) (*transport.Conn, error) {
	conn, err := s.cfg.Dialer.Dial(ctx, address, transport.Session, record.DeviceID{})
	if err != nil {
		return nil, firstErr
	}
	// A second session would replace the first, whose link would then redial, and neither would last long enough for a snapshot.
	s.mu.Lock()
	found := conn.Peer().Device
	isDialled := s.links[found] != nil && s.peers[found] != nil && slices.Contains(s.peers[found].Addresses, address)
	isCovered := isDialled || s.sessions[found] != nil
	s.mu.Unlock()
	if conn.Peer().Role != enrol.Node || isCovered {
		return nil, errors.Join(firstErr, conn.Close())
	}
	return conn, nil
}

// recordFailure wakes the supervisor after a failed attempt. It also remembers err for the status display, unless that is nil, a
// cancellation or a duplicate session, or another session with the peer runs. After an error, or if the back-off is long, the
// peer no longer counts as reconnecting.
func (s *Syncer) recordFailure(device record.DeviceID, err error, backoff time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	p := s.peers[device]
	if p == nil {
		return
	}
	p.isReconnecting = p.isReconnecting && err == nil && backoff <= reconnectWaitMax
	if fault.Is(err, session.CodeHistoryDiffers) {
		p.mismatches++
	}
	// While a session is running, the failure of another connection is not worth showing.
	if err != nil && s.sessions[device] == nil && !errors.Is(err, errDuplicateSession) && !errors.Is(err, context.Canceled) {
		p.lastError = &PeerError{fault.CodeOf(err), fault.MessageOf(err)}
		s.cfg.Log.Debug("communication with a peer failed", "peer", device.String(), "error", err)
	}
	s.wakeSupervisor()
}

// acceptLoop serves incoming connections. The transport has checked that the peer is enrolled and not revoked.
func (s *Syncer) acceptLoop() {
	for {
		raw, err := s.cfg.Listener.Accept()
		if err != nil {
			return // closed, by the syncer or with the port
		}
		conn, isPeerConn := raw.(*transport.Conn)
		if !isPeerConn || s.shouldReject(conn) {
			_ = raw.Close() // a peer that is turned away tries again by itself
			continue
		}
		s.running.Go(func() {
			err := s.runSession(s.lifetime, conn, "")
			if s.lifetime.Err() == nil {
				s.recordFailure(conn.Peer().Device, err, 0)
			}
		})
	}
}

// shouldReject reports whether an incoming connection is turned away: sync is paused or closed, the peer is revoked, or its user is
// inactive and this device is not a node. A node admits such a peer so that it can upload its edits.
func (s *Syncer) shouldReject(conn *transport.Conn) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	device := conn.Peer().Device
	return s.paused || s.lifetime.Err() != nil || s.cfg.Credentials.Revoked(device) && !s.isUploadOnly(device)
}
