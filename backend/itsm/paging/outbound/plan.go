// Package outbound decides which pages and major incident updates are due on which notification channel, which device sends them and
// when, and what acknowledges a page. backend/itsm/paging/pager does the sending.
package outbound

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/people/paging"
)

// AgeMax is how long after it arose an alert is still sent, and how long its acknowledgement link works after sending.
const AgeMax = 24 * time.Hour

// Candidate is a page or an update for one recipient, with the routes by which it can reach them.
type Candidate struct {
	Alert  record.ID // the same on every device
	Ticket record.ID // the ticket or outage whose alert log records the sending
	Person record.ID // zero for a chat room or a channel's default recipient
	Due    time.Time
	Routes []Route
	IsPage bool
	// IsReplaced says that the person has since been paged again for the same incident.
	IsReplaced bool
	// IsTentative says that, as far as this device knows, no leader has recorded the page or committed the update.
	IsTentative bool
	// Changed is when the record behind the alert was last edited.
	Changed time.Time

	Title, Text, Language string // plain text, and its language tag
}

// Route is one way to reach a candidate's recipient.
type Route struct {
	channel.Route
	// IsBackup says that a working leader sends the same email through its own mailbox.
	IsBackup bool
	// IsSkipped says that nothing is sent by the route. It stays in the list so that later ones keep their Key.Repeat.
	IsSkipped bool
	// IsReserve says that the route is due only once a message by an earlier route has failed or was not delivered.
	IsReserve bool
}

// Key identifies the sending of one alert to one recipient by one route.
type Key struct {
	Alert, Person, Channel record.ID
	// Repeat counts the earlier routes through the same channel, such as an SMS to another phone.
	Repeat int
}

// KeyOf identifies the message that an alert log entry is about, by its page or update, recipient, channel and repeat.
func KeyOf(e paging.Entry) Key { return Key{e.Alert, e.Person, e.Channel, e.Repeat} }

// Attempt is a message that is due and has not been sent.
type Attempt struct {
	Key
	Candidate *Candidate
	Route     Route
	Due       time.Time
	Failures  []paging.Entry // oldest first
}

// HasFailedOn reports whether the alert log shows that the device with this record id has tried and failed to send the message.
func (a *Attempt) HasFailedOn(device record.ID) bool {
	return slices.ContainsFunc(a.Failures, func(e paging.Entry) bool { return identity.DeviceRecord(e.Device) == device })
}

// hasFailedOnNode reports whether the alert log shows that a node has tried and failed to send the message. Only nodes write entries
// without an author.
func (a *Attempt) hasFailedOnNode() bool {
	return slices.ContainsFunc(a.Failures, func(e paging.Entry) bool { return e.Author == record.ID{} })
}

// Plan returns the unsent attempts of a candidate that are due at now, in the order of its routes. log is the alert log of its ticket. It
// leaves out skipped routes, and returns nothing once the candidate has been due for more than AgeMax.
//
// A route is due after its delay, or as soon as the one before it has failed or is unavailable. isAvailable reports whether any device
// within reach can send through a channel. Failed and unavailable routes stay due, so that they are tried again. A message that
// was accepted but not delivered also makes the next route due, but is not repeated: a landline would be charged for all day.
func Plan(c *Candidate, log []paging.Entry, isAvailable func(channel record.ID) bool, now time.Time) (due []Attempt) {
	if now.Sub(c.Due) > AgeMax {
		return nil
	}
	repeats := map[record.ID]int{}
	var givenUpAt time.Time // when the previous route turned out not to work
	var failedAt time.Time  // when a message first failed or was not delivered, in the order of the routes
	for _, route := range c.Routes {
		key := Key{c.Alert, c.Person, route.Channel, repeats[route.Channel]}
		repeats[route.Channel]++
		if route.IsSkipped || route.IsReserve && failedAt.IsZero() {
			continue
		}
		at := c.Due.Add(route.After)
		isDue := route.After == 0 || !at.After(now) || !givenUpAt.IsZero() // the clocks of other devices may be ahead
		if !givenUpAt.IsZero() && givenUpAt.Before(at) {
			at = givenUpAt
		}
		if route.IsReserve {
			at = failedAt
		}
		isSent, failures := outcome(log, key)
		givenUpAt = undeliveredAt(log, key)
		if failedAt = cmp.Or(failedAt, givenUpAt); len(failures) > 0 {
			failedAt = cmp.Or(failedAt, failures[0].At)
		}
		if isSent || !isDue {
			continue
		}
		if !isAvailable(route.Channel) {
			givenUpAt = at
		} else if len(failures) > 0 {
			givenUpAt = failures[0].At
		}
		due = append(due, Attempt{Key: key, Candidate: c, Route: route, Due: at, Failures: failures})
	}
	return due
}

// outcome reports whether an alert log shows the message with the key as sent, and otherwise returns the entries of its failures.
func outcome(log []paging.Entry, key Key) (isSent bool, failures []paging.Entry) {
	for _, entry := range log {
		switch {
		case KeyOf(entry) != key:
		case entry.Event == paging.Sent:
			return true, nil
		case entry.Event == paging.Failed:
			failures = append(failures, entry)
		}
	}
	return false, failures
}

// Backoff returns how long to wait before sending a message again after a number of failures: 15 seconds after the first, doubling up to 8
// minutes.
func Backoff(failures int) time.Duration { return 15 * time.Second << min(max(failures, 1)-1, 5) }
