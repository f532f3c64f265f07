package service

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/people/paging"
)

// guardAlertLog refuses a person's entry in an alert log, unless it is their own acknowledgement or they use a device that sends through
// the entry's channel. A former sender counts too, because it may report late what it did before it was removed. Nodes write their entries
// as the system.
func guardAlertLog(c *desk.GuardContext) (*record.Reason, error) {
	if c.Mutation.Field != paging.FieldLog || c.Mutation.Op != record.OpAppend || c.Author == (record.ID{}) {
		return nil, nil
	}
	entry, _ := paging.ParseEntry(c.Mutation.Value) // an unknown event is checked like any other
	if entry.Event == paging.Acknowledged && entry.Person == c.Author {
		return nil, nil
	}
	if state := c.Records.Get(entry.Channel); state != nil && state.Kind == channel.Kind {
		for _, id := range append(namedSenders(state), state.Refs(channel.FieldFormerSenders)...) {
			if device := c.Records.Get(id); device != nil && device.Ref(identity.FieldPerson) == c.Author {
				return nil, nil
			}
		}
	}
	return desk.Forbidden(i18n.T(
		"pager.notASender", "Only a channel's emergency senders can record its messages, or acknowledge a page for somebody else.",
	)), c.Records.Err()
}

// namedSenders returns the ids of a channel record's emergency senders and of the device with its modem.
func namedSenders(state *record.State) []record.ID {
	c := channel.ConfigOf(state)
	if c.ModemDevice == (record.ID{}) {
		return c.Senders
	}
	return append(c.Senders, c.ModemDevice)
}

// recordFormerSenders returns the mutations that add to a channel's former senders the devices that an edit has removed as emergency sender
// or modem device, so that their late log entries are still accepted. It returns none for other kinds.
func recordFormerSenders(c *desk.EffectContext) (added []record.Mutation) {
	if c.State.Kind != channel.Kind {
		return nil
	}
	before, err := c.Reader.Committed(c.State.ID)
	if err != nil || before == nil {
		return nil
	}
	known := append(namedSenders(c.State), c.State.Refs(channel.FieldFormerSenders)...)
	for _, id := range namedSenders(before) {
		if !slices.Contains(known, id) {
			added = append(added, record.Mutation{
				Op: record.OpAdd, Record: c.State.ID, Field: channel.FieldFormerSenders, Value: record.Ref(id),
			})
		}
	}
	return added
}
