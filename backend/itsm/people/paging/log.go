// Package paging computes the pages of an incident's escalation, and encodes the log of sent and acknowledged alerts. Every device
// computes the same pages with the same ids from the same records, so paging needs no leader.
package paging

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// FieldLog is the list on a ticket that holds its entries.
const FieldLog = trait.FieldAlertLog

// ActionLog is the action of an edit that only adds entries.
const ActionLog = "alert_log"

// Event is what happened to an alert.
type Event string

// The events of the log. Sent means that a provider has accepted a message. Delivered or Undelivered follows if the provider reports
// the outcome.
const (
	Sent         Event = "sent"
	Failed       Event = "failed"
	Delivered    Event = "delivered"
	Undelivered  Event = "undelivered"
	Acknowledged Event = "acknowledged"
)

// Keys of a stored entry.
const (
	itemEvent   = "event"
	itemAlert   = "alert"
	itemPerson  = "person"
	itemChannel = "channel"
	itemUpdate  = "update"
	itemRepeat  = "repeat"
	itemReason  = "reason"
	itemReceipt = "receipt"
	itemAddress = "address"
)

// Entry records that an alert was sent to a person, could not be sent, or was acknowledged by them.
type Entry struct {
	Event Event
	// Alert is the AlertID of the notice. Channel is zero for the app itself.
	Alert, Person, Channel record.ID
	// Repeat counts the person's earlier routes through the same channel.
	Repeat int
	// IsUpdate says that the alert is a major incident or status update, not a page.
	IsUpdate bool
	// Reason says why sending or delivery failed.
	Reason i18n.Text
	// Receipt is the provider's id of an accepted message, if the provider reports deliveries.
	Receipt string
	// AddressMark tells whether the message of a staff alert went to the person's present address; see staffalert.AddressMark.
	AddressMark string
	// At, Device and Author come from the edit that added the entry, and Mutation ignores them. Author is zero for the system.
	At     time.Time
	Device record.DeviceID
	Author record.ID
}

// Mutation returns the mutation that appends the entry to a ticket's log, as the list item with the given id.
func (e Entry) Mutation(ticket, item record.ID) record.Mutation {
	named := map[string]record.Value{itemEvent: record.Text(string(e.Event))}
	for key, id := range map[string]record.ID{itemAlert: e.Alert, itemPerson: e.Person, itemChannel: e.Channel} {
		if id != (record.ID{}) {
			named[key] = record.Ref(id)
		}
	}
	if e.IsUpdate {
		named[itemUpdate] = record.Flag(true)
	}
	if e.Repeat > 0 {
		named[itemRepeat] = record.Integer(int64(e.Repeat))
	}
	if e.Receipt != "" {
		named[itemReceipt] = record.Text(e.Receipt)
	}
	if e.AddressMark != "" {
		named[itemAddress] = record.Text(e.AddressMark)
	}
	if !e.Reason.IsZero() {
		named[itemReason] = record.Text(e.Reason.Encode())
	}
	return record.Mutation{Op: record.OpAppend, Record: ticket, Field: FieldLog, Item: item, Value: record.Named(named)}
}

// ParseEntry decodes the value of an item of an alert log, leaving At, Device and Author unset. ok is false for any other value, such as an
// erased one.
func ParseEntry(value record.Value) (e Entry, ok bool) {
	named := value.AsNamed()
	e = Entry{
		Event: Event(named[itemEvent].AsText()), Alert: named[itemAlert].AsRef(), Person: named[itemPerson].AsRef(),
		Channel: named[itemChannel].AsRef(), Repeat: int(max(named[itemRepeat].AsInteger(), 0)),
		IsUpdate: named[itemUpdate].AsFlag(), Receipt: named[itemReceipt].AsText(), AddressMark: named[itemAddress].AsText(),
	}
	if reason := named[itemReason].AsText(); reason != "" {
		e.Reason = i18n.Decode(reason, "")
	}
	return e, slices.Contains([]Event{Sent, Failed, Delivered, Undelivered, Acknowledged}, e.Event)
}

// Log returns a ticket's alert log, oldest first: the pages and updates that were sent, failed or were acknowledged. The ticket may be nil.
func Log(ticket *record.State) []Entry { return logSince(ticket, 0) }

// IsReport reports whether the entry holds a provider's final word on a message that it had accepted.
func (e Entry) IsReport() bool { return e.Event == Delivered || e.Event == Undelivered }

// ReportOn returns the first delivery report in a log about the message of a Sent entry, or the zero Entry.
func ReportOn(log []Entry, sent Entry) Entry {
	if sent.Receipt == "" {
		return Entry{}
	}
	for _, e := range log {
		if e.IsReport() && e.Receipt == sent.Receipt && e.Channel == sent.Channel {
			return e
		}
	}
	return Entry{}
}

// ByAlert groups alert log entries by the id of the page or update that they concern, keeping their order.
func ByAlert(entries []Entry) map[record.ID][]Entry {
	byAlert := map[record.ID][]Entry{}
	for _, entry := range entries {
		byAlert[entry.Alert] = append(byAlert[entry.Alert], entry)
	}
	return byAlert
}

// logSince returns the entries that were added to a ticket's alert log at or after a time, oldest first. The ticket may be nil.
func logSince(ticket *record.State, since clock.Stamp) (entries []Entry) {
	if ticket == nil {
		return nil
	}
	for _, item := range ticket.Fields[FieldLog].Items {
		if entry, ok := ParseEntry(item.Value); ok && item.At >= since {
			entry.At, entry.Device, entry.Author = item.At.Time(), item.Edit.Device, item.Author
			entries = append(entries, entry)
		}
	}
	return entries
}

// FirstAcknowledgement returns the first acknowledgement of a page that was added to a ticket's alert log at or after a time, and whether
// there is one.
func FirstAcknowledgement(ticket *record.State, since clock.Stamp) (Entry, bool) {
	for _, entry := range logSince(ticket, since) {
		if entry.Event == Acknowledged {
			return entry, true
		}
	}
	return Entry{}, false
}
