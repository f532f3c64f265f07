package connector

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/people/peopleconfig"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

const referencesMax = 10

func (c *Connector) letterTo(mailbox *record.State, to mail.Address, subject, text string) *mail.Letter {
	return &mail.Letter{
		From: mail.Address{Name: mailbox.Text(trait.FieldTitle), Email: mailbox.Text(identity.FieldEmail)}, To: to, Subject: subject, Date: c.Services.Now(),
		Text: markdown.Unescape(text), HTML: c.Services.Markdown.HTML(text), Submitted: mail.Generated,
	}
}

// SendNow sends past the deliveries, from this node: for what is worthless later, and must not be kept. Without an address it only connects, and fails as it
// would with one.
func (c *Connector) SendNow(ctx context.Context, mailbox *record.State, to, subject, text string) error {
	account, err := c.account(mailbox)
	if err != nil {
		return err
	}
	sender, err := account.OpenSender(ctx)
	if err != nil {
		return err
	}
	defer sender.Close()
	if to == "" {
		return nil
	}
	letter := c.letterTo(mailbox, mail.Address{Email: to}, subject, text)
	letter.ID = mail.IDOf("", uuid.New(), letter.From.Email)
	return sender.Send(letter)
}

func (p *postman) heading(about *record.State) string {
	kind, _ := p.desk.Kinds().Kind(about.Kind)
	return strings.TrimPrefix("["+about.Text(trait.FieldNumber)+"] ", "[] ") + about.Text(cmp.Or(kind, &record.Kind{}).Title)
}

func (p *postman) say(one *telling, occasion, text string) string {
	return peopleconfig.Wording(p.Services.Config.Words().Configuration()).Say(cmp.Or(one.to.Text(identity.FieldLanguage), p.of.Text(identity.FieldLanguage)), occasion, notification.Facts{
		Name: one.to.Text(identity.FieldTitle), Number: cmp.Or(one.about.Text(trait.FieldNumber), p.heading(one.about)), Title: one.about.Text(trait.FieldTitle),
		By: cmp.Or(p.desk.NameOf(one.Author), p.of.Text(trait.FieldTitle)), Text: text,
	})
}

// letter is never nil. Its error is a *remote.Refusal: its files are too large, or cannot be read.
func (p *postman) letter(shelf *desk.Shelf, e envelope) (*mail.Letter, error) {
	first, abouts := &e[0], map[*record.State]bool{}
	to := mail.Address{Name: first.to.Text(identity.FieldTitle), Email: identity.Address(first.to)}
	var parts, headed []string
	for _, one := range e {
		abouts[one.about] = true
		parts = append(parts, p.say(&one, one.Template(), one.Text))
		headed = append(headed, "**"+p.heading(one.about)+"**", parts[len(parts)-1])
	}
	if len(abouts) > 1 {
		digest := p.letterTo(p.of, to, p.say(first, notification.Digest, strconv.Itoa(len(abouts))), strings.Join(headed, "\n\n"))
		digest.ID = mail.IDOf("", uuid.NewSHA1(first.delivery.ID, nil), digest.From.Email) // an answer to it belongs to none of them
		return digest, nil
	}
	letter := p.letterTo(p.of, to, p.heading(first.about), strings.Join(append(slices.Compact(parts), p.footer(shelf, e)), "\n\n"))
	letter.ID = mail.IDOf(first.about.Text(trait.FieldNumber), e.naming().delivery.ID, letter.From.Email)
	letter.References, letter.Submitted = threadOf(shelf, first.about, letter.From.Email), e.submitted()
	if len(letter.References) > 1 {
		letter.Subject = "Re: " + letter.Subject
	}
	return letter, p.enclose(letter, e)
}

// naming gives the telling whose delivery names the mail, and so says what an answer becomes: a note where any is internal, a mark after a survey.
func (e envelope) naming() *telling {
	decides := func(one telling) bool {
		return one.Occasion == notification.Survey || one.Occasion != notification.Reply && !notification.ForCaller(one.Occasion)
	}
	return &e[max(slices.IndexFunc(e, decides), 0)]
}

func (e envelope) submitted() string {
	submitted := mail.AutoReplied
	for _, one := range e {
		switch said := one.Occasion == notification.Answer || one.Occasion == notification.Reply; {
		case one.Occasion == notification.Answer && one.Author != (record.ID{}):
			return ""
		case one.Occasion != notification.Receipt && (!said || one.Author != (record.ID{}) || !ticket.Is(one.about.Kind)):
			submitted = mail.Generated
		}
	}
	return submitted
}

func (p *postman) footer(shelf *desk.Shelf, e envelope) string {
	first := e.naming()
	var lines []string
	unanswered := []string{notification.Approval, notification.Survey, notification.CallOut} // each says itself what to do
	if ticket.Is(first.about.Kind) && slices.Contains(connection.Jobs(p.of), connection.In) && !slices.Contains(unanswered, first.Occasion) {
		lines = append(lines, p.say(first, notification.Footer, ""))
	}
	shown := first.Occasion == notification.Approval || ticket.Is(first.about.Kind) && ticketservice.TakesPart(first.about, first.to.ID)
	if portal := Portal(shelf); shown && portal != nil && connection.PortalAddress(portal) != "" {
		lines = append(lines, p.say(first, notification.Link, "<"+connection.PortalAddress(portal)+"records/"+first.about.ID.String()+">"))
	}
	return strings.Join(lines, "\n")
}

// Portal gives the one that is served; nil: none is.
func Portal(shelf *desk.Shelf) *record.State {
	return cmp.Or(slices.DeleteFunc(shelf.All(connection.KindPortal, nil), func(one *record.State) bool { return !connection.Runs(one) })...)
}

// threadOf gives an id that all mails about a record share, and those of the last that came in. It leaves out the mails of people who
// joined through a merge, because a Message-ID often reveals its sender.
func threadOf(shelf *desk.Shelf, about *record.State, from string) (ids []string) {
	private := map[record.EditID]bool{}
	for _, reply := range about.Fields[trait.FieldReplies].Items {
		private[reply.Edit] = ticketservice.JoinedByMerge(shelf, about, reply.Author) || !ticket.Admits(ticket.AudienceOf(about.ID, reply), about.ID)
	}
	for _, one := range shelf.Naming(connection.KindMail, connection.FieldAbout, about.ID) {
		if one.Text(connection.FieldOutcome) != connection.Noted && !private[one.Created.Edit] && one.Text(connection.FieldMessageID) != "" {
			ids = append(ids, one.Text(connection.FieldMessageID))
		}
	}
	return append([]string{mail.IDOf(about.Text(trait.FieldNumber), uuid.NewSHA1(about.ID, nil), from)}, ids[max(len(ids)-referencesMax, 0):]...)
}
