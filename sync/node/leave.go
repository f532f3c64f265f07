package node

import (
	"context"
	"errors"
	"io"
	"net"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/sync/transport"
)

// A node whose data is damaged leaves the vote before it takes everything over from the others, in two steps. As long as its log is whole it goes on voting,
// and asks whether the others can do without it. Then it ends its part in the log for good, and has itself taken out: what it had promised is in the hands of
// the others by then, so that it may come back with an empty folder under its name.

// leaveRequest is what such a node asks for. It travels as CBOR in one piece, and so does the answer; each side ends what it says by closing its half.
type leaveRequest struct {
	Stopped bool `cbor:"1,keyasint"` // its part in the log has ended
}

type leaveAnswer struct {
	Granted  bool       `cbor:"1,keyasint"`
	Leader   string     `cbor:"2,keyasint,omitempty"` // who is to be asked instead, "host:port"
	Code     fault.Code `cbor:"3,keyasint,omitempty"`
	Sentence string     `cbor:"4,keyasint,omitempty"`
}

const (
	leaveBytesMax = 4 << 10
	leaveTime     = 20 * time.Second
)

// AskToLeave asks the node at an address to let this one go; stopped says that its part in the log has ended. It gives the leader's address where another one
// has to be asked. Faults: what stands against it, as the leader says it, and those of dialling.
func AskToLeave(ctx context.Context, dialer *transport.Dialer, address string, stopped bool) (leader string, err error) {
	const op = "node.AskToLeave"
	conn, err := dialer.Dial(ctx, address, transport.Leave, record.DeviceID{})
	if err != nil {
		return "", err
	}
	defer conn.Close()
	var answer leaveAnswer
	raw, err := record.Encode(leaveRequest{Stopped: stopped})
	if err == nil {
		err = errors.Join(conn.SetDeadline(time.Now().Add(leaveTime)), say(conn, raw))
	}
	if err == nil {
		err = hear(conn, &answer)
	}
	switch {
	case err != nil:
		return "", fault.Wrap(err, fault.Unavailable, op, "The node at "+address+" did not answer. It is asked again.")
	case answer.Granted || answer.Leader != "":
		return answer.Leader, nil
	}
	return "", fault.New(answer.Code, op, answer.Sentence)
}

func say(conn *transport.Conn, raw []byte) error {
	_, err := conn.Write(raw)
	return errors.Join(err, conn.CloseWrite())
}

func hear(conn net.Conn, into any) error {
	raw, err := io.ReadAll(io.LimitReader(conn, leaveBytesMax))
	if err != nil {
		return err
	}
	return record.Decode(raw, into)
}

// ServeLeaving answers members that ask to be let go, until the listener is closed.
func (n *Node) ServeLeaving(listener net.Listener) {
	for {
		conn, err := listener.Accept()
		if err != nil {
			return
		}
		n.running.Go(func() {
			defer conn.Close()
			if asked, known := conn.(*transport.Conn); known {
				if err := n.answerLeaving(asked); err != nil {
					n.cfg.Log.Info("A node that asked to leave the vote could not be answered.", "error", err)
				}
			}
		})
	}
}

func (n *Node) answerLeaving(conn *transport.Conn) error {
	ctx, cancel := context.WithTimeout(n.life, leaveTime)
	defer cancel()
	var request leaveRequest
	if err := errors.Join(conn.SetDeadline(time.Now().Add(leaveTime)), hear(conn, &request)); err != nil {
		return err
	}
	var answer leaveAnswer
	err := n.letGo(ctx, conn.Peer().Device, request.Stopped)
	leader := n.Leader()
	switch {
	case err == nil:
		answer.Granted = true
	case fault.Is(err, NotLeader) && leader.Address != "" && !leader.Self:
		answer.Leader = leader.Address
	default:
		answer.Code, answer.Sentence = fault.CodeOf(err), fault.SentenceOf(err)
	}
	raw, err := record.Encode(answer)
	if err != nil {
		return err
	}
	return say(conn, raw)
}

// letGo is the leader's answer to a member whose data is damaged: nil says that the group does without it. One that has stopped is out of the group then.
func (n *Node) letGo(ctx context.Context, device record.DeviceID, stopped bool) error {
	const op = "node.letGo"
	if err := n.Barrier(ctx); err != nil {
		return err
	}
	members, err := n.Members()
	if err != nil {
		return err
	}
	others, answering, taking, in := 0, 0, 0, false
	for i := range members {
		m := &members[i]
		switch {
		case m.Device == device:
			in = true
		case !m.Voter:
			taking++
		default:
			others++
			if m.Healthy {
				answering++
			}
		}
	}
	switch {
	case !in:
		return nil
	case others == 0:
		return fault.New(fault.Conflict, op, "There is no other node with a vote to take everything over from.")
	case stopped:
		err := n.await(ctx, n.raft.RemoveServer(transport.RaftID(device), 0, n.cfg.Timing.Apply), op)
		n.mu.Lock()
		defer n.mu.Unlock()
		n.tell()
		return err
	case taking > 0:
		return fault.New(fault.Unavailable, op, "Another node is taking over the others' data. This one follows as soon as that is done.")
	case answering <= others/2:
		return fault.New(
			fault.Unavailable,
			op,
			"The group needs this node's vote as long as other nodes do not answer. Start those again; then this one takes everything over by itself.",
		)
	}
	return nil
}
