// Package presence tracks who else has the records open that are open on this device, and who is typing on them. It only holds recent
// signals: a device that is silent for a while counts as gone. Callers pass in the time.
package presence

import (
	"maps"
	"sync"
	"time"

	"holdfast/backend/engine/record"
)

// Signal is what devices tell each other about a record. The values are sent over the network, so new ones are only ever appended.
type Signal uint64

// The signals.
const (
	NoSignal Signal = 0
	Opened   Signal = 1 // also asks the others that have the record open to reply
	Here     Signal = 2
	Typing   Signal = 3
	Left     Signal = 4
)

const (
	// pageTimeout is how long a record counts as open after its page's last signal. Browsers run the timers of hidden pages only once a
	// minute.
	pageTimeout = 90 * time.Second
	// viewerTimeout is how long another device counts as present after its last signal. heartbeatInterval is how often this device
	// sends one.
	viewerTimeout, heartbeatInterval = 150 * time.Second, 50 * time.Second
	// typingTimeout is how long somebody counts as typing after their last signal. typingInterval is how often that signal is sent.
	typingTimeout, typingInterval = 8 * time.Second, 3 * time.Second
	// viewersMax limits how many devices are tracked per record.
	viewersMax = 32
)

// Viewer is another device that has a record open.
type Viewer struct {
	Device   record.DeviceID
	IsTyping bool
}

type viewerState struct{ seen, typed time.Time }

// openRecord is the presence state of a record that is open on this device.
type openRecord struct {
	seen, sent, typed time.Time // sent is zero until the others have been asked
	viewers           map[record.DeviceID]*viewerState
}

// Tracker holds the presence state of all records that are open on this device. It is safe for concurrent use.
type Tracker struct {
	mu   sync.Mutex
	open map[record.ID]*openRecord
}

// New returns an empty Tracker.
func New() *Tracker { return &Tracker{open: map[record.ID]*openRecord{}} }

// HandleLocal tracks a signal from a record's page and returns the signal to send to other devices, or NoSignal. While nobody else is
// present, only the initial Opened is sent. Otherwise Left is sent at once, Typing at most once per typingInterval, and Here after
// heartbeatInterval without another signal.
func (t *Tracker) HandleLocal(id record.ID, signal Signal, now time.Time) Signal {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.expire(now)
	state := t.open[id]
	if signal == Left {
		delete(t.open, id)
		if state == nil || len(state.viewers) == 0 {
			return NoSignal
		}
		return Left
	}
	if state == nil {
		state = &openRecord{viewers: map[record.DeviceID]*viewerState{}}
		t.open[id] = state
	}
	state.seen = now
	switch {
	case state.sent.IsZero():
		state.sent = now
		return Opened
	case len(state.viewers) == 0:
		return NoSignal
	case signal == Typing && now.Sub(state.typed) >= typingInterval:
		state.sent, state.typed = now, now
		return Typing
	case now.Sub(state.sent) >= heartbeatInterval:
		state.sent = now
		return Here
	}
	return NoSignal
}

// HandleRemote processes another device's signal about a record. It returns the reply for that device, and whether the viewers or their
// typing status changed.
func (t *Tracker) HandleRemote(id record.ID, device record.DeviceID, signal Signal, now time.Time) (reply Signal, changed bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.expire(now)
	state := t.open[id]
	if state == nil {
		return NoSignal, false
	}
	before := state.viewers[device]
	if signal == Left {
		delete(state.viewers, device)
		return NoSignal, before != nil
	}
	if before == nil && len(state.viewers) >= viewersMax {
		return NoSignal, false
	}
	after := &viewerState{seen: now}
	if signal == Typing {
		after.typed = now
	}
	state.viewers[device] = after
	if signal == Opened {
		state.sent = now
		reply = Here
	}
	return reply, before == nil || isTyping(before, now) != isTyping(after, now)
}

// Others returns the other devices that have a record open, and whether each is typing. It first drops the entries that have expired.
func (t *Tracker) Others(id record.ID, now time.Time) []Viewer {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.expire(now)
	var others []Viewer
	if state := t.open[id]; state != nil {
		for device, viewer := range state.viewers {
			others = append(others, Viewer{device, isTyping(viewer, now)})
		}
	}
	return others
}

// PeerConnected is called when another device connects. It makes each record page that is open here announce itself again with its
// next presence signal, so that the devices learn who else is viewing the record.
func (t *Tracker) PeerConnected() {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, state := range t.open {
		state.sent = time.Time{}
	}
}

// isTyping reports whether a viewer has typed within the last typingTimeout.
func isTyping(viewer *viewerState, now time.Time) bool {
	return !viewer.typed.IsZero() && now.Sub(viewer.typed) < typingTimeout
}

// expire forgets each open record whose browser page has sent no signal for pageTimeout, and each viewer on another device that has sent
// none for viewerTimeout.
func (t *Tracker) expire(now time.Time) {
	for id, state := range t.open {
		if now.Sub(state.seen) >= pageTimeout {
			delete(t.open, id)
			continue
		}
		maps.DeleteFunc(state.viewers, func(_ record.DeviceID, viewer *viewerState) bool { return now.Sub(viewer.seen) >= viewerTimeout })
	}
}

// Announcer tells other devices which records are open on this one. Nothing is stored.
type Announcer interface {
	// Announce publishes a person's activity on a record and returns the people who have it open elsewhere.
	Announce(state *record.State, person record.ID, signal Signal) []Person
}

// Person is a person who has a record open on another device.
type Person struct {
	ID     record.ID
	Writes bool
}
