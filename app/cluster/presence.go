package cluster

import (
	"cmp"
	"slices"
	"strings"
	"sync/atomic"

	"holdfast/app/api"
	"holdfast/app/presence"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/sync/session"
)

// presenceService tells other devices which records are open here, and tracks which are open there.
type presenceService struct {
	service *Service
	room    *presence.Tracker
	number  atomic.Uint64 // of the last message; it starts from the time, so that a later run repeats no number
}

func newPresenceService(sh *Service) *presenceService {
	c := &presenceService{service: sh, room: presence.New()}
	c.number.Store(uint64(sh.wall().UnixMicro()))
	return c
}

// Say takes the state that a record's page reports, and returns the other people who have the record open.
func (c *presenceService) Say(state *record.State, word presence.Signal) []api.Viewer {
	now := c.service.wall()
	c.announce(state.Space, state.ID, c.room.HandleLocal(state.ID, word, now))
	people := map[record.ID]bool{}
	for _, guest := range c.room.Others(state.ID, now) {
		if person := c.personOf(guest.Device); person != (record.ID{}) && person != c.service.replica.Actor().Person {
			people[person] = people[person] || guest.IsTyping
		}
	}
	present := make([]api.Viewer, 0, len(people))
	for person, writes := range people {
		present = append(present, api.Viewer{Person: person, Writes: writes})
	}
	slices.SortFunc(present, func(a, b api.Viewer) int {
		return cmp.Compare(strings.ToLower(a.Person.String()), strings.ToLower(b.Person.String()))
	})
	return present
}

// announce sends this device's state for a record to its peers, unless there is nothing to say.
func (c *presenceService) announce(space record.Space, id record.ID, word presence.Signal) {
	if word == presence.NoSignal {
		return
	}
	c.service.syncer.Broadcast(session.Ephemeral{
		Space: space, Record: id, Device: c.service.device.ID(), Number: c.number.Add(1), Signal: uint64(word),
	})
}

// receive handles a presence message from another device.
func (c *presenceService) receive(w session.Ephemeral) {
	answer, changed := c.room.HandleRemote(w.Record, w.Device, presence.Signal(w.Signal), c.service.wall())
	if answer != presence.NoSignal {
		go c.announce(w.Space, w.Record, answer) // the session that brought it must not wait
	}
	if changed {
		c.service.config.Changes.Send(api.ChangeEvent{IDs: []string{}, Kinds: []string{}, Present: []string{w.Record.String()}})
	}
}

// personOf returns the person who works on a device, or the zero id.
func (c *presenceService) personOf(device record.DeviceID) record.ID {
	state, err := c.service.replica.Store.View(record.ID(device))
	if err != nil || state == nil {
		return record.ID{}
	}
	return state.Shown(identity.FieldPerson).AsRef()
}
