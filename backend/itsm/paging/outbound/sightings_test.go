package outbound

import (
	"testing"
	"time"

	"github.com/google/uuid"
)

func TestTheWaitForUpdatesRestartsWhileAnotherDeviceSendsThem(t *testing.T) {
	mail, chat := uuid.New(), uuid.New()
	attempt := func(channel uuid.UUID, isPage bool) Attempt {
		return Attempt{Key: Key{Alert: uuid.New(), Channel: channel}, Candidate: &Candidate{IsPage: isPage}}
	}
	due := []Attempt{attempt(mail, false), attempt(mail, false), attempt(mail, true), attempt(chat, false)}
	start := time.Date(2026, 10, 23, 12, 0, 0, 0, time.UTC)
	later := start.Add(4 * time.Second)
	for sentHere, want := range map[bool][]time.Time{true: {start, start, start}, false: {later, start, start}} {
		hasSent := func(Key) bool { return sentHere }
		seen := Sightings{}.Next(due, hasSent, start).Next(due[1:], hasSent, later)
		for i, remaining := range due[1:] {
			if got := seen[remaining.Key].At; !got.Equal(want[i]) {
				t.Errorf("first sent by this device: %v; attempt %d waits from %v, want %v", sentHere, i+1, got, want[i])
			}
		}
	}
}
