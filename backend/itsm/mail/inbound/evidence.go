package inbound

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/format/markdown"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/itsm/ticket/correspondence"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// Anybody can write any address into From. This file decides what a mail proves about its sender, and whose name needs such proof.

// evidence is what a mail shows beyond the addresses in its headers.
type evidence struct {
	verdict     mail.Verdict
	isVerified  bool // the person in From has written it
	knowsThread bool // its sender has seen an email of the ticket, and not only guessed the number
}

// isCredible reports whether the mail is more than what anybody could send who knows an address and a ticket's number.
func (r *mailRouter) isCredible() bool {
	return r.knowsThread || r.sender() == r.From && (r.isVerified || r.verdict == mail.Passed)
}

// weighEvidence sets r.evidence for the thread that the mail leads to.
func (r *mailRouter) weighEvidence(t thread) {
	r.evidence = evidence{verdict: r.Verdict(mailmodel.ReceiverOf(r.Mailbox))}
	person, named := r.Book.ByAddress(r.From.Email), cmp.Or(t.about, t.related) // a former address may have a new owner
	hasSecret := false
	for _, reference := range r.References {
		found := r.threadByMessageID(r.answeredID(reference))
		if named != nil && found.about != nil && found.about.ID == named.ID {
			r.knowsThread = r.knowsThread || found.answered != nil || found.earlier != nil && !r.isUnverifiedMail(found.earlier)
			hasSecret = hasSecret || person != nil && r.isSecretOf(person, found)
		}
	}
	if t.side != (record.ID{}) && r.threadByReference(r.Subject+" "+r.Text).side == t.side {
		r.knowsThread = true
	}
	switch {
	case r.isFromFile(): // whoever adds a file can have written all of it
		r.verdict, r.isVerified = mail.Unchecked, person != nil && person.ID == r.addedBy
	case r.verdict == mail.Failed:
		r.knowsThread = false
	case person != nil && (r.verdict == mail.Passed || hasSecret):
		r.isVerified = accessservice.MaySignIn(r.records, person, r.Mailbox) // whoever chose the server can make up both kinds of proof
	}
}

// isSecretOf reports whether the delivery that t answers went to a person alone, and nobody else is known to have seen its Message-ID.
func (r *mailRouter) isSecretOf(person *record.State, t thread) bool {
	if t.answered == nil || t.answered.Ref(connection.FieldRecipient) != person.ID || t.answered.Shown(connection.FieldDisclosed).AsFlag() {
		return false
	}
	// The mail that earlier releases stored has marked no delivery, so its recipients count as having seen every older one.
	sent := t.answered.Origin(connection.FieldDeliveryStatus).When()
	messages := correspondence.Messages(ticketservice.WithMerged(r.records, t.about)...)
	return !slices.ContainsFunc(messages, func(m correspondence.Message) bool {
		return m.Author == person.ID && !m.Outgoing && m.When() > sent
	})
}

// discloseSecrets queues the edits that mark the deliveries whose Message-IDs this mail shows to somebody besides their recipient.
func (r *mailRouter) discloseSecrets() {
	sender := cmp.Or(r.Book.ByAddress(r.From.Email), &record.State{})
	for _, reference := range slices.Compact(slices.Sorted(slices.Values(r.References))) {
		delivery := r.records.Get(mail.DeliveryIn(reference))
		if delivery == nil || delivery.Kind != connection.KindDelivery {
			continue
		}
		if to := delivery.Ref(connection.FieldRecipient); to != (record.ID{}) && (to != sender.ID || len(r.otherRecipients()) > 0) {
			r.addPersonEdits(r.desk.UpsertDrafts(desk.Creation{
				ID: delivery.ID, Action: desk.ActionMail, Fields: map[string]record.Value{connection.FieldDisclosed: record.Flag(true)},
			}))
		}
	}
}

