package correspondence

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// ItemRestriction is the key under which an outgoing message names the team to which its author knew the ticket to be restricted.
const ItemRestriction = "restriction"

// Message is a reply or note that has a header or belongs to a side conversation.
type Message struct {
	record.Item
	Header
	Text, Quoted string
	IsNote       bool
	Outgoing     bool      // it goes out as one email to the recipients in its header
	Side         record.ID // its side conversation, or zero
	Restriction  record.ID // see ItemRestriction
	Ticket       record.ID // the ticket that holds it; set by Messages
}

// PartyOf returns the ticket under whose number an outgoing message is mailed to an address.
func (m *Message) PartyOf(email string) record.ID {
	if merged, has := m.Parties[email]; has {
		return merged
	}
	return m.Ticket
}

// PositionsOf returns the positions in Recipients of those who are mailed under a ticket's number. They share one email.
func (m *Message) PositionsOf(party record.ID) (positions []int) {
	for position, one := range m.Recipients() {
		if m.PartyOf(one.Email) == party {
			positions = append(positions, position)
		}
	}
	return positions
}

// MessageOf reads a reply or note. An erased one has an empty header.
func MessageOf(item record.Item, isNote bool) Message {
	named := item.Value.AsNamed()
	m := Message{
		Item: item, Header: decodeHeader(trait.CommentHeader(item.Value)), IsNote: isNote, Outgoing: named[trait.ItemOutgoing].AsFlag(),
		Restriction: named[ItemRestriction].AsRef(),
	}
	if m.Text, m.Quoted = trait.SplitComment(item.Value); isNote {
		m.Side = named[trait.ItemSide].AsRef()
	}
	return m
}

// Messages returns the messages of some tickets that were not retracted, oldest first.
func Messages(tickets ...*record.State) (all []Message) {
	for _, state := range tickets {
		for _, field := range []string{trait.FieldReplies, trait.FieldNotes} {
			items, first := state.Fields[field].Items, len(all)
			for _, item := range items {
				if named := item.Value.AsNamed(); len(named[trait.ItemHeader])+len(named[trait.ItemSide]) > 0 {
					m := MessageOf(item, field == trait.FieldNotes)
					m.Ticket = state.ID
					all = append(all, m)
				}
			}
			if len(all) > first {
				retracted := trait.Retracted(items)
				all = slices.DeleteFunc(all, func(m Message) bool { return retracted[m.ID] })
			}
		}
	}
	SortByTime(all)
	return all
}

// SortByTime orders messages oldest first.
func SortByTime(messages []Message) {
	slices.SortStableFunc(messages, func(a, b Message) int { return cmp.Compare(a.When(), b.When()) })
}

// Find returns the message with an id, or nil.
func Find(messages []Message, id record.ID) *Message {
	if at := slices.IndexFunc(messages, func(m Message) bool { return m.ID == id }); at >= 0 {
		return &messages[at]
	}
	return nil
}

// ReplyAll returns the To and Cc of a reply to all of some messages, which are given oldest first. Everybody who was addressed stays,
// except in Bcc. Somebody who was removed returns only if an agent addresses them again in Holdfast, not if an incoming email names them.
// Requesters and watchers count as removed, because the caller takes them from the ticket as it is now. An unverified email
// adds nobody.
func ReplyAll(messages []Message) (all Header) {
	for i := range messages {
		m := &messages[i]
		if m.Outgoing {
			named := slices.Concat(m.To, m.Cc)
			all.To, all.Cc = append(Without(all.To, named), m.To...), append(Without(all.Cc, named), m.Cc...)
			all.Removed = Without(all.Removed, named)
		} else if !m.Value.AsNamed()[trait.ItemUnverified].AsFlag() {
			all.To = append(all.To, Without(m.From, slices.Concat(all.To, all.Removed))...)
			all.Cc = append(all.Cc, Without(slices.Concat(m.To, m.Cc), slices.Concat(all.Cc, all.Removed))...)
		}
		all.Removed = slices.Concat(all.Removed, m.Removed, m.Participants())
		all.To, all.Cc = Without(all.To, all.Removed), Without(all.Cc, slices.Concat(all.To, all.Removed))
	}
	return Header{To: all.To, Cc: all.Cc}
}
