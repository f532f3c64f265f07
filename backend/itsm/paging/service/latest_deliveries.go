package service

import (
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/itsm/ticket"
)

// HasFailedDelivery reports whether a failure is among the standingDeliveries.
func HasFailedDelivery(records *desk.RecordCache, now time.Time) bool {
	return len(standingFailures(records, now)) > 0
}

// standingFailures returns, by channel, the newest failure among the standingDeliveries.
func standingFailures(records *desk.RecordCache, now time.Time) map[record.ID]loggedDelivery {
	failures := map[record.ID]loggedDelivery{}
	for _, d := range slices.Backward(standingDeliveries(records, now)) {
		if d.isFailure() {
			failures[d.Channel] = d
		}
	}
	return failures
}

// standingDeliveries returns, newest first, the latest message of each active channel, and each failure that no later message replaces.
// Read errors are kept for records.Err.
func standingDeliveries(records *desk.RecordCache, now time.Time) (standing []loggedDelivery) {
	active := channel.Active(records.Find(channel.Kind, nil))
	if len(active) == 0 {
		return nil
	}
	for _, d := range recentDeliveries(records, active, now.Add(-outbound.AgeMax)) {
		if d.Channel == (record.ID{}) || slices.ContainsFunc(active, func(c channel.Config) bool { return c.ID == d.Channel }) {
			standing = append(slices.DeleteFunc(standing, d.replaces), d)
		}
	}
	slices.Reverse(standing)
	return standing
}

// replaces reports whether an earlier message no longer says anything once d has followed it. A failure takes a test of its channel, or
// another message to its person. Acceptance disproves a refusal, but only a delivery report disproves a delivery report. A failed test
// takes any message that arrives.
func (d loggedDelivery) replaces(earlier loggedDelivery) bool {
	switch {
	case earlier.Channel == record.ID{}: // the person had no address
		return !d.isTest && !d.IsUpdate && d.Person == earlier.Person
	case earlier.Channel != d.Channel:
		return false
	case !earlier.isFailure():
		return true
	case d.isFailedTest():
		return earlier.isTest
	case earlier.isTest:
		return d.hasArrived
	}
	return (d.isTest || d.Person == earlier.Person) && (d.IsReport() || !earlier.IsReport())
}

// loggedDelivery is an entry about a message in the alert log of an incident, or a test message in the same form.
type loggedDelivery struct {
	paging.Entry
	incident record.ID
	isTest   bool
	// hasArrived says that the provider has confirmed the delivery or, if it reports none, accepted the message.
	hasArrived bool
}

func (d loggedDelivery) isFailedTest() bool { return d.isTest && d.isFailure() }

// recentDeliveries returns the messages of the RecentlyEdited incidents and the channels' tests after a time, oldest first.
func recentDeliveries(records *desk.RecordCache, active []channel.Config, since time.Time) (all []loggedDelivery) {
	for _, incident := range RecentlyEdited(records, ticket.Incident, since) {
		for _, entry := range paging.Log(incident) {
			if entry.Event != paging.Acknowledged && entry.At.After(since) {
				all = append(all, loggedDelivery{Entry: entry, incident: incident.ID})
			}
		}
	}
	for _, c := range active {
		all = append(all, finishedTests(records, c.ID, since)...)
		for i := range all {
			if d := &all[i]; d.Channel == c.ID {
				d.hasArrived = d.Event == paging.Delivered || d.Event == paging.Sent && !c.Type.ReportsDelivery()
			}
		}
	}
	slices.SortStableFunc(all, func(a, b loggedDelivery) int { return a.At.Compare(b.At) })
	return all
}
