package mailer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/format/maillayout"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/continuity/outage"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/site"
)

// statusMailsPerRound keeps a long list of subscribers from delaying pages and replies.
const statusMailsPerRound = 200

// publishedOutage is what subscribers are told about an outage record.
type publishedOutage struct {
	context  *site.ReadContext
	updates  []outage.Update // only committed ones
	services []record.ID     // including dependants
}

type publishedOutageKey record.ID

// publishedOutage returns an outage record's committed status updates and its affected services, including dependent ones. The result is
// cached in records.
func (c *Mailer) publishedOutage(records *desk.RecordCache, state *record.State) publishedOutage {
	return desk.Memoise(records, publishedOutageKey(state.ID), func() publishedOutage {
		r := c.NewReadContext()
		r.Cache = records
		return publishedOutage{r, continuityservice.UpdatesToSend(records, state, true), continuityservice.AffectedServices(r, state)}
	})
}

// update returns the update that an edit made, and whether it made one.
func (p publishedOutage) update(edit record.EditID) (outage.Update, bool) {
	if at := slices.IndexFunc(p.updates, func(update outage.Update) bool { return update.Edit == edit }); at >= 0 {
		return p.updates[at], true
	}
	return outage.Update{}, false
}

// addStatusDeliveries queues an email to each status page subscriber who follows the affected services, if state is an outage and the edit
// is one of its updates. People who subscribed after the time of the commit get none, even when a new leader reads the log again.
func (b deliveryBatch) addStatusDeliveries(state *record.State, edit record.EditID, committed clock.Stamp, mailboxes []*record.State) {
	if state.Kind != outage.Kind {
		return
	}
	published := b.publishedOutage(b.Records, state)
	update, found := published.update(edit)
	if !found {
		return
	}
	mailbox := b.mailboxFor(state, mailboxes)
	for _, person := range continuityservice.Subscribers(b.Records, state, published.services) {
		// Within one millisecond, the counters of an edit's stamp and of a commit's say nothing about their order.
		if !b.Records.Get(person).Origin(identity.FieldStatusMail).At.Time().After(committed.Time()) {
			notice := continuityservice.StatusNotice(state.ID, update, person)
			b.Add(mailbox, state, connectionservice.MailDeliveryID(&notice), person, notice.Key())
		}
	}
}

// statusNotices returns a person's notice for each update of an outage record, or none if they no longer subscribe to its services.
func (s *mailSender) statusNotices(records *desk.RecordCache, state, person *record.State) (notices []notification.Notice) {
	published := s.publishedOutage(records, state)
	if !continuityservice.IsSubscriber(records, person, state, published.services) {
		return nil
	}
	for _, update := range published.updates {
		notices = append(notices, continuityservice.StatusNotice(state.ID, update, person.ID))
	}
	return notices
}

// limitStatusMails removes from due, in place, the emails to status page subscribers beyond the first statusMailsPerRound. Other emails
// stay, and the removed ones are due again in the next round of sending.
func limitStatusMails(due []envelope) []envelope {
	count := 0
	return slices.DeleteFunc(due, func(e envelope) bool {
		if e[0].Occasion != notification.Status {
			return false
		}
		count++
		return count > statusMailsPerRound
	})
}

// composeStatus builds one email to a subscriber from the status updates in e, which all concern one outage. The newest gives the subject.
// If there is a portal, the email links to the status page and to unsubscribing.
func (s *mailSender) composeStatus(records *desk.RecordCache, e envelope) *mail.Outgoing {
	first := &e[0]
	published, localizer := s.publishedOutage(records, first.about), s.localizerFor(records, first)
	var subject, text, unsubscribe string
	var parts []string
	for _, notice := range e {
		update, _ := published.update(notice.Edit)
		subject, text = continuityservice.DescribeUpdate(published.context, first.about, update, localizer)
		parts = append(parts, text)
	}
	footer := continuityservice.SubscriptionFooter
	if portal := accessservice.ActivePortal(records); portal != nil && access.PortalAddress(portal) != "" {
		page := access.PortalAddress(portal) + "status"
		unsubscribe = page + "/unsubscribe/" + first.delivery.ID.String()
		footer = i18n.T(
			"status.footer",
			"You are receiving this email because you subscribe to IT status updates.\nCurrent status: {{.page}}\nUnsubscribe: {{.unsubscribe}}",
			"page", "<"+page+">", "unsubscribe", "<"+unsubscribe+">",
		)
	}
	to := mail.Address{Name: first.to.Text(identity.FieldTitle), Email: identity.Address(first.to)}
	message := s.newMail(records, s.Connection, subject, &maillayout.Message{
		Locale: localizer.Locale, Heading: subject, Sections: []maillayout.Section{{Body: strings.Join(parts, "\n\n")}},
		Footer: []string{localizer.Text(footer)},
	})
	message.To = []mail.Address{to}
	// Neither id leads back to a record, because an outage takes no replies. A reply becomes a ticket instead.
	message.ID = mail.MessageID("", uuid.NewSHA1(first.delivery.ID, nil), message.From.Email)
	message.References = []string{mail.MessageID("", uuid.NewSHA1(first.about.ID, first.to.ID[:]), message.From.Email)}
	message.Unsubscribe = unsubscribe
	return message
}

// localizerFor returns the language of a notice's recipient, and the time zone of their site or else of the record's.
func (s *mailSender) localizerFor(records *desk.RecordCache, notice *pendingNotice) site.Localizer {
	code := records.SiteOf(notice.to, cmp.Or(notice.about.Space.Site(), s.SiteFor(records, s.Connection)))
	return site.Localizer{Locale: i18n.For(s.language(notice), "en"), Location: s.ZoneOfSite(code)}
}
