package presence_test

import (
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/site/presence"
)

// Follows the signals between two devices from opening a record to leaving it.
func TestSignalsAreOnlySentWhenOthersArePresent(t *testing.T) {
	tracker, id, other := presence.New(), record.ID{1}, record.DeviceID{2}
	now := time.Date(2026, 3, 10, 9, 0, 0, 0, time.UTC)
	say := func(after time.Duration, signal, want presence.Signal) {
		t.Helper()
		now = now.Add(after)
		if got := tracker.HandleLocal(id, signal, now); got != want {
			t.Errorf("at %s the page says %d, and others are told %d, want %d", now.Format(time.TimeOnly), signal, got, want)
		}
	}
	hear := func(signal, want presence.Signal, changes bool) {
		t.Helper()
		if answer, changed := tracker.HandleRemote(id, other, signal, now); answer != want || changed != changes {
			t.Errorf("at %s %d is answered with %d and changes: %v", now.Format(time.TimeOnly), signal, answer, changed)
		}
	}
	hear(presence.Typing, presence.NoSignal, false) // it is not open here
	say(0, presence.Opened, presence.Opened)
	say(20*time.Second, presence.Opened, presence.NoSignal)
	say(time.Second, presence.Typing, presence.NoSignal) // nobody is there to read it
	hear(presence.Opened, presence.Here, true)
	say(time.Second, presence.Typing, presence.Typing)
	say(time.Second, presence.Typing, presence.NoSignal) // already sent a second ago
	hear(presence.Typing, presence.NoSignal, true)
	hear(presence.Typing, presence.NoSignal, false)
	if others := tracker.Others(id, now); len(others) != 1 || others[0] != (presence.Viewer{Device: other, IsTyping: true}) {
		t.Errorf("there are %+v", others)
	}
	now = now.Add(8 * time.Second)
	if others := tracker.Others(id, now); len(others) != 1 || others[0].IsTyping {
		t.Errorf("eight seconds later there are %+v", others)
	}
	say(45*time.Second, presence.Opened, presence.Here)
	tracker.PeerConnected()
	say(time.Second, presence.Opened, presence.Opened)
	hear(presence.Left, presence.NoSignal, true)
	say(time.Second, presence.Left, presence.NoSignal)
}

func TestSilentViewersExpire(t *testing.T) {
	tracker, id := presence.New(), record.ID{1}
	now := time.Date(2026, 3, 10, 9, 0, 0, 0, time.UTC)
	tracker.HandleLocal(id, presence.Opened, now)
	tracker.HandleRemote(id, record.DeviceID{2}, presence.Here, now)
	for range 3 {
		now = now.Add(50 * time.Second)
		tracker.HandleLocal(id, presence.Opened, now)
	}
	if others := tracker.Others(id, now); len(others) != 0 {
		t.Errorf("after 150 seconds without a word there are %+v", others)
	}
	if tracker.HandleRemote(id, record.DeviceID{3}, presence.Here, now); len(tracker.Others(id, now.Add(90*time.Second))) != 0 {
		t.Error("a page that says nothing more is still open")
	}
}
