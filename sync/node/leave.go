package node

import (
	"context"
	"errors"
	"io"
	"net"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/sync/transport"
)

// A node with damaged data leaves the Raft cluster in two steps before it copies everything from the others. While its log is intact it
// keeps voting and asks whether the others can do without it. It then permanently stops taking part in the log and has itself removed.
// By then the others hold everything that it acknowledged, so it may rejoin under the same ID with an empty folder.

// leaveRequest is that node's request. Request and response are each one CBOR value, ended by closing the sending half of the
// connection.
type leaveRequest struct {
	Stopped bool `cbor:"1,keyasint"` // it has stopped taking part in the log
}

type leaveResponse struct {
	Granted  bool       `cbor:"1,keyasint"`
	Leader   string     `cbor:"2,keyasint,omitempty"` // the node to ask instead, as "host:port"
	Code     fault.Code `cbor:"3,keyasint,omitempty"`
	Sentence string     `cbor:"4,keyasint,omitempty"`
	Message  string     `cbor:"5,keyasint,omitempty"` // Sentence as encoded by i18n.Text.Encode
}

const (
	leaveBytesMax = 4 << 10
	leaveTimeout  = 20 * time.Second
)

// AskToLeave asks the node at an address to let this one leave the Raft cluster. stopped is true once this node has stopped taking part in
// the log; the leader then removes it. It returns the leader's address if that node must be asked instead, and "" if the request was
// granted. Errors are the leader's reason for refusing, or those of the connection.
func AskToLeave(ctx context.Context, dialer *transport.Dialer, address string, stopped bool) (leader string, err error) {
	const op = "node.AskToLeave"
	conn, err := dialer.Dial(ctx, address, transport.Leave, record.DeviceID{})
	if err != nil {
		return "", err
	}
	defer conn.Close()
	var response leaveResponse
	raw, err := record.Encode(leaveRequest{Stopped: stopped})
	if err == nil {
		err = errors.Join(conn.SetDeadline(time.Now().Add(leaveTimeout)), writeAndCloseWrite(conn, raw))
	}
	if err == nil {
		err = readAndDecode(conn, &response)
	}
	switch {
	case err != nil:
		return "", fault.Wrap(
			err, fault.Unavailable, op,
			i18n.T("syncNode.noAnswer", "The node at {{.address}} did not answer. Holdfast will try again.", "address", address),
		)
	case response.Granted || response.Leader != "":
		return response.Leader, nil
	}
	return "", fault.New(response.Code, op, i18n.Decode(response.Message, response.Sentence))
}

// writeAndCloseWrite writes raw and closes the sending half of the connection, which marks the end of the message.
func writeAndCloseWrite(conn *transport.Conn, raw []byte) error {
	_, err := conn.Write(raw)
	return errors.Join(err, conn.CloseWrite())
}

// readAndDecode reads until the peer closes its sending half, at most leaveBytesMax bytes, and decodes the CBOR.
func readAndDecode(conn net.Conn, into any) error {
	raw, err := io.ReadAll(io.LimitReader(conn, leaveBytesMax))
	if err != nil {
		return err
	}
	return record.Decode(raw, into)
}

// ServeLeaveRequests answers members that ask to leave, until the listener is closed.
func (n *Node) ServeLeaveRequests(listener net.Listener) {
	for {
		conn, err := listener.Accept()
		if err != nil {
			return
		}
		started := n.startUnlessClosed(func() {
			defer conn.Close()
			if peerConn, isPeerConn := conn.(*transport.Conn); isPeerConn {
				if err := n.handleLeaveRequest(peerConn); err != nil {
					n.cfg.Log.Info("a node's request to leave the voters could not be answered", "error", err)
				}
			}
		})
		if !started {
			conn.Close()
		}
	}
}

