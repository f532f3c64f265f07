package outbound

import (
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/people/paging"
)

// Sightings holds the attempts that a device has found due. The delays of Situation.StartAt count from them.
type Sightings map[Key]Sighting

// Sighting is the time from which a device has been waiting for others to make an attempt.
type Sighting struct {
	At time.Time
	// NodeFailedAt is when the device learnt that a node could not make the attempt, or zero. It is on the device's own clock.
	NodeFailedAt time.Time
	isPage       bool
}

// Next returns a new map that says since when this device has seen each message in due as waiting to be sent: since the time in s, or else
// since now. hasSent reports whether this device has sent a message itself.
//
// An update that is no longer due, and that this device has not sent, shows that another device is working through the channel's
// updates. The wait for the remaining ones then starts again, so that two devices do not send a long mailing list side by side. Pages
// never wait longer.
func (s Sightings) Next(due []Attempt, hasSent func(Key) bool, now time.Time) Sightings {
	next := make(Sightings, len(due))
	for i := range due {
		next[due[i].Key] = Sighting{At: now, isPage: due[i].Candidate.IsPage}
	}
	isServedByOthers := map[record.ID]bool{}
	for key, earlier := range s {
		if _, isDue := next[key]; !isDue && !earlier.isPage && !hasSent(key) {
			isServedByOthers[key.Channel] = true
		}
	}
	for key, earlier := range s {
		if _, isDue := next[key]; isDue && earlier.At.Before(now) && (earlier.isPage || !isServedByOthers[key.Channel]) {
			next[key] = earlier
		}
	}
	for i := range due {
		if key := due[i].Key; due[i].hasFailedOnNode() {
			sighting := next[key]
			sighting.NodeFailedAt = paging.Earlier(s[key].NodeFailedAt, now)
			next[key] = sighting
		}
	}
	return next
}
