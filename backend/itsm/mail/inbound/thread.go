package inbound

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// thread is the conversation that a mail belongs to. Each record may be nil.
type thread struct {
	about    *record.State // the record that it continues
	answered *record.State // the delivery that it answers directly
	earlier  *record.State // the received mail that it answers directly
	related  *record.State // a ticket that it refers to without belonging to it
	audience []record.ID   // the tickets whose conversation it continues, before merges are followed
	side     record.ID     // the side conversation that it continues, or zero

	followsUnverified bool // it answers a mail that had no authority, and may have been internal
}

// occasion returns the type of the notification that the mail answers, or "".
func (t thread) occasion() string {
	if t.answered == nil {
		return ""
	}
	return notification.OccasionOfKey(t.answered.Text(connection.FieldTopic))
}

// findThread returns the conversation that the mail continues. It follows the mail's References header, nearest first, and then the
// ticket number in the subject. If the sender may not write on the ticket in the subject, or the referenced one is another mailbox's,
// the result only names that ticket as related.
func (r *mailRouter) findThread() thread {
	var nearest, unverified thread
	for _, reference := range r.References {
		found := r.threadByMessageID(r.answeredID(reference))
		if found.about == nil || found.about.Space.Site() == "" || !r.desk.Kinds().Has(found.about.Kind, trait.HasComments) {
			continue
		}
		// A forger knows the Message-ID of their own mail, so that is worth no more than the ticket's number.
		isRestricted := found.about.RestrictedTo() != record.ID{}
		if found.earlier != nil && (isUnverifiedNote(r.entryOf(found.earlier)) || isRestricted && r.isUnverifiedMail(found.earlier)) {
			unverified = thread{about: found.about, audience: found.audience, followsUnverified: true}
			continue
		}
		isGuessable := found.answered == nil && found.earlier == nil
		isHarmless := r.Automatic && !isRestricted // it becomes a note without an author
		if isGuessable && !isHarmless && !r.takesPart(found.about, r.sender()) {
			nearest.about = cmp.Or(nearest.about, found.about)
			continue
		}
		if found.followsUnverified = unverified.followsUnverified; nearest.about == nil {
			nearest = found
		}
		// An internal thread never opens a ticket for another mailbox, whose description would be public.
		if !r.handledByOtherMailbox(found) || r.inInternalThread(nearest) {
			return found
		}
	}
	if nearest.about != nil {
		return thread{related: nearest.about}
	}
	named := unverified
	if named.about == nil {
		named = r.threadByNumber(r.Subject)
	}
	if named.about == nil {
		return r.threadByLegacyNumber()
	}
	if r.takesPart(named.about, r.sender()) {
		return named
	}
	return thread{related: named.about}
}

// mayWriteOn reports whether a person is an agent, or the requester or a watcher of a ticket or of one that was merged into it. Outside a
// restricted ticket's team, only requesters may.
func (r *mailRouter) mayWriteOn(state *record.State, person record.ID) bool {
	if !identity.MayRead(r.records.Reader(), person, state) {
		return ticketservice.IsRequester(r.records, state, person)
	}
	return r.desk.IsAgent(person) || slices.ContainsFunc(ticketservice.WithMerged(r.records, state), func(one *record.State) bool {
		return ticketservice.IsParticipant(one, person)
	})
}

// threadByMessageID returns the thread of the delivery or received mail with a Message-ID. For an unknown id in a mailbox's own domain,
// it looks for a ticket number in the id.
func (r *mailRouter) threadByMessageID(messageID string) (found thread) {
	if found.answered = r.records.Get(mail.DeliveryIn(messageID)); found.answered == nil {
		copies := slices.DeleteFunc(r.copiesOf(messageID), func(one *record.State) bool {
			return one.Ref(connection.FieldAbout) == record.ID{}
		})
		if len(copies) > 0 {
			// The first copy is the fallback, because that of a mail file fits every queue.
			found.earlier = copies[1+slices.IndexFunc(copies[1:], r.cameByThisQueue)]
		}
	}
	if known := cmp.Or(found.answered, found.earlier); known != nil {
		// After a merge is undone, the conversation with its requester returns to their own ticket.
		found.audience = r.audienceOfMailRecord(known)
		found.about = ticketservice.CurrentTicket(r.records, r.records.Get(cmp.Or(found.audience...)))
	} else if slices.ContainsFunc(r.Own, func(own string) bool { return mail.Domain(own) == mail.Domain(messageID) }) {
		found = r.threadByNumber(messageID)
		if found.about != nil && r.Automatic && r.isClosed(found.about) { // the number may be that of another tool
			found.about = nil
		}
	}
	return found
}

