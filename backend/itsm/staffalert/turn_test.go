package staffalert

import (
	"testing"
	"time"

	"holdfast/backend/core/clock"
)

func TestOneDeviceSendsAtATime(t *testing.T) {
	ordered := time.Date(2027, 1, 4, 9, 0, 0, 0, time.UTC)
	before, later := ordered.Add(-time.Hour), ordered.Add(10*time.Minute)
	outage := func(turn *Turn) { turn.NoLeaderSince = before }
	restarted := func(turn *Turn) {
		turn.NoLeaderSince, turn.AwakeSince, turn.SyncedAt, turn.Seen = later, later, time.Time{}, later
	}
	const never = -1
	for name, c := range map[string]struct {
		change func(*Turn)
		want   time.Duration // counted from Seen
	}{
		"the leader":             {func(turn *Turn) { turn.LeaderSince = before }, 0},
		"a returning leader":     {func(turn *Turn) { turn.LeaderSince, turn.Seen = later, later }, 30 * time.Second},
		"a sender with a leader": {func(*Turn) {}, 45 * time.Second},
		"the first sender":       {outage, 2 * time.Second},
		"the second sender":      {func(turn *Turn) { outage(turn); turn.Ahead = 1 }, 17 * time.Second},
		"another laptop":         {func(turn *Turn) { outage(turn); turn.IsSender = false }, never},
		"the first sender while the second is at work": {func(turn *Turn) { outage(turn); turn.OtherActivity = ordered }, 31 * time.Second},
		"the leader while a sender is at work": {
			func(turn *Turn) { turn.LeaderSince, turn.OtherActivity = before, ordered }, 31 * time.Second,
		},
		"a sender at work when the leader returns": {func(turn *Turn) { turn.OwnActivity, turn.Seen = later, later }, 0},
		"two senders that find each other at work": {
			func(turn *Turn) { outage(turn); turn.OwnActivity, turn.OtherActivity = ordered, ordered }, 31 * time.Second,
		},
		"a lone sender that was killed":         {func(turn *Turn) { restarted(turn); turn.IsOwn = true }, 10 * time.Second},
		"a lone sender that was away meanwhile": {restarted, never},
	} {
		turn := Turn{Seen: ordered, Interval: time.Second}
		turn.Round.At, turn.AwakeSince, turn.SyncedAt, turn.IsSender, turn.HasSenders = clock.At(ordered), before, before, true, true
		c.change(&turn)
		got := time.Duration(never)
		for wait := time.Minute; wait >= 0; wait -= time.Second {
			if turn.MaySend(turn.Seen.Add(wait)) {
				got = wait
			}
		}
		if got != c.want {
			t.Errorf("%s waits %v, want %v", name, got, c.want)
		}
	}
}
