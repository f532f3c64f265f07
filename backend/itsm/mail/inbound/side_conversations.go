package inbound

import (
	"cmp"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/ticket/correspondence"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// withSideConversation returns t with the side conversation that the mail continues, if any. That is the one of the message that it
// answers, or else the one whose reference is in its subject, or else the latest one with its sender, unless they also take part in the
// public conversation. The text is searched for a reference only if nothing else leads to a ticket.
func (r *mailRouter) withSideConversation(t thread) thread {
	if t.side = r.sideOfAnswered(t); t.side != (record.ID{}) {
		return t
	}
	if found := r.threadByReference(r.Subject); found.about != nil {
		found.answered, found.earlier = t.answered, t.earlier
		return found
	}
	if named := cmp.Or(t.about, t.related); named != nil {
		for _, side := range slices.Backward(r.sideConversations(named)) {
			if (side.Involves(r.From.Email) || side.Involves(r.requester().Email)) && !r.takesPart(named, r.sender()) {
				return thread{about: named, answered: t.answered, earlier: t.earlier, side: side.ID}
			}
		}
	}
	if t.about == nil {
		if found := r.threadByReference(r.Text); found.about != nil && !r.takesPart(found.about, r.sender()) {
			return found
		}
	}
	return t
}

// sideConversations returns those of a ticket and of the tickets that were merged into it.
func (r *mailRouter) sideConversations(state *record.State) []correspondence.SideConversation {
	return correspondence.SideConversations(correspondence.Messages(ticketservice.WithMerged(r.records, state)...))
}

// sideOfAnswered returns the side conversation of the message that the mail answers directly, or zero.
func (r *mailRouter) sideOfAnswered(t thread) record.ID {
	if t.about == nil {
		return record.ID{}
	}
	item, _, _ := mailservice.AddressedBy(t.answered)
	if t.earlier != nil {
		item = entryID(t.earlier.ID)
	}
	for _, side := range r.sideConversations(t.about) {
		if correspondence.Find(side.Messages, item) != nil {
			return side.ID
		}
	}
	return record.ID{}
}

// threadByReference returns the side conversation whose reference occurs in a text, or the zero thread.
func (r *mailRouter) threadByReference(text string) thread {
	for _, reference := range correspondence.ReferencesIn(text) {
		found := r.threadByNumber(reference.TicketNumber)
		if found.about == nil {
			continue
		}
		for _, side := range r.sideConversations(found.about) {
			if found.side = side.ID; correspondence.Code(side.ID) == reference.Code {
				return found
			}
		}
	}
	return thread{}
}

// takesPart reports whether an address may write in a ticket's public conversation: its person may, or it is copied on the replies.
func (r *mailRouter) takesPart(state *record.State, address mail.Address) bool {
	if person := r.Book.Correspondent(address.Email); person != nil && r.mayWriteOn(state, person.ID) {
		return true
	}
	all := mailservice.ReplyRecipients(r.records, state)
	return correspondence.Includes(all.Recipients(), address.Email)
}

// sideMessageDrafts returns the edits that add the mail to its side conversation. Mail from outside notifies the assignee or, without
// one, whoever wrote there last, unless it is only an automatic reaction such as an absence note.
func (r *mailRouter) sideMessageDrafts(t thread) []record.Draft {
	m := r.message(t)
	m.Note, m.Mailed, m.Side = true, true, t.side
	if m.Header = r.header(); !r.Reaction {
		m.Header.Subject = correspondence.WithoutReference(r.Subject, t.side)
		if answerTo := r.requester(); !mail.IsNoReply(answerTo.Email) && !r.desk.IsAgent(m.From) {
			m.Header.From = []mail.Address{answerTo}
		}
	}
	drafts := ticketservice.MessageEdits(r.desk, t.about, m)
	if r.Automatic {
		drafts = drafts[:1] // not even the requester's absence note resumes the ticket
	}
	notified := t.about.Ref(trait.FieldAssignee)
	for _, earlier := range slices.Backward(correspondence.Messages(ticketservice.WithMerged(r.records, t.about)...)) {
		if earlier.Outgoing && earlier.Side == t.side {
			notified = cmp.Or(notified, earlier.Author)
		}
	}
	if notified != (record.ID{}) && !r.Reaction && !r.desk.IsAgent(m.From) {
		mention := record.Mutation{Op: record.OpAdd, Record: t.about.ID, Field: trait.FieldMentioned, Value: record.Ref(notified)}
		drafts[0].Mutations = append(drafts[0].Mutations, mention)
	}
	return drafts
}

// header returns the mail's To and Cc, as far as a message can have recipients.
func (r *mailRouter) header() correspondence.Header {
	kept := r.Others[:min(len(r.Others), correspondence.RecipientsMax)]
	to := correspondence.Without(kept, r.Cc)
	return correspondence.Header{To: to, Cc: correspondence.Without(kept, to)}
}

// isFromBlindCopy reports whether the mail answers a reply that its sender received only as Bcc. A public answer would reveal them.
func (r *mailRouter) isFromBlindCopy(t thread) bool {
	m, _ := mailservice.AddressedMessage(r.records, t.answered)
	addresses := append(mailservice.AddressesOf(r.Book.Correspondent(r.From.Email)), r.From)
	return m != nil && slices.ContainsFunc(addresses, func(one mail.Address) bool {
		return correspondence.Includes(m.Bcc, one.Email)
	})
}

// markUndelivered queues the edit that marks as failed the delivery to a bounce's address, if the bounced mail had recipients of its own.
func (r *mailRouter) markUndelivered(t thread, bounce mail.Bounce) {
	m, _ := mailservice.AddressedMessage(r.records, t.answered)
	if m == nil {
		return
	}
	position := slices.IndexFunc(m.Recipients(), func(one mail.Address) bool { return one.Email == bounce.Email })
	if delivery := r.records.Get(mailservice.AddressedDeliveryID(m.Ticket, m.ID, position)); delivery != nil {
		r.addPersonEdits(r.desk.UpsertDrafts(desk.Creation{ID: delivery.ID, Fields: map[string]record.Value{
			connection.FieldDeliveryStatus: record.Text(connection.Failed), connection.FieldLastResponse: record.Text(bounce.Status),
		}}))
	}
}
