package syncer

import (
	"errors"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/sync/session"
)

// uploadOnlyConn is the connection to a peer that may only upload. A desktop sends its edits only after catching up with the commits
// announced in the Hello, which this peer never will. The outgoing Hello is therefore rewritten to announce no more commits than the
// peer has.
type uploadOnlyConn struct {
	*frameConn
	peerHello     []byte // the peer's first frame, until the session has read it
	peerFrontiers map[record.Space]record.Frontier
	helloSent     bool
}

// newUploadOnlyConn wraps the connection to a peer that may only upload its edits, such as an inactive user's desktop. It reads the
// peer's Hello in advance, so that this device's Hello can announce no more commits than the peer has.
func newUploadOnlyConn(framed *frameConn) (*uploadOnlyConn, error) {
	if err := framed.conn.SetReadDeadline(time.Now().Add(cardTimeout)); err != nil {
		return nil, err
	}
	frame, err := framed.ReadFrame()
	if err = errors.Join(err, framed.conn.SetReadDeadline(time.Time{})); err != nil {
		return nil, err
	}
	message, err := session.Decode(frame)
	if err != nil {
		return nil, err
	}
	u := &uploadOnlyConn{frameConn: framed, peerHello: frame, peerFrontiers: map[record.Space]record.Frontier{}}
	if hello, isHello := message.(*session.Hello); isHello {
		for _, position := range hello.Positions {
			u.peerFrontiers[position.Frontier.Space] = position.Frontier
		}
	}
	return u, nil
}

// ReadFrame first returns the Hello that was read in advance, and then the frames of the connection.
func (u *uploadOnlyConn) ReadFrame() ([]byte, error) {
	if frame := u.peerHello; frame != nil {
		u.peerHello = nil
		return frame, nil
	}
	return u.frameConn.ReadFrame()
}

// WriteFrame sends a frame to a peer that may only upload. It rewrites the first one, the Hello, to announce no more commits than the peer
// has of the same generation, because the peer would otherwise wait for those commits before it sends its edits.
func (u *uploadOnlyConn) WriteFrame(frame []byte) error {
	if u.helloSent {
		return u.frameConn.WriteFrame(frame)
	}
	u.helloSent = true
	message, err := session.Decode(frame)
	if err != nil {
		return err
	}
	if hello, isHello := message.(*session.Hello); isHello {
		for i := range hello.Positions {
			mine := &hello.Positions[i].Frontier
			theirs, shared := u.peerFrontiers[mine.Space]
			if shared && theirs.Commit < mine.Commit && (theirs.Generation == mine.Generation || theirs.Commit == 0) {
				*mine = theirs
			}
		}
	}
	if frame, err = session.Encode(message); err != nil {
		return err
	}
	return u.frameConn.WriteFrame(frame)
}
