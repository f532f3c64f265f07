package mailer

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/inbound"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/correspondence"
	"holdfast/backend/remote"
)

// addAddressedDeliveries adds a delivery for each recipient of the messages that an edit sends to recipients of their own.
func (b deliveryBatch) addAddressedDeliveries(state *record.State, edit record.EditID, mailboxes []*record.State) {
	if !ticket.IsTicket(state.Kind) {
		return
	}
	for _, m := range correspondence.Messages(state) {
		if !m.Outgoing || m.Edit != edit {
			continue
		}
		for position, recipient := range m.Recipients() {
			if about := b.Records.Get(m.PartyOf(recipient.Email)); about != nil {
				b.Add(
					b.mailboxFor(about, mailboxes), about, mailservice.AddressedDeliveryID(state.ID, m.ID, position), record.ID{},
					mailservice.AddressedTopic(&m, position),
				)
			}
		}
	}
}

// addressedMail is the email of a message with recipients of its own to one party, and those of its deliveries that are due.
type addressedMail struct {
	*correspondence.Message
	notice    pendingNotice         // about the party's ticket, with the first recipient's delivery, and no person
	current   correspondence.Header // the party's recipients who may still receive it; set once it is ready
	due       []*record.State       // in the order of addresses
	addresses []string
}

// addressedMails returns the emails with recipients of their own that have due deliveries, oldest first. It drops the deliveries of
// messages that were retracted or erased, and those to the service desk's own mailboxes.
func (s *mailSender) addressedMails(ctx context.Context, records *desk.RecordCache, deliveries []*record.State) ([]addressedMail, error) {
	var all []addressedMail
	var obsolete []*record.State
	own := ownAddresses(records)
	for _, delivery := range deliveries {
		about := records.Get(delivery.Ref(connection.FieldAbout))
		if _, _, is := mailservice.AddressedBy(delivery); !is || about == nil {
			continue
		}
		m, position := mailservice.AddressedMessage(records, delivery)
		if m == nil || about.Archived || records.Get(m.Ticket).Archived || slices.Contains(own, m.Recipients()[position].Email) ||
			m.PartyOf(m.Recipients()[position].Email) != about.ID {
			obsolete = append(obsolete, delivery)
			continue
		}
		at := slices.IndexFunc(all, func(other addressedMail) bool { return other.ID == m.ID && other.notice.about == about })
		if at < 0 {
			at, all = len(all), append(all, addressedMail{Message: m, notice: addressedNotice(records, about, m)})
		}
		all[at].due, all[at].addresses = append(all[at].due, delivery), append(all[at].addresses, m.Recipients()[position].Email)
	}
	slices.SortStableFunc(all, func(a, b addressedMail) int { return cmp.Compare(a.At, b.At) })
	return all, cmp.Or(records.Err(), s.RecordAttempt(ctx, obsolete, connection.Dropped, nil, time.Time{}))
}

// readyAddressedMails returns those of the emails that can be sent now, and the replies among them that later mail must wait for. A reply
// that lacks a file or has been refused holds up nothing.
func (s *mailSender) readyAddressedMails(
	ctx context.Context, records *desk.RecordCache, all []addressedMail,
) (ready []addressedMail, leading []pendingNotice, err error) {
	for _, one := range all {
		if s.Now().Sub(one.At.Time()).Abs() >= batchDelay && one.isComplete(records) {
			if err := s.dropFormerRecipients(ctx, records, &one); err != nil {
				return nil, nil, err
			}
			if len(one.due) == 0 {
				continue
			}
			present, err := s.withFilesPresent(ctx, records, []pendingNotice{one.notice})
			if err != nil {
				return nil, nil, err
			}
			if len(present) == 0 {
				continue
			}
			ready = append(ready, one)
		}
		if !one.IsNote && one.due[0].Integer(connection.FieldAttempts) == 0 {
			leading = append(leading, one.notice)
		}
	}
	return ready, leading, nil
}

