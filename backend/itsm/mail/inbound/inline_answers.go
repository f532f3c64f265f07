package inbound

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/mail/mailcontent"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/people/peopleconfig"
	"holdfast/backend/itsm/ticket/correspondence"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// splitReply returns the visible and the collapsed part of the mail. What a requester or watcher has written into the collapsed part is
// repeated in the visible one. That is not done for agents and third parties, whose quotations may be internal.
func (r *mailRouter) splitReply(t thread) (written, below string) {
	written, below = r.SplitReply(t.about != nil)
	author := r.Book.Correspondent(r.author(t).Email)
	if below == "" || author == nil || r.desk.IsAgent(author.ID) || !r.mayWriteOn(t.about, author.ID) {
		return written, below
	}
	if answers := mail.InlineAnswers(below, func() []string { return r.quotableTexts(t.about, author.ID) }); answers != "" {
		written += "\n\n" + answers
	}
	return written, below
}

// quotableTexts returns everything that earlier mails to a person about a ticket may have contained.
func (r *mailRouter) quotableTexts(about *record.State, recipient record.ID) []string {
	texts := []string{r.Mailbox.Text(trait.FieldTitle), mailservice.Branding(r.Configuration, r.records).Name}
	if sending := connectionservice.SendingMailbox(r.records); sending != nil {
		texts = append(texts, sending.Text(trait.FieldTitle))
	}
	for _, language := range i18n.Languages() {
		locale := i18n.For(language.Tag)
		texts = append(texts, mailcontent.Wording(locale, peopleconfig.Wording(r.Configuration)),
			r.desk.FormOf(about).Display(about.Text(trait.FieldDescription), locale))
	}
	people := map[record.ID]bool{recipient: true}
	for _, state := range r.quotableTickets(about) {
		rows, _ := r.desk.History(state.ID) // without it, more of the quotation is shown
		for _, row := range rows {
			switch people[row.Author] = true; row.Field {
			case trait.FieldTitle, trait.FieldDescription, trait.FieldResolutionText, trait.FieldRejectReason:
				texts = append(texts, row.To.AsText())
			}
		}
		texts = append(texts, state.Text(trait.FieldNumber), state.Text(trait.FieldTitle), state.Text(trait.FieldDescription))
		messages := correspondence.Messages(state) // These are only the ones with recipients of their own.
		for _, reply := range state.Fields[trait.FieldReplies].Items {
			messages = append(messages, correspondence.MessageOf(reply, false))
		}
		for _, m := range messages {
			texts, people[m.Author] = append(texts, m.Text, m.Quoted), true
		}
		for _, file := range attachment.Of(state) {
			texts = append(texts, file.Name)
		}
	}
	for id := range people {
		if person := r.records.Get(id); person != nil {
			texts = append(texts, person.Text(identity.FieldTitle), person.Text(identity.FieldSignature))
		}
	}
	return texts
}

// quotableTickets returns a ticket, those that were merged into it, and the closed one in whose thread its follow-up is answered.
func (r *mailRouter) quotableTickets(about *record.State) []*record.State {
	tickets := ticketservice.WithMerged(r.records, about)
	if answered := r.findThread().about; answered != nil && answered.ID != about.ID {
		tickets = append(tickets, answered)
	}
	return tickets
}
