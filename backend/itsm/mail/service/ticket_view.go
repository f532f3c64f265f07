package service

import (
	"context"
	"slices"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/ticket/correspondence"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

// addCorrespondence adds to view the recipients of each message, and of the next reply in each conversation.
func addCorrespondence(v *site.Services, state *record.State, view *ticketservice.TicketView) error {
	records := v.Desk.Records()
	tickets := ticketservice.WithMerged(records, state)
	view.Correspondence = &ticketservice.Correspondence{
		CanSend:  connectionservice.HasOutgoingMailbox(records),
		ReplyAll: ticketservice.RecipientsView(ReplyRecipients(records, state)),
	}
	for _, side := range correspondence.SideConversations(correspondence.Messages(tickets...)) {
		view.Correspondence.SideConversations = append(view.Correspondence.SideConversations, ticketservice.SideConversation{
			ID: side.ID.String(), Subject: side.Subject(),
			ReplyAll: ticketservice.RecipientsView(SideRecipients(records, state, &side)),
		})
	}
	mails, unsent := map[string]*site.EntryMail{}, map[string]bool{}
	for _, member := range tickets {
		for _, m := range correspondence.Messages(member) {
			mails[m.ID.String()], unsent[m.ID.String()] = entryMail(records, member, &m)
		}
		for _, note := range member.Fields[trait.FieldNotes].Items { // Messages leaves out those that were undone
			if side := note.Value.AsNamed()[trait.ItemSide].AsRef(); side != (record.ID{}) && mails[note.ID.String()] == nil {
				mails[note.ID.String()] = &site.EntryMail{SideConversation: side.String()}
			}
		}
	}
	if len(view.Conversation) > 0 {
		for _, id := range UnsentReplies(records, state, v.Now()) {
			unsent[id.String()] = true
		}
		for _, member := range tickets {
			addNotified(records, member, mails)
		}
	}
	for i := range view.Conversation {
		entry := &view.Conversation[i]
		entry.Mail, entry.Unsent = mails[entry.Item], unsent[entry.Item]
	}
	return records.Err()
}

// entryMail returns a message's recipients with the failed deliveries among them, and whether it has not been sent to anybody yet.
func entryMail(records *desk.RecordCache, state *record.State, m *correspondence.Message) (view *site.EntryMail, unsent bool) {
	view = &site.EntryMail{
		Recipients: ticketservice.RecipientsView(m.Header), SideConversation: site.IDOrEmpty(m.Side), Outgoing: m.Outgoing,
	}
	if !m.Outgoing {
		return view, false
	}
	position, waiting := 0, 0
	for _, list := range [][]site.Recipient{view.To, view.Cc, view.Bcc} {
		for i := range list {
			if delivery := records.Get(AddressedDeliveryID(state.ID, m.ID, position)); delivery != nil {
				if list[i].Delivery = delivery.Text(connection.FieldDeliveryStatus); list[i].Delivery == connection.Waiting {
					waiting++
				}
			}
			position++
		}
	}
	return view, position > 0 && waiting == position || records.Desk().IsTentative(state.ID, m.Edit)
}

// addNotified adds to mails the recipients of the replies that were mailed to each person separately: the requester and the watchers who
// are not agents. It finds them in the ticket's deliveries.
func addNotified(records *desk.RecordCache, state *record.State, mails map[string]*site.EntryMail) {
	for _, delivery := range records.Referring(connection.KindDelivery, connection.FieldAbout, state.ID) {
		topic, person := delivery.Text(connection.FieldTopic), records.Get(delivery.Ref(connection.FieldRecipient))
		occasion, status := notification.OccasionOfKey(topic), delivery.Text(connection.FieldDeliveryStatus)
		if person == nil || status == connection.Dropped ||
			occasion != notification.Answer && (occasion != notification.Reply || records.Desk().IsAgent(person.ID)) {
			continue
		}
		item := topic[strings.LastIndex(topic, " ")+1:]
		if mails[item] == nil {
			mails[item] = &site.EntryMail{Outgoing: true}
		}
		recipient := site.Recipient{
			Name: person.Text(trait.FieldTitle), Address: DeliveryAddress(records, delivery, person), Delivery: status,
		}
		if strings.EqualFold(recipient.Name, person.Text(identity.FieldEmail)) && recipient.Name != record.Removed {
			recipient.Name = recipient.Address // a person without a name is titled with their current address
		}
		isListed := func(one site.Recipient) bool {
			return one.Address != "" && strings.EqualFold(one.Address, recipient.Address)
		}
		if !slices.ContainsFunc(slices.Concat(mails[item].To, mails[item].Cc), isListed) {
			mails[item].To = append(mails[item].To, recipient)
		}
	}
}

// BuildTicketView returns everything that a ticket's page shows, with the recipients and the delivery status of its messages.
func BuildTicketView(ctx context.Context, v *site.Services, state *record.State) (ticketservice.TicketView, error) {
	view, err := ticketservice.ViewWithoutMail(ctx, v, state)
	if err != nil || view.Placeholder {
		return view, err
	}
	err = addCorrespondence(v, state, &view)
	return view, err
}
