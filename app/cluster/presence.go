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

// company tells other devices which records are open here, and hears it of them.
type company struct {
	sharing *Service
	room    *presence.Room
	number  atomic.Uint64 // of the last whisper; it begins with the time, so that a later run does not repeat numbers
}

func newCompany(sh *Service) *company {
	c := &company{sharing: sh, room: presence.New()}
	c.number.Store(uint64(sh.wall().UnixMicro()))
	return c
}

// Say takes what the page of a record says, and gives the people who have it open elsewhere.
func (c *company) Say(state *record.State, word presence.Word) []api.Present {
	now := c.sharing.wall()
	c.tell(state.Space, state.ID, c.room.Say(state.ID, word, now))
	people := map[record.ID]bool{}
	for _, guest := range c.room.Others(state.ID, now) {
		if person := c.personAt(guest.Device); person != (record.ID{}) && person != c.sharing.replica.Actor().Person {
			people[person] = people[person] || guest.Writes
		}
	}
	present := make([]api.Present, 0, len(people))
	for person, writes := range people {
		present = append(present, api.Present{Person: person, Writes: writes})
	}
	slices.SortFunc(present, func(a, b api.Present) int {
		return cmp.Compare(strings.ToLower(a.Person.String()), strings.ToLower(b.Person.String()))
	})
	return present
}

func (c *company) tell(space record.Space, id record.ID, word presence.Word) {
	if word == presence.Silence {
		return
	}
	c.sharing.syncer.Whisper(session.Whisper{
		Space: space, Record: id, Device: c.sharing.device.ID(), Number: c.number.Add(1), Says: uint64(word),
	})
}

// hear takes what another device whispers.
func (c *company) hear(w session.Whisper) {
	answer, changed := c.room.Hear(w.Record, w.Device, presence.Word(w.Says), c.sharing.wall())
	if answer != presence.Silence {
		go c.tell(w.Space, w.Record, answer) // the session that brought it must not wait
	}
	if changed {
		c.sharing.config.Changes.Send(api.ChangeEvent{IDs: []string{}, Kinds: []string{}, Present: []string{w.Record.String()}})
	}
}

// personAt gives who works on a device.
func (c *company) personAt(device record.DeviceID) record.ID {
	state, err := c.sharing.replica.Store.View(record.ID(device))
	if err != nil || state == nil {
		return record.ID{}
	}
	return state.Shown(identity.FieldPerson).AsRef()
}
