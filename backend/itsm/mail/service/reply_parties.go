package service

import (
	"cmp"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/correspondence"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// party holds the people of one ticket. A merge target has a party for itself and for each merged ticket, and each gets its own email.
type party struct {
	ticket      *record.State
	ids         []record.ID // of the ticket and of its records before conversions and moves
	restriction record.ID
	requester   *record.State   // nil if there is none who may receive replies
	watchers    []*record.State // those who may receive replies and are not agents
	proposed    correspondence.Header
}

// participantsOf returns the party of member, without its proposed recipients, for the replies that are written on holder.
func participantsOf(records *desk.RecordCache, holder, member *record.State) party {
	p := party{ticket: member, restriction: cmp.Or(holder.RestrictedTo(), member.RestrictedTo())}
	for _, one := range lineage.Family(records, member, lineage.Same) {
		p.ids = append(p.ids, one.ID)
	}
	mayRead := func(id record.ID) bool {
		return identity.MayRead(records.Reader(), id, holder) && identity.MayRead(records.Reader(), id, member)
	}
	if id := member.Ref(trait.FieldCaller); desk.KeepsRestriction(holder, member) || mayRead(id) {
		p.requester = records.Get(id)
	}
	for _, id := range member.Refs(trait.FieldWatchers) {
		if watcher := records.Get(id); watcher != nil && !records.Desk().IsAgent(id) && mayRead(id) {
			p.watchers = append(p.watchers, watcher)
		}
	}
	return p
}

func (p *party) isRequester(email string) bool {
	return correspondence.Includes(AddressesOf(p.requester), email)
}

func (p *party) isWatcher(email string) bool {
	return slices.ContainsFunc(p.watchers, func(one *record.State) bool { return correspondence.Includes(AddressesOf(one), email) })
}

// partiesOf returns a ticket's own party, followed by those of the tickets merged into it. A reply to all goes to each one's requester,
// its watchers, and those who were copied.
func partiesOf(records *desk.RecordCache, state *record.State) (all []party) {
	family := ticketservice.WithMerged(records, state)
	replies := slices.DeleteFunc(correspondence.Messages(family...), func(m correspondence.Message) bool { return m.IsNote })
	for _, member := range family {
		if member != state && conversion.IsFormer(member) {
			continue
		}
		p := participantsOf(records, state, member)
		proposed, settled := correspondence.Header{To: RecipientOf(p.requester)}, AddressesOf(p.requester)
		for _, watcher := range p.watchers {
			if notification.PreferencesOf(watcher).IsEnabled(notification.ByMail, notification.Reply) {
				proposed.Cc = append(proposed.Cc, correspondence.Without(RecipientOf(watcher), settled)...)
			}
			settled = append(settled, AddressesOf(watcher)...)
		}
		copied := p.copiedOn(records, replies)
		proposed.To = append(proposed.To, correspondence.Without(copied.To, settled)...)
		proposed.Cc = append(proposed.Cc, correspondence.Without(copied.Cc, settled)...)
		p.proposed = withoutMailboxes(records, proposed)
		all = append(all, p)
	}
	return all
}

// copiedOn returns those whom some replies have added to the party and nobody has removed since, except addresses that do not exist.
func (p *party) copiedOn(records *desk.RecordCache, replies []correspondence.Message) correspondence.Header {
	replies, addsAnybody := slices.Clone(replies), false
	for i := range replies {
		m := &replies[i]
		mayAdd, participants := p.acceptsAdditions(m), m.Participants()
		m.Removed = slices.Concat(m.Removed, unknownAddresses(records, m, p.ticket.ID))
		m.KeepRecipients(func(email string) bool {
			return mayAdd && (!m.Outgoing || slices.Contains(p.ids, m.PartyOf(email))) && !correspondence.Includes(participants, email)
		})
		addsAnybody = addsAnybody || len(m.To)+len(m.Cc) > 0
	}
	if !addsAnybody {
		return correspondence.Header{}
	}
	replies = append(departures(records, p.ticket), replies...)
	correspondence.SortByTime(replies)
	return correspondence.ReplyAll(replies)
}

// unknownAddresses returns the recipients of a party's email that a server has reported as nonexistent. It returns none if several
// recipients all failed, because a refusal of the whole email does not say which address is at fault.
func unknownAddresses(records *desk.RecordCache, m *correspondence.Message, party record.ID) (unknown []mail.Address) {
	if !m.Outgoing {
		return nil
	}
	recipients, positions := m.Recipients(), m.PositionsOf(party)
	for _, position := range positions {
		delivery := records.Get(AddressedDeliveryID(m.Ticket, m.ID, position))
		if delivery != nil && delivery.Text(connection.FieldDeliveryStatus) == connection.Failed &&
			(mail.Bounce{Diagnosis: delivery.Text(connection.FieldLastResponse)}).IsBadAddress() {
			unknown = append(unknown, recipients[position])
		}
	}
	if len(unknown) > 1 && len(unknown) == len(positions) {
		return nil
	}
	return unknown
}

// acceptsAdditions reports whether a reply can add people to the party. On a restricted ticket, an agent must have written it in Holdfast
// and known of the restriction. Otherwise it may also be an email from an agent or the requester in the party's conversation.
func (p *party) acceptsAdditions(m *correspondence.Message) bool {
	if p.restriction != (record.ID{}) {
		return m.Outgoing && m.Restriction == p.restriction
	}
	isTrusted := !m.Value.AsNamed()[trait.ItemExternal].AsFlag() || m.Author == p.ticket.Ref(trait.FieldCaller)
	return m.Outgoing || isTrusted && slices.Contains(p.ids, cmp.Or(append(ticket.AudienceOf(m.Ticket, m.Item), m.Ticket)...))
}

// departures returns, for each former watcher and requester of a ticket, a message that removes them at the time when they left. It keeps
// an answer to an older email from bringing them back.
func departures(records *desk.RecordCache, state *record.State) (all []correspondence.Message) {
	for _, row := range historyAcrossMoves(records, state) {
		if (row.Field == trait.FieldWatchers || row.Field == trait.FieldCaller) && len(row.From) > 0 {
			var departure correspondence.Message
			departure.At, departure.Removed = row.At, AddressesOf(records.Get(row.From.AsRef()))
			all = append(all, departure)
		}
	}
	return all
}

// WithParticipants returns the header of an incoming reply, with the requesters and watchers among its recipients marked as such.
func WithParticipants(records *desk.RecordCache, state *record.State, header correspondence.Header) correspondence.Header {
	var requesters, watchers []mail.Address
	for _, member := range ticketservice.WithMerged(records, state) {
		p := participantsOf(records, state, member)
		requesters = append(requesters, AddressesOf(p.requester)...)
		for _, watcher := range p.watchers {
			watchers = append(watchers, AddressesOf(watcher)...)
		}
	}
	for _, one := range header.Recipients() {
		if address := (mail.Address{Email: one.Email}); correspondence.Includes(requesters, one.Email) {
			header.Requesters = append(header.Requesters, address)
		} else if correspondence.Includes(watchers, one.Email) {
			header.Watchers = append(header.Watchers, address)
		}
	}
	return header
}