// handleLeaveRequest reads a member's request, decides it with approveLeave, which may remove the member, and sends the answer. A
// follower answers with the leader's address if it knows it.
func (n *Node) handleLeaveRequest(conn *transport.Conn) error {
	ctx, cancel := context.WithTimeout(n.lifetime, leaveTimeout)
	defer cancel()
	var request leaveRequest
	if err := errors.Join(conn.SetDeadline(time.Now().Add(leaveTimeout)), readAndDecode(conn, &request)); err != nil {
		return err
	}
	var response leaveResponse
	err := n.approveLeave(ctx, conn.Peer().Device, request.Stopped)
	leader := n.Leader()
	switch {
	case err == nil:
		response.Granted = true
	case fault.Is(err, NotLeader) && leader.Address != "" && !leader.Self:
		response.Leader = leader.Address
	default:
		message := fault.MessageOf(err)
		response.Code, response.Sentence, response.Message = fault.CodeOf(err), message.String(), message.Encode()
	}
	raw, err := record.Encode(response)
	if err != nil {
		return err
	}
	return writeAndCloseWrite(conn, raw)
}

// grantedLeave is the leader's latest permission for a member to stop. It lapses after leaveTimeout.
type grantedLeave struct {
	device record.DeviceID
	at     time.Time
}

// approveLeave decides on the leader whether a member with damaged data may leave the Raft cluster, and returns nil if it may or is no
// longer a member. It refuses if there is no other voter, and otherwise removes a stopped member at once. A running member gets
// fault.Unavailable while the others cannot do without it, and is otherwise recorded as the one that is leaving.
func (n *Node) approveLeave(ctx context.Context, device record.DeviceID, stopped bool) error {
	const op = "node.letGo"
	if err := n.Barrier(ctx); err != nil {
		return err
	}
	members, err := n.Members()
	if err != nil {
		return err
	}
	switch {
	case !slices.ContainsFunc(members, func(m Member) bool { return m.Device == device }):
		return nil
	case !slices.ContainsFunc(members, func(m Member) bool { return m.Device != device && m.Voter }):
		return fault.New(fault.Conflict, op, i18n.T("syncNode.noOtherVoter", "There is no other voting node to rebuild from."))
	case stopped:
		err := n.await(ctx, n.raft.RemoveServer(transport.RaftID(device), 0, n.cfg.Timing.Apply), op)
		n.mu.Lock()
		defer n.mu.Unlock()
		if err == nil && n.leaving.device == device {
			n.leaving = grantedLeave{}
		}
		n.notifyWatchers()
		return err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	now, leaving := n.cfg.Wall(), record.DeviceID{}
	if now.Sub(n.leaving.at) < leaveTimeout {
		leaving = n.leaving.device
	}
	if reason := reasonToKeepVoting(members, device, leaving); !reason.IsZero() {
		return fault.New(fault.Unavailable, op, reason)
	}
	n.leaving = grantedLeave{device, now}
	return nil
}

var (
	otherRebuildingMessage = i18n.T(
		"syncNode.otherRebuilding", "Another node is being rebuilt. This node will follow as soon as that has finished.",
	)
	voteNeededMessage = i18n.T(
		"syncNode.voteNeeded",
		"The cluster needs this node's vote. Start any nodes that are not responding, or add a third node if there are only two. This node will then rebuild its data automatically.",
	)
)

// reasonToKeepVoting returns why a member must not stop taking part in the log yet, or the empty text if it may. It must wait while another
// member has no vote or is leaving (allowed to stop but not yet removed; zero if none is). The healthy others must also be a majority of
// all voters, including this one: it still counts until its removal is committed, and they have to commit that without it.
func reasonToKeepVoting(members []Member, device, leaving record.DeviceID) i18n.Text {
	voters, healthyOthers := 0, 0
	for i := range members {
		m := &members[i]
		if m.Device != device && (!m.Voter || m.Device == leaving) {
			return otherRebuildingMessage
		}
		if m.Voter {
			voters++
		}
		if m.Device != device && m.Healthy {
			healthyOthers++
		}
	}
	if healthyOthers <= voters/2 {
		return voteNeededMessage
	}
	return i18n.Text{}
}