// threadByNumber returns the thread of the ticket whose number occurs in a text, following merges and moves, or the zero thread.
func (r *mailRouter) threadByNumber(text string) thread {
	number := mail.NumberIn(text)
	if number == "" {
		return thread{}
	}
	for _, prefix := range []string{"", "INC-", "REQ-"} {
		if found := r.Numbered(prefix + number); found != nil && ticket.IsTicket(found.Kind) {
			return r.threadOfTicket(found)
		}
	}
	return thread{}
}

// inInternalThread reports whether the mail answers an internal notification, a person's mail that became a note (not an automatic one),
// or an agent's forward. The requester's own answer to a forward is not internal.
func (r *mailRouter) inInternalThread(t thread) bool {
	if t.answered != nil {
		return t.occasion() != notification.Reply && !notification.IsForRequester(t.occasion())
	}
	if t.earlier == nil {
		return false
	}
	return slices.ContainsFunc(
		r.records.Get(t.earlier.Ref(connection.FieldAbout)).Fields[trait.FieldNotes].Items,
		func(note record.Item) bool {
			byPerson := note.ID == entryID(t.earlier.ID) && note.Author != record.ID{} // an absence note has no author
			return byPerson || note.ID == forwardNoteID(t.earlier.ID) && !r.isRequester(t.about, r.sender())
		},
	)
}

// isInternal reports whether an incoming mail on an existing record becomes an internal note instead of a public reply. proven says that
// an agent is answering a mail that Holdfast sent to them; such an answer can be public even if it is not addressed to the requester.
func (r *mailRouter) isInternal(t thread, proven bool) bool {
	switch {
	case r.inInternalThread(t):
		return true
	case r.isRequester(t.about, r.sender()):
		return false
	case r.quotesNote(t.about), r.isFromBlindCopy(t), t.followsUnverified:
		return true
	case !r.sentByAgent():
		return false
	case r.Partial: // the original gets attached, with the internal history that it may quote
		return true
	}
	// An agent's mail is public only if it reaches the requester: directly, or because Holdfast passes a proven answer on.
	informed := slices.ContainsFunc(r.otherRecipients(), func(one mail.Address) bool { return r.isRequester(t.about, one) })
	return !informed && (r.Forwarded() != nil || !proven)
}

// quotesNote reports whether the mail contains the start of an internal note that appears in no public text of the ticket; very short
// notes are ignored. That catches answers to internal mail that lack its references, such as answers to a digest.
func (r *mailRouter) quotesNote(about *record.State) bool {
	const lettersMin, lettersCompared = 20, 80
	var public strings.Builder
	public.WriteString(letters(about.Text(trait.FieldTitle) + about.Text(trait.FieldDescription) + about.Text(trait.FieldResolutionText)))
	for _, reply := range about.Fields[trait.FieldReplies].Items {
		written, quoted := trait.SplitComment(reply.Value)
		public.WriteString(letters(written + quoted))
	}
	text := letters(r.Text)
	return slices.ContainsFunc(about.Fields[trait.FieldNotes].Items, func(note record.Item) bool {
		start := letters(withoutWarning(note))
		start = start[:min(len(start), lettersCompared)]
		return len(start) >= lettersMin && strings.Contains(text, start) && !strings.Contains(public.String(), start)
	})
}

// letters keeps the letters and digits of a text, which survive quoting, wrapping and escaping.
func letters(text string) string {
	return strings.Join(strings.FieldsFunc(text, func(char rune) bool { return !unicode.IsLetter(char) && !unicode.IsDigit(char) }), "")
}

// isRequester reports whether an address belongs to the requester of a ticket, or of one that was merged into it.
func (r *mailRouter) isRequester(state *record.State, address mail.Address) bool {
	person := r.Book.Correspondent(address.Email)
	return person != nil && ticketservice.IsRequester(r.records, state, person.ID)
}
