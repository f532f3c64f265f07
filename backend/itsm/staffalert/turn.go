package staffalert

import (
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
)

// senderGap is how long an emergency sender waits for each connected sender ahead of it to begin.
const senderGap = 15 * time.Second

// Interval returns the time between two messages of staff alerts through a channel. They leave a fifth of its rate to pages.
func Interval(c channel.Config) time.Duration { return time.Minute * 5 / 4 / time.Duration(c.Rate()) }

// Turn is what a device knows when it decides whether to send a round through a channel. All times are on its own clock.
type Turn struct {
	outbound.Situation
	outbound.Duty
	Round Round
	// Seen is since when the device has known the round in its present role.
	Seen time.Time
	// OwnActivity and OtherActivity are when it last learnt that it, or another device, had sent a staff alert through the channel.
	OwnActivity, OtherActivity time.Time
	// IsOwn says that it has ordered the round or sent a part of it.
	IsOwn    bool
	Interval time.Duration
}

// MaySend reports whether it is the device's turn. A long list must not be sent by two devices side by side, so whoever is sending
// continues, even when a leader returns, and the others wait until it has been silent for a while. If two find each other sending, both
// pause, and their different delays decide who continues.
func (t *Turn) MaySend(now time.Time) bool {
	isLeader, ordered, silence := !t.LeaderSince.IsZero(), t.Round.At.Time(), outbound.SendTimeout+t.Interval
	if !t.IsSender && (!isLeader || t.IsModem) {
		return false
	}
	if !isLeader && ordered.Before(t.AwakeSince) { // meanwhile it may have been stopped, or finished by somebody else
		if t.SyncedAt.IsZero() && !t.IsOwn || now.Before(clock.Later(t.SyncedAt, t.AwakeSince.Add(outbound.SyncGrace))) {
			return false
		}
	}
	free := t.OtherActivity.Add(silence)
	if t.IsModem || now.Sub(t.OwnActivity) < silence && t.OwnActivity.After(free) && t.OwnActivity.After(t.AwakeSince) {
		return true
	}
	var wait time.Duration
	switch {
	case isLeader && t.HasSenders && outbound.MayBeSentAlready(ordered, t.Seen, t.LeaderSince):
		wait = outbound.ReturnHold
	case isLeader:
	case !t.NoLeaderSince.IsZero():
		wait = outbound.OutageGrace
	case t.Round.IsTentative:
		wait = outbound.CommitGrace
	default:
		wait = outbound.SendGrace
	}
	at := clock.Later(t.Seen.Add(wait), free)
	if !isLeader && t.NoLeaderSince.IsZero() {
		at = clock.Later(at, free.Add(senderGap)) // the leader is ahead of all senders
	}
	if !isLeader {
		at = at.Add(time.Duration(t.Ahead) * senderGap)
	}
	return !now.Before(at)
}