// dropFormerRecipients sets an email's current recipients, and drops its deliveries to all others.
func (s *mailSender) dropFormerRecipients(ctx context.Context, records *desk.RecordCache, a *addressedMail) error {
	book, err := s.AddressBook()
	if err != nil {
		return err
	}
	a.current = mailservice.CurrentRecipients(records, book, a.Message, a.notice.about)
	if len(a.current.To) == 0 { // spam filters distrust an email without To
		a.current.To, a.current.Cc = a.current.Cc, nil
	}
	var former []*record.State
	for i, address := range slices.Backward(a.addresses) {
		if !correspondence.Includes(a.current.Recipients(), address) {
			former = append(former, a.due[i])
			a.due, a.addresses = slices.Delete(a.due, i, i+1), slices.Delete(a.addresses, i, i+1)
		}
	}
	return s.dropDeliveries(ctx, records, former)
}

// addressedNotice returns a message as a notice, in which form its text and files are put into a mail.
func addressedNotice(records *desk.RecordCache, about *record.State, m *correspondence.Message) pendingNotice {
	return pendingNotice{
		Notice: notification.Notice{Origin: m.Origin, Occasion: notification.Answer, Text: m.Text, Source: m.Ticket, Item: m.ID},
		about:  about, to: &record.State{}, files: entryfile.Of(records.Get(m.Ticket)).Files(m.ID),
		delivery: records.Get(mailservice.AddressedDeliveryID(m.Ticket, m.ID, m.PositionsOf(about.ID)[0])),
	}
}

// isComplete reports whether every recipient has a delivery, and all that have not been tried yet are due. Their first attempt is then
// one mail, although the deliveries are committed one by one.
func (a *addressedMail) isComplete(records *desk.RecordCache) bool {
	for _, position := range a.PositionsOf(a.notice.about.ID) {
		delivery := records.Get(mailservice.AddressedDeliveryID(a.Ticket, a.ID, position))
		if delivery == nil || delivery.Integer(connection.FieldAttempts) == 0 && !slices.Contains(a.due, delivery) {
			return false
		}
	}
	return true
}

// sendAddressed sends a message to those of its recipients who are due, and records the result for each.
func (s *mailSender) sendAddressed(ctx context.Context, sender remote.Sender, records *desk.RecordCache, a *addressedMail) error {
	message, err := s.composeAddressed(records, a)
	if err == nil {
		sender.SetLocale(s.Desk.LocaleFor(s.Connection))
		err = sender.Send(message)
	}
	refused, isPartial := errors.AsType[remote.RecipientRejections](err)
	rejection, isRejected := errors.AsType[*remote.Rejection](err)
	if err != nil && !isPartial && !isRejected {
		return err
	}
	var sent []*record.State
	for i, address := range a.addresses {
		if cmp.Or(rejection, refused[address]) == nil {
			sent = append(sent, a.due[i])
		}
	}
	if err := s.RecordAttempt(ctx, sent, connection.Sent, nil, time.Time{}); err != nil {
		return err
	}
	for i, address := range a.addresses {
		if own := cmp.Or(rejection, refused[address]); own != nil {
			// A refusal of the whole mail does not say which of several addresses is at fault.
			blamesAddress := rejection == nil || len(a.addresses) == 1
			if err := s.handleRefusal(ctx, records.Get(a.Ticket), a.due[i], address, own, blamesAddress); err != nil {
				return err
			}
		}
	}
	return nil
}

// handleRefusal schedules a retry for one recipient. After a permanent failure, it tells the assignee and marks a known person's bad
// address as bounced.
func (s *mailSender) handleRefusal(
	ctx context.Context, about, delivery *record.State, address string, rejection *remote.Rejection, blamesAddress bool,
) error {
	if failed, err := s.ScheduleRetry(ctx, []*record.State{delivery}, rejection); err != nil || !failed {
		return err
	}
	bounce := mail.Bounce{Email: address, Status: rejection.Status, Diagnosis: s.SanitiseResponse(rejection).AsText()}
	note := inbound.BounceNote(s.Desk.LocaleFor(s.Connection), bounce)
	if err := s.Commit(ctx, inbound.AssigneeNote(about, delivery.ID, note)); err != nil {
		return err
	}
	book, err := s.AddressBook()
	person := book.ByAddress(address)
	if person == nil || !blamesAddress || !bounce.IsBadAddress() {
		return err
	}
	return s.Upsert(ctx, desk.Creation{ID: person.ID, Fields: map[string]record.Value{identity.FieldBounced: record.Text(address)}})
}
