package outbound

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/itsm/paging/channel"
)

// The delays that keep two devices from sending the same message.
const (
	// OutageGrace is how long a sender waits for a lost connection to come back.
	OutageGrace = 2 * time.Second
	// CommitGrace is how long a sender that is connected to a node waits for the leader to record a page or commit an update.
	CommitGrace = 10 * time.Second
	// SendGrace is how long it then waits for the leader to report on a message. It is longer than ReturnHold and than SendTimeout.
	SendGrace = 45 * time.Second
	// FailureGrace is how long a sender waits after it has learnt that the leader could not send a message.
	FailureGrace = 5 * time.Second
	// FailureHold is how long the leader leaves such a message to the senders. It is longer than FailureGrace and SendTimeout together.
	FailureHold = time.Minute
	// SyncGrace is how long a device that has started or woken up syncs before it acts on what it held before.
	SyncGrace = 10 * time.Second
	// SenderGap is how long a sender waits for each connected sender ahead of it.
	SenderGap = 5 * time.Second
	// ReturnHold is how long the leader waits for the senders' logs before it sends what they may have sent.
	ReturnHold = 30 * time.Second
	// BackupGrace is how long the leader's own mailbox has for a page before the fallback account sends it.
	BackupGrace = time.Minute
	// SendTimeout is how long a provider has to accept a message. It does not apply to a modem.
	SendTimeout = 30 * time.Second
)

// WithSendTimeout limits ctx to SendTimeout, except for a modem. A modem has a limit for each part of a message instead, because
// interrupting it would repeat the parts that it has sent.
func WithSendTimeout(ctx context.Context, kind channel.Type) (context.Context, context.CancelFunc) {
	if kind == channel.Modem {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, SendTimeout)
}

// Situation is what a device knows about the leader and about its own data.
type Situation struct {
	LeaderSince   time.Time // when this device became the leader; zero if it is not
	NoLeaderSince time.Time // zero while it reaches a leader, or a node that may have one
	// AwakeSince is when it started, woke up or paused its sync. What it held before may be outdated until SyncedAt.
	AwakeSince time.Time
	// SyncedAt is zero while it has been out of contact with all other devices for too long to trust what it held before.
	SyncedAt time.Time
}

// Duty is a device's part in one channel.
type Duty struct {
	IsModem    bool // the channel is a modem, which only the device that it is plugged into can use
	IsSender   bool // this device is an emergency sender of the channel, or has its modem
	HasSenders bool
	Ahead      int  // the number of connected senders that take precedence
	HasFailed  bool // this device has made the attempt without success
	// HasUntriedSender says that another device is a sender of the channel and has reported no failure of the attempt.
	HasUntriedSender bool
}

// StartAt returns from when this device may send a due message, or false if it must leave it to others. The delays keep devices from
// sending it twice: the leader normally sends at once, and emergency senders take over in turn if it is missing, silent or has failed.
// sighting says since when the device has seen the message as due in its present role: as the leader, with a leader, or without one.
func (s Situation) StartAt(a *Attempt, duty Duty, sighting Sighting) (at time.Time, ok bool) {
	isLeader, seen, hasNodeFailed := !s.LeaderSince.IsZero(), sighting.At, !sighting.NodeFailedAt.IsZero()
	switch {
	case isLeader && duty.IsModem:
		return seen, duty.IsSender
	case isLeader && hasNodeFailed && duty.HasUntriedSender:
		return latest(seen, sighting.NodeFailedAt).Add(FailureHold), true
	case isLeader && a.Route.IsBackup:
		return seen.Add(BackupGrace), true
	case isLeader && duty.HasSenders && MayBeSentAlready(a.Due, seen, s.LeaderSince):
		return seen.Add(ReturnHold), true
	case isLeader:
		return seen, true
	case !duty.IsSender:
		return time.Time{}, false
	case duty.IsModem:
		at = seen
	case !s.NoLeaderSince.IsZero():
		at = latest(seen, s.NoLeaderSince.Add(OutageGrace))
	case a.Candidate.IsTentative:
		at = seen.Add(CommitGrace)
	case duty.HasFailed: // the retries are the leader's, so that the two do not race
		return time.Time{}, false
	case hasNodeFailed:
		at = latest(seen, sighting.NodeFailedAt).Add(FailureGrace)
	case a.Route.IsBackup: // the leader has its own mailbox
		return time.Time{}, false
	default:
		at = seen.Add(SendGrace)
	}
	if a.Candidate.Changed.Before(s.AwakeSince) {
		if s.SyncedAt.IsZero() {
			return time.Time{}, false
		}
		at = latest(at, s.SyncedAt)
	}
	return at.Add(time.Duration(duty.Ahead) * SenderGap), true
}

// MayBeSentAlready reports whether an emergency sender may have sent a message before the leader learnt of it at seen. That is so if it
// was due before the leader's term began, or reached the leader late.
func MayBeSentAlready(due, seen, leaderSince time.Time) bool {
	return due.Before(leaderSince) || seen.Sub(due) >= CommitGrace
}

// latest returns the latest of the times.
func latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }
