package cluster

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/presence"
	"holdfast/sync/session"
)

// presenceService tells other devices which records are open here, and tracks which are open there.
type presenceService struct {
	service *Service
	tracker *presence.Tracker
	number  atomic.Uint64 // of the last message; it starts from the time, so that a later run repeats no number
	users   sync.Map      // by device, including this one: the person who last announced something there
}

// newPresenceService returns a service whose message numbers start at the current time, so that they still rise after a restart.
func newPresenceService(service *Service) *presenceService {
	c := &presenceService{service: service, tracker: presence.New()}
	c.number.Store(uint64(service.wall().UnixMicro()))
	return c
}

// Announce records that a person has a record open, is typing or has left, and tells the peers if that is news. It returns the other people
// who have the record open.
func (s *presenceService) Announce(state *record.State, user record.ID, signal presence.Signal) []presence.Person {
	now := s.service.wall()
	s.users.Store(s.service.device.ID(), user)
	s.announce(state.Space, state.ID, s.tracker.HandleLocal(state.ID, signal, now))
	people := map[record.ID]bool{}
	for _, viewer := range s.tracker.Others(state.ID, now) {
		if person := s.personOf(viewer.Device); person != (record.ID{}) && person != user {
			people[person] = people[person] || viewer.IsTyping
		}
	}
	present := make([]presence.Person, 0, len(people))
	for person, writes := range people {
		present = append(present, presence.Person{ID: person, Writes: writes})
	}
	slices.SortFunc(present, func(a, b presence.Person) int {
		return cmp.Compare(strings.ToLower(a.ID.String()), strings.ToLower(b.ID.String()))
	})
	return present
}

// announce sends this device's presence signal for a record to its peers. It sends nothing for presence.NoSignal.
func (s *presenceService) announce(space record.Space, id record.ID, signal presence.Signal) {
	if signal == presence.NoSignal {
		return
	}
	s.service.syncer.Broadcast(session.Ephemeral{
		Space: space, Record: id, Device: s.service.device.ID(), Number: s.number.Add(1), Signal: uint64(signal),
		Person: s.personOf(s.service.device.ID()),
	})
}

// receive records another device's presence message, replies with this device's presence if needed, and notifies the interface of a
// change.
func (s *presenceService) receive(message session.Ephemeral) {
	if state, err := s.service.replica.Store.View(record.ID(message.Device)); err == nil && state != nil {
		s.users.Store(message.Device, message.Person)
	}
	reply, changed := s.tracker.HandleRemote(message.Record, message.Device, presence.Signal(message.Signal), s.service.wall())
	if reply != presence.NoSignal {
		go s.announce(message.Space, message.Record, reply) // the session that brought it must not wait
	}
	if changed {
		s.service.config.Changes.Send(site.ChangeEvent{IDs: []string{}, Kinds: []string{}, Present: []string{message.Record.String()}})
	}
}

// personOf returns who works on a device now: the person who last announced something there, if they are one of its people or the device is
// a node, and otherwise its owner. It returns the zero id for an unknown device.
func (s *presenceService) personOf(device record.DeviceID) record.ID {
	state, err := s.service.replica.Store.View(record.ID(device))
	if err != nil || state == nil {
		return record.ID{}
	}
	announced, _ := s.users.Load(device)
	if user, _ := announced.(record.ID); user != (record.ID{}) &&
		(slices.Contains(identity.PeopleOf(state), user) || state.Text(identity.FieldRole) == identity.RoleNode) {
		return user
	}
	return state.Shown(identity.FieldPerson).AsRef()
}