// unverifiedSender returns the address of the agent, approver or member of a restricted team whom the mail names as its sender without
// proof, or "". about is the record on which it would be written, or nil for a new ticket. A requester needs no proof, unless they are an
// agent, whose name carries weight everywhere. Anybody else whom the mail names takes precedence over such a requester.
func (r *mailRouter) unverifiedSender(about *record.State) (requester string) {
	if r.isVerified && r.isAgent(r.From) {
		return ""
	}
	named := []mail.Address{r.From}
	if about == nil || r.Relayed || r.answersMailTo(r.findThread(), r.OnBehalfOf) {
		named = append(named, r.OnBehalfOf)
	}
	for _, address := range named {
		person := r.Book.Correspondent(address.Email)
		switch {
		case person == nil, r.isVerified && address == r.From:
		case about == nil, r.isRequester(about, address):
			if r.desk.IsAgent(person.ID) {
				requester = address.Email
			}
		case r.desk.IsAgent(person.ID), accessservice.HasAgentOrApproverRole(r.desk.Rulebook(), person),
			slices.Contains(about.Refs(trait.FieldDeciders), person.ID),
			about.RestrictedTo() != record.ID{} && identity.IsMember(r.records.Reader(), person.ID, about.RestrictedTo()):
			return address.Email
		}
	}
	return requester
}

// lacksAuthority reports whether the mail could write on a record only in a role that it does not prove.
func (r *mailRouter) lacksAuthority(about *record.State) bool {
	address := r.unverifiedSender(about)
	return address != "" && !r.isRequester(about, mail.Address{Email: address})
}

// withinEvidence returns the thread that the mail may continue. Without authority, it joins no side conversation, and opens a new ticket
// instead of entering a restricted one, unless a member adds it from a file.
func (r *mailRouter) withinEvidence(t thread) thread {
	if t.about == nil || !r.lacksAuthority(t.about) {
		return t
	}
	if t.about.RestrictedTo() != (record.ID{}) && !r.isFromFile() {
		return thread{related: t.about}
	}
	t.side = record.ID{}
	return t
}

// unverifiedNoteDrafts returns the edit that keeps a mail without authority as a note by nobody. It notifies the assignee, and the person
// whom the mail names, who either has been impersonated or believes that the requester was answered.
func (r *mailRouter) unverifiedNoteDrafts(t thread) []record.Draft {
	m := r.message(t)
	m.From, m.Note, m.Mailed, m.Unverified, m.Header = record.ID{}, true, true, true, r.header()
	drafts := ticketservice.MessageEdits(r.desk, t.about, m)[:1]
	named := r.Book.Correspondent(r.unverifiedSender(t.about))
	for _, person := range slices.Compact([]record.ID{t.about.Ref(trait.FieldAssignee), named.ID}) {
		if person != (record.ID{}) {
			mention := record.Mutation{Op: record.OpAdd, Record: t.about.ID, Field: trait.FieldMentioned, Value: record.Ref(person)}
			drafts[0].Mutations = append(drafts[0].Mutations, mention)
		}
	}
	return drafts
}

// markIfUnverified puts a warning above a message whose sender needs proof and has none. It is part of the text, so that every screen,
// email, export and copy shows it.
func (r *mailRouter) markIfUnverified(m *ticketservice.Message, about *record.State) {
	if address := r.unverifiedSender(about); address != "" {
		warning := r.desk.LocaleFor(r.Mailbox).Text(i18n.T(
			"integration.unverifiedMail", "Unverified email: nothing proves that it comes from {{.address}}.", "address", address,
		))
		m.Text, m.Unverified = "**"+markdown.Escape(warning)+"**\n\n"+m.Text, true
	}
}

// withoutWarning returns the text of a note without the warning that markIfUnverified has put above it.
func withoutWarning(note record.Item) string {
	text, _ := trait.SplitComment(note.Value)
	if isUnverifiedNote(note) {
		_, text, _ = strings.Cut(text, "\n\n")
	}
	return text
}

// isUnverifiedNote reports whether a note holds a mail that had no authority.
func isUnverifiedNote(note record.Item) bool {
	return note.Author == record.ID{} && note.Value.AsNamed()[trait.ItemUnverified].AsFlag()
}

// entryOf returns the reply or note that a received mail has become, or the zero item.
func (r *mailRouter) entryOf(received *record.State) record.Item {
	about := cmp.Or(r.records.Get(received.Ref(connection.FieldAbout)), &record.State{})
	for _, entry := range slices.Concat(about.Fields[trait.FieldReplies].Items, about.Fields[trait.FieldNotes].Items) {
		if entry.ID == entryID(received.ID) {
			return entry
		}
	}
	return record.Item{}
}

// isUnverifiedMail reports whether a received mail may be a forgery, whose sender knows its Message-ID too.
func (r *mailRouter) isUnverifiedMail(received *record.State) bool {
	return r.entryOf(received).Value.AsNamed()[trait.ItemUnverified].AsFlag()
}
