package syncer

import (
	"context"
	"errors"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/sync/transport"
)

// Connect dials the addresses ("host:port") that a user entered, in order, until a device of the site answers. That device becomes a
// peer at that address, and a session starts at once, regardless of which peers this device would choose. Errors: those of dialling,
// fault.Forbidden (only devices of other sites answered), fault.Conflict (sync is paused).
func (s *Syncer) Connect(ctx context.Context, addresses ...string) error {
	var failed error
	for _, address := range addresses {
		err := s.connectTo(ctx, address)
		if err == nil {
			return nil
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

// connectTo dials one address, records the device that answers as a peer and starts a session with it in the background. It fails if
// that device is of another site or sync is paused.
func (s *Syncer) connectTo(ctx context.Context, address string) error {
	const op = "syncer.Call"
	conn, err := s.cfg.Dialer.Dial(ctx, address, transport.Session, record.DeviceID{})
	if err != nil {
		return err
	}
	if !s.sharesSite(conn.Peer().Identity) {
		return errors.Join(
			fault.New(
				fault.Forbidden, op, i18n.T("syncer.otherSite", "The device at {{.address}} belongs to another site.", "address", address),
			),
			conn.Close(),
		)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.paused || s.lifetime.Err() != nil {
		return errors.Join(
			fault.New(fault.Conflict, op, i18n.T("syncer.paused", "This device is set to work offline. Go online first.")), conn.Close(),
		)
	}
	s.recordVerifiedPeer(conn.Peer(), address)
	s.running.Go(func() {
		err := s.runSession(s.lifetime, conn, address)
		if s.lifetime.Err() == nil {
			s.recordFailure(conn.Peer().Device, err, 0)
		}
	})
	return nil
}
