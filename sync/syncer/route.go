package syncer

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/release"
	"holdfast/sync/transport"
	"holdfast/sync/tunnel"
)

const (
	// A gateway that worked within flakyLinkWindow is redialled every flakyLinkPause, because mobile links come and go.
	flakyLinkWindow = 10 * time.Minute
	flakyLinkPause  = 2 * time.Second
	// During a session through a gateway, the pause between attempts at the direct addresses doubles from directProbeMin to backoffMax.
	directProbeMin = 4 * time.Second
)

// routes are the ways to a peer.
type routes struct {
	device    record.DeviceID
	addresses []string
	gateway   string        // "" if there is none
	headStart time.Duration // of the addresses over the gateway
	pauseMax  time.Duration // between attempts
}

// dialResult is a connection with the address or URL that led to it, or an error.
type dialResult struct {
	conn    *transport.Conn
	address string
	err     error
}

// routesTo returns the ways to a peer. Raft members use no gateway, because they need the direct port anyway.
func (s *Syncer) routesTo(device record.DeviceID) routes {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := routes{device: device, headStart: tunnel.HeadStart, pauseMax: backoffMax}
	p := s.peers[device]
	if p == nil {
		return r
	}
	r.addresses = slices.Clone(p.Addresses)
	if s.cfg.Raft == nil && s.cfg.Dialer.Tunnel != nil && p.Role == enrol.Node {
		r.gateway = p.Gateway
	}
	if r.gateway != "" && p.UsedGateway {
		r.headStart = 0
		if s.cfg.Wall().Sub(p.Exchanged) < flakyLinkWindow {
			r.pauseMax = flakyLinkPause
		}
	}
	if s.drill.isOn() && p.Role == enrol.Node {
		r.pauseMax = drillCheckInterval
	}
	return r
}

// AddressesOf returns the addresses at which this device would dial a peer directly, in order.
func (s *Syncer) AddressesOf(device record.DeviceID) []string { return s.routesTo(device).addresses }

// dialRoutes races a peer's addresses against its gateway. Addresses that drop packets take long to fail, so the gateway is retried
// meanwhile, and its failures are shown at once.
func (s *Syncer) dialRoutes(ctx context.Context, l *link, r routes) dialResult {
	if r.gateway == "" {
		return s.dialInOrder(ctx, r.device, r.addresses)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	direct := s.dialInBackground(ctx, r.device, r.addresses...)
	var tunnelled <-chan dialResult
	due, pause := time.After(r.headStart), flakyLinkPause
	for {
		select {
		case <-ctx.Done():
			return dialResult{err: ctx.Err()}
		case <-due:
		case <-l.dialNow:
		case result := <-direct:
			if result.conn != nil || isRefusal(result.err) {
				return result
			}
			direct = nil
		case result := <-tunnelled:
			if result.conn != nil || isRefusal(result.err) || direct == nil {
				return result
			}
			s.recordFailure(r.device, result.err, pause)
			tunnelled, due, pause = nil, time.After(pause), min(2*pause, r.pauseMax)
			continue
		}
		if tunnelled == nil {
			tunnelled = s.dialInBackground(ctx, r.device, r.gateway)
		}
	}
}

// isRefusal reports whether an authenticated peer has refused this device or was refused, as it would be on any other route.
func isRefusal(err error) bool {
	codes := []fault.Code{enrol.DeviceRevoked, enrol.WipeAsked, enrol.CertificateExpired, fault.ClockSkewed, release.Outdated}
	return err != nil && slices.Contains(codes, fault.CodeOf(err))
}

// dialInBackground delivers the result of dialInOrder. If ctx ends first, it closes the connection.
func (s *Syncer) dialInBackground(ctx context.Context, device record.DeviceID, addresses ...string) <-chan dialResult {
	done := make(chan dialResult)
	s.running.Go(func() {
		result := s.dialInOrder(ctx, device, addresses)
		select {
		case done <- result:
		case <-ctx.Done():
			if result.conn != nil {
				_ = result.conn.Close() // Another route has won.
			}
		}
	})
	return done
}

// syncThroughGateway runs a session in a tunnel. If the peer becomes reachable directly, or the tunnel falls silent while a new one works,
// it ends that session and continues there.
func (s *Syncer) syncThroughGateway(ctx context.Context, current dialResult) error {
	for tunnel.IsURL(current.address) {
		tunnelCtx, leave := context.WithCancel(ctx)
		device, gateway := current.conn.Peer().Device, current.address
		searches := []func() dialResult{
			func() dialResult { return s.awaitDirectRoute(tunnelCtx, device) },
			func() dialResult {
				silence := func() time.Duration { return s.silenceOf(device) }
				return redialWhileSilent(tunnelCtx, silence, func() dialResult {
					conn, err := s.cfg.Dialer.Dial(tunnelCtx, gateway, transport.Session, device)
					return dialResult{conn, gateway, err}
				})
			},
		}
		found := make(chan dialResult, len(searches))
		for _, search := range searches {
			s.running.Go(func() {
				found <- search()
				leave()
			})
		}
		err := s.runSession(tunnelCtx, current.conn, gateway)
		leave()
		current = dialResult{}
		for range searches {
			if next := <-found; current.conn == nil {
				current = next
			} else if next.conn != nil {
				_ = next.conn.Close() // Another route has won.
			}
		}
		if current.conn == nil {
			return err
		}
	}
	return s.runSession(ctx, current.conn, current.address)
}

// silenceOf returns how long the session with a peer has been waiting for any byte, or 0 if there is none.
func (s *Syncer) silenceOf(device record.DeviceID) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	if t := s.sessions[device]; t != nil {
		return t.conn.silence()
	}
	return 0
}

// redialWhileSilent dials while a connection has been silent for quietAfter, and returns the first new one. That is better even if the old
// one has delivered bytes again, because TCP's back-off can keep its other direction silent for many seconds more.
func redialWhileSilent(ctx context.Context, silence func() time.Duration, dial func() dialResult) dialResult {
	for ctx.Err() == nil {
		if left := quietAfter - silence(); left > 0 {
			wakeup.Sleep(ctx, left)
		} else if result := dial(); result.conn != nil {
			return result
		} else {
			wakeup.Sleep(ctx, time.Second)
		}
	}
	return dialResult{err: ctx.Err()}
}

// awaitDirectRoute dials a peer's addresses until it answers at one or ctx ends.
func (s *Syncer) awaitDirectRoute(ctx context.Context, device record.DeviceID) dialResult {
	for pause := directProbeMin; ctx.Err() == nil; pause = min(2*pause, backoffMax) {
		wakeup.Sleep(ctx, pause)
		for _, address := range s.routesTo(device).addresses {
			if conn, err := s.cfg.Dialer.Dial(ctx, address, transport.Session, device); err == nil {
				return dialResult{conn: conn, address: address}
			}
		}
	}
	return dialResult{err: ctx.Err()}
}
