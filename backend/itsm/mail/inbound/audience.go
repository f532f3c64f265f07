package inbound

import (
	"slices"
	"strings"

	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// audience returns which of several merged tickets a mail's reply is for; only their requesters and watchers may read it. An agent's
// mail is for the requesters that it is addressed to. Any other mail stays with the conversation that it continues, or else with its
// author's tickets. It returns nil, meaning no restriction, for a ticket without merges.
func (r *mailRouter) audience(t thread, author record.ID) []record.ID {
	if !ticketservice.HasOtherParties(r.records, t.about) {
		return nil
	}
	t.audience = slices.Clone(t.audience)
	for i, id := range t.audience {
		if current := lineage.Current(r.records, r.records.Get(id), lineage.Same); current != nil {
			t.audience[i] = current.ID
		}
	}
	own := ticketservice.MergeAudience(r.records, t.about, func(member *record.State) bool {
		return ticketservice.IsParticipant(member, author)
	})
	continued := slices.DeleteFunc(slices.Clone(own), func(id record.ID) bool { return !slices.Contains(t.audience, id) })
	addressed := ticketservice.MergeAudience(r.records, t.about, func(member *record.State) bool {
		return slices.ContainsFunc(r.otherRecipients(), func(to mail.Address) bool {
			person := r.Book.Correspondent(to.Email)
			return person != nil && person.ID == member.Ref(trait.FieldCaller)
		})
	})
	byAgent := r.sentByAgent() && !ticketservice.IsRequester(r.records, t.about, author)
	switch {
	case byAgent && len(addressed) > 0:
		return addressed
	case byAgent || len(own) == 0:
		return t.audience
	case len(continued) > 0:
		return continued
	}
	return own
}

// audienceOfMailRecord returns the tickets whose conversation a received mail or a delivery belongs to: the audience of the reply that
// it became or announced, or else the record that it is about.
func (r *mailRouter) audienceOfMailRecord(mailRecord *record.State) []record.ID {
	about := r.afterMoves(r.records.Get(mailRecord.Ref(connection.FieldAbout)))
	if about == nil {
		return nil
	}
	if _, _, is := mailservice.AddressedBy(mailRecord); is { // such an email goes to a single party
		return []record.ID{about.ID}
	}
	entry, notice := entryID(mailRecord.ID), mailRecord.Text(connection.FieldTopic)
	for _, reply := range about.Fields[trait.FieldReplies].Items {
		if reply.ID == entry || strings.HasSuffix(notice, reply.ID.String()) {
			if audience := ticket.AudienceOf(about.ID, reply); len(audience) > 0 && !slices.Contains(audience, about.ID) {
				return audience
			}
		}
	}
	return []record.ID{about.ID}
}

// afterMoves returns the ticket at the site to which state was moved, or else state itself. It does not follow merges.
func (r *mailRouter) afterMoves(state *record.State) *record.State {
	return lineage.Current(r.records, state, lineage.Move)
}
