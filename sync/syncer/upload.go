package syncer

import (
	"errors"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/sync/session"
)

// uploadFrames is the connection of a peer that may only upload. A desktop sends its edits once it has caught up with the commits that the
// greeting announces, and this peer never will. So the greeting announces no more commits than the peer already has.
type uploadFrames struct {
	*frames
	greeting []byte // the peer's first frame, until the session has read it
	held     map[record.Space]record.Frontier
	greeted  bool
}

// awaitUpload reads the peer's greeting, which it sends without waiting for this device's.
func awaitUpload(wires *frames) (*uploadFrames, error) {
	if err := wires.conn.SetReadDeadline(time.Now().Add(cardTime)); err != nil {
		return nil, err
	}
	frame, err := wires.ReadFrame()
	if err = errors.Join(err, wires.conn.SetReadDeadline(time.Time{})); err != nil {
		return nil, err
	}
	message, err := session.Decode(frame)
	if err != nil {
		return nil, err
	}
	u := &uploadFrames{frames: wires, greeting: frame, held: map[record.Space]record.Frontier{}}
	if hello, is := message.(*session.Hello); is {
		for _, position := range hello.Positions {
			u.held[position.Frontier.Space] = position.Frontier
		}
	}
	return u, nil
}

// ReadFrame implements drive.FrameConn.
func (u *uploadFrames) ReadFrame() ([]byte, error) {
	if frame := u.greeting; frame != nil {
		u.greeting = nil
		return frame, nil
	}
	return u.frames.ReadFrame()
}

// WriteFrame implements drive.FrameConn.
func (u *uploadFrames) WriteFrame(frame []byte) error {
	if u.greeted {
		return u.frames.WriteFrame(frame)
	}
	u.greeted = true
	message, err := session.Decode(frame)
	if err != nil {
		return err
	}
	if hello, is := message.(*session.Hello); is {
		for i := range hello.Positions {
			mine := &hello.Positions[i].Frontier
			theirs, shared := u.held[mine.Space]
			if shared && theirs.Commit < mine.Commit && (theirs.Generation == mine.Generation || theirs.Commit == 0) {
				*mine = theirs
			}
		}
	}
	if frame, err = session.Encode(message); err != nil {
		return err
	}
	return u.frames.WriteFrame(frame)
}
