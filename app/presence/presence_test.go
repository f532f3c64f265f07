package presence_test

import (
	"testing"
	"time"

	"holdfast/app/presence"
	"holdfast/backend/engine/record"
)

// Follows the signals between two devices from opening a record to leaving it.
func TestOnlyWhoIsNotAloneSaysAnything(t *testing.T) {
	tracker, id, other := presence.New(), record.ID{1}, record.DeviceID{2}
	now := time.Date(2026, 3, 10, 9, 0, 0, 0, time.UTC)
	say := func(after time.Duration, signal, want presence.Word) {
		t.Helper()
		now = now.Add(after)
		if got := tracker.Say(id, signal, now); got != want {
			t.Errorf("at %s the page says %d, and others are told %d, want %d", now.Format(time.TimeOnly), signal, got, want)
		}
	}
	hear := func(signal, want presence.Word, changes bool) {
		t.Helper()
		if answer, changed := tracker.Hear(id, other, signal, now); answer != want || changed != changes {
			t.Errorf("at %s %d is answered with %d and changes: %v", now.Format(time.TimeOnly), signal, answer, changed)
		}
	}
	hear(presence.Writes, presence.Silence, false) // it is not open here
	say(0, presence.Opened, presence.Opened)
	say(20*time.Second, presence.Opened, presence.Silence)
	say(time.Second, presence.Writes, presence.Silence) // nobody is there to read it
	hear(presence.Opened, presence.Here, true)
	say(time.Second, presence.Writes, presence.Writes)
	say(time.Second, presence.Writes, presence.Silence) // already sent a second ago
	hear(presence.Writes, presence.Silence, true)
	hear(presence.Writes, presence.Silence, false)
	if others := tracker.Others(id, now); len(others) != 1 || others[0] != (presence.Viewer{Device: other, Writes: true}) {
		t.Errorf("there are %+v", others)
	}
	now = now.Add(8 * time.Second)
	if others := tracker.Others(id, now); len(others) != 1 || others[0].Writes {
		t.Errorf("eight seconds later there are %+v", others)
	}
	say(45*time.Second, presence.Opened, presence.Here)
	tracker.Met()
	say(time.Second, presence.Opened, presence.Opened)
	hear(presence.Left, presence.Silence, true)
	say(time.Second, presence.Left, presence.Silence)
}

func TestWhoIsSilentHasGone(t *testing.T) {
	tracker, id := presence.New(), record.ID{1}
	now := time.Date(2026, 3, 10, 9, 0, 0, 0, time.UTC)
	tracker.Say(id, presence.Opened, now)
	tracker.Hear(id, record.DeviceID{2}, presence.Here, now)
	for range 3 {
		now = now.Add(50 * time.Second)
		tracker.Say(id, presence.Opened, now)
	}
	if others := tracker.Others(id, now); len(others) != 0 {
		t.Errorf("after 150 seconds without a word there are %+v", others)
	}
	if tracker.Hear(id, record.DeviceID{3}, presence.Here, now); len(tracker.Others(id, now.Add(90*time.Second))) != 0 {
		t.Error("a page that says nothing more is still open")
	}
}
