package cluster

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"holdfast/backend/core/wakeup"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site/readmarks"
	"holdfast/sync/enrol"
	"holdfast/sync/session"
)

// markRetryInterval is how soon a failed exchange is repeated, and a person who was added to a device is noticed. It causes no traffic.
const markRetryInterval = time.Minute

// markMessage asks for the marks after a cursor, or answers that. A question stays open until there is something to answer.
type markMessage struct {
	After *readmarks.Cursor `json:"after,omitempty"`
	Batch *readmarks.Batch  `json:"batch,omitempty"`
}

// markExchange carries inbox marks between nodes, which hold everybody's, and between a node and the desktops of their owners.
type markExchange struct {
	service *Service
	wake    chan struct{}
	peers   sync.Map // by device, the *markPeer of its latest session
}

// markPeer is the state of one session. Only arrived is shared with the session's goroutine.
type markPeer struct {
	enrol.Identity
	arrived chan markMessage
	open    markMessage // what has not been answered or stored yet
	isAsked bool
}

func (x *markExchange) connect(peer enrol.Identity) {
	if peer.Role == enrol.Node || x.service.replica.IsNode() {
		x.peers.Store(peer.Device, &markPeer{Identity: peer, arrived: make(chan markMessage, 8)})
		wakeup.Signal(x.wake)
	}
}

func (x *markExchange) receive(from record.DeviceID, encoded string) {
	var message markMessage
	if peer, isKnown := x.peers.Load(from); isKnown && json.Unmarshal([]byte(encoded), &message) == nil {
		select {
		case peer.(*markPeer).arrived <- message:
			wakeup.Signal(x.wake)
		default: // A peer has only one question and one answer under way.
		}
	}
}

func (x *markExchange) run(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-x.wake:
		case <-x.service.config.ReadMarks.Changed():
		case <-time.After(markRetryInterval):
		}
		for _, peer := range x.peers.Range {
			if err := x.exchange(ctx, peer.(*markPeer)); err != nil && ctx.Err() == nil {
				x.service.log.Warn("inbox marks could not be exchanged", "error", err)
			}
		}
	}
}

// exchange stores what a peer has sent, asks it for more, and answers its question.
func (x *markExchange) exchange(ctx context.Context, peer *markPeer) error {
	for len(peer.arrived) > 0 {
		if message := <-peer.arrived; message.Batch != nil {
			peer.open.Batch = message.Batch
		} else {
			peer.open.After = message.After
		}
	}
	marks, scope := x.service.config.ReadMarks, readmarks.Scope{IsEverybody: peer.Role == enrol.Node}
	if !scope.IsEverybody {
		device, err := x.service.replica.Store.Committed(identity.DeviceRecord(peer.Device))
		if device == nil {
			return err
		}
		scope.People = identity.PeopleOf(device)
	}
	if peer.open.Batch != nil {
		if err := marks.Receive(ctx, peer.Device, scope, *peer.open.Batch); err != nil {
			return err
		}
		peer.open.Batch, peer.isAsked = nil, false
	}
	if !peer.isAsked {
		cursor, err := marks.CursorAt(peer.Device, scope)
		if err != nil {
			return err
		}
		peer.isAsked = true
		x.send(peer, markMessage{After: &cursor})
	}
	return x.answer(peer, scope)
}

func (x *markExchange) answer(peer *markPeer, scope readmarks.Scope) error {
	if peer.open.After == nil {
		return nil
	}
	batch, err := x.service.config.ReadMarks.ChangesAfter(*peer.open.After, scope)
	switch {
	case err != nil:
	case len(batch.Changes) > 0:
		peer.open.After = nil
		x.send(peer, markMessage{Batch: &batch})
	case batch.Next != *peer.open.After: // These were the marks of others, and more may follow.
		peer.open.After = &batch.Next
		wakeup.Signal(x.wake)
	}
	return err
}

// send needs no confirmation, because a message is only lost with its session, and the next session asks again.
func (x *markExchange) send(peer *markPeer, message markMessage) {
	s := x.service
	encoded, _ := json.Marshal(message) // Every mark has been stored as JSON.
	s.syncer.SendTo(peer.Device, session.Ephemeral{
		Space: record.Organisation, Device: s.device.ID(), Number: s.presence.number.Add(1), Marks: string(encoded),
	})
}
