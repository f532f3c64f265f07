package mailer

import (
	"context"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/branding"
	"holdfast/backend/format/mail"
	"holdfast/backend/format/maillayout"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

const referencesMax = 10

// newMail returns an auto-generated mail from a mailbox, with the content in the organisation's layout. The caller sets its ID and its
// recipients.
func (c *Mailer) newMail(records *desk.RecordCache, mailbox *record.State, subject string, content *maillayout.Message) *mail.Outgoing {
	message := &mail.Outgoing{
		From: mailservice.SenderOf(mailbox), Subject: subject, Date: c.Now(), Submitted: mail.Generated,
	}
	content.Fill(message, desk.Memoise(records, brandingKey{}, func() branding.Branding {
		return mailservice.Branding(c.Config.Published().Configuration(), records)
	}))
	return message
}

type brandingKey struct{}

// SendNow sends a mail directly from this node, without a delivery record. It is for mail that expires quickly and must not be stored.
// With an empty address it only connects, and fails as a real attempt would.
func (c *Mailer) SendNow(ctx context.Context, mailbox *record.State, to, subject string, content *maillayout.Message) error {
	if to == "" {
		return c.sendDirectly(ctx, mailbox, nil)
	}
	message := c.newMail(c.Desk.CommittedRecords(), mailbox, subject, content)
	message.ID, message.To = mail.MessageID("", uuid.New(), message.From.Email), []mail.Address{{Email: to}}
	return c.sendDirectly(ctx, mailbox, message)
}

// sendDirectly connects to a mailbox's server, sends a mail unless it is nil, and disconnects.
func (c *Mailer) sendDirectly(ctx context.Context, mailbox *record.State, message *mail.Outgoing) error {
	account, err := c.sendingAccount(mailbox)
	if err != nil {
		return err
	}
	sender, err := account.OpenSender(ctx)
	if err != nil {
		return err
	}
	defer sender.Close()
	if message == nil {
		return nil
	}
	return sender.Send(message)
}

// compose builds the mail for an envelope, and never returns a nil mail. Notices about several records become a digest without attachments.
// The error is a *remote.Rejection if the mail's files are too large or cannot be read.
func (s *mailSender) compose(records *desk.RecordCache, e envelope) (*mail.Outgoing, error) {
	if e[0].Occasion == notification.Policy {
		return s.composePolicy(records, &e[0]), nil
	}
	if e[0].Occasion == notification.Status {
		return s.composeStatus(records, e), nil
	}
	first, content := &e[0], s.content(records, e)
	to := mail.Address{Name: first.to.Text(identity.FieldTitle), Email: identity.Address(first.to)}
	if content.IsDigest() {
		digest := s.newMail(records, s.Connection, content.Subject(), content.Message())
		digest.To = []mail.Address{to}
		// a reply to a digest belongs to none of its records
		digest.ID = mail.MessageID("", uuid.NewSHA1(first.delivery.ID, nil), digest.From.Email)
		return digest, nil
	}
	references := threadReferences(records, first.about, s.Connection.Text(identity.FieldEmail))
	content.Continues = len(references) > 1
	message := s.newMail(records, s.Connection, content.Subject(), content.Message())
	message.To = []mail.Address{to}
	message.ID = mail.MessageID(first.about.Text(trait.FieldNumber), e.primaryNotice().delivery.ID, message.From.Email)
	message.References, message.Submitted = references, e.autoSubmitted()
	return message, s.attachFiles(message, e)
}

// primaryNotice returns the notice whose delivery id goes into the Message-ID. That decides what a reply becomes: a work note if any
// notice is internal, a rating after a survey.
func (e envelope) primaryNotice() *pendingNotice {
	decides := func(notice pendingNotice) bool {
		return notice.Occasion == notification.Survey ||
			notice.Occasion != notification.Reply && !notification.IsForRequester(notice.Occasion)
	}
	return &e[max(slices.IndexFunc(e, decides), 0)]
}

// autoSubmitted returns the Auto-Submitted header for the mail. It is empty if the mail contains a person's answer.
func (e envelope) autoSubmitted() string {
	submitted := mail.AutoReplied
	for _, notice := range e {
		switch isMessage := notice.Occasion == notification.Answer || notice.Occasion == notification.Reply; {
		case notice.Occasion == notification.Answer && notice.Author != (record.ID{}):
			return ""
		case notice.Occasion != notification.Receipt &&
			(!isMessage || notice.Author != (record.ID{}) || !ticket.IsTicket(notice.about.Kind)):
			submitted = mail.Generated
		}
	}
	return submitted
}

// threadReferences returns a Message-ID that all mails about a record from the address from share, followed by those of the latest
// incoming mails. It leaves out mails that became work notes, and those of people who joined through a merge, because a Message-ID often
// reveals its sender.
func threadReferences(records *desk.RecordCache, about *record.State, from string) (ids []string) {
	for _, one := range lineage.WithFormer(records.Reader(), about) {
		ids = append(ids, ownReferences(records, one, from)...)
	}
	return ids
}

// ownReferences returns the part of threadReferences that one of a converted ticket's records contributes.
func ownReferences(records *desk.RecordCache, about *record.State, from string) (ids []string) {
	private := map[record.EditID]bool{}
	for _, reply := range about.Fields[trait.FieldReplies].Items {
		private[reply.Edit] = ticketservice.JoinedByMerge(records, about, reply.Author) ||
			!ticket.AudienceIncludes(ticket.AudienceOf(about.ID, reply), about.ID)
	}
	for _, received := range records.Referring(mailmodel.KindMail, connection.FieldAbout, about.ID) {
		if received.Text(mailmodel.FieldOutcome) != mailmodel.Noted && !private[received.Created.Edit] &&
			received.Text(mailmodel.FieldMessageID) != "" {
			ids = append(ids, received.Text(mailmodel.FieldMessageID))
		}
	}
	return append(
		[]string{mail.MessageID(about.Text(trait.FieldNumber), uuid.NewSHA1(about.ID, nil), from)}, ids[max(len(ids)-referencesMax, 0):]...,
	)
}
