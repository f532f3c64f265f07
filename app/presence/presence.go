// Package presence knows who has the records open that are open here, and who writes on them. It holds what was said lately and nothing else: who is silent
// for a while has gone. Time is handed in.
package presence

import (
	"sync"
	"time"

	"holdfast/backend/engine/record"
)

// Word is what devices tell each other of a record. Numbers are only ever appended.
type Word uint64

// The words.
const (
	Silence Word = 0
	Opened  Word = 1 // and who else has it open is asked to say so
	Here    Word = 2
	Writes  Word = 3
	Left    Word = 4
)

const (
	// staysFor is how long a record counts as open after its page last said so. Browsers let hidden pages speak once a minute.
	staysFor = 90 * time.Second
	// guestFor is how long somebody else is taken to be there after their last word, hereEvery how often this device says so.
	guestFor, hereEvery = 150 * time.Second, 50 * time.Second
	// writesFor is how long somebody writes after their last word about it, writesEvery how often it is said.
	writesFor, writesEvery = 8 * time.Second, 3 * time.Second
	// guestsMax bounds how many are remembered on one record.
	guestsMax = 32
)

// Guest is another device that has a record open.
type Guest struct {
	Device record.DeviceID
	Writes bool
}

type guest struct{ seen, wrote time.Time }

type stay struct {
	seen, said, wrote time.Time // said is zero until others were asked
	guests            map[record.DeviceID]*guest
}

// Room holds all records that are open here. Its methods are safe for concurrent use.
type Room struct {
	mu   sync.Mutex
	open map[record.ID]*stay
}

// New gives a room without anybody.
func New() *Room { return &Room{open: map[record.ID]*stay{}} }

// Say takes what the page of a record says, and gives what others have to be told: nothing but the question who is there, as long as nobody is.
func (r *Room) Say(id record.ID, word Word, now time.Time) Word {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.forget(now)
	own := r.open[id]
	if word == Left {
		delete(r.open, id)
		if own == nil || len(own.guests) == 0 {
			return Silence
		}
		return Left
	}
	if own == nil {
		own = &stay{guests: map[record.DeviceID]*guest{}}
		r.open[id] = own
	}
	own.seen = now
	switch {
	case own.said.IsZero():
		own.said = now
		return Opened
	case len(own.guests) == 0:
		return Silence
	case word == Writes && now.Sub(own.wrote) >= writesEvery:
		own.said, own.wrote = now, now
		return Writes
	case now.Sub(own.said) >= hereEvery:
		own.said = now
		return Here
	}
	return Silence
}

// Hear takes another device's word on a record. It gives what that device is to be told, and whether who is there has changed.
func (r *Room) Hear(id record.ID, device record.DeviceID, word Word, now time.Time) (answer Word, changed bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.forget(now)
	own := r.open[id]
	if own == nil {
		return Silence, false
	}
	before := own.guests[device]
	if word == Left {
		delete(own.guests, device)
		return Silence, before != nil
	}
	if before == nil && len(own.guests) >= guestsMax {
		return Silence, false
	}
	after := &guest{seen: now}
	if word == Writes {
		after.wrote = now
	}
	own.guests[device] = after
	if word == Opened {
		own.said = now
		answer = Here
	}
	return answer, before == nil || writing(before, now) != writing(after, now)
}

// Others gives who else has a record open.
func (r *Room) Others(id record.ID, now time.Time) []Guest {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.forget(now)
	var others []Guest
	if own := r.open[id]; own != nil {
		for device, guest := range own.guests {
			others = append(others, Guest{device, writing(guest, now)})
		}
	}
	return others
}

// Met asks anew who has a record open, the next time that its page speaks: somebody else is connected.
func (r *Room) Met() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, own := range r.open {
		own.said = time.Time{}
	}
}

func writing(g *guest, now time.Time) bool { return !g.wrote.IsZero() && now.Sub(g.wrote) < writesFor }

// forget drops whoever was not heard of for long.
func (r *Room) forget(now time.Time) {
	for id, own := range r.open {
		if now.Sub(own.seen) >= staysFor {
			delete(r.open, id)
			continue
		}
		for device, guest := range own.guests {
			if now.Sub(guest.seen) >= guestFor {
				delete(own.guests, device)
			}
		}
	}
}
