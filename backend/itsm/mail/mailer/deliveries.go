package mailer

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/connection/connector"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/mail/mailmodel"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/people/notification"
	peopleservice "holdfast/backend/itsm/people/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// deliveryBatch collects the emails that a run of commits triggers.
type deliveryBatch struct {
	*Mailer
	*connector.Batch
}

// Source returns the rules by which edits cause email.
func (c *Mailer) Source() connector.Source {
	return connector.Source{
		Connections: connectionservice.OutgoingMailboxes,
		Add: func(batch *connector.Batch, change *connector.Change, mailboxes []*record.State) {
			b := deliveryBatch{c, batch}
			b.addMailDeliveries(change.State, change.Edit.ID, mailboxes)
			b.addPolicyDeliveries(change.State, change.Edit.ID, mailboxes)
			b.addStatusDeliveries(change.State, change.Edit.ID, change.Committed, mailboxes)
		},
		AddOvertaken: func(batch *connector.Batch, id record.ID, transferred clock.Stamp) {
			deliveryBatch{c, batch}.addOvertakenMail(id, transferred)
		},
	}
}

// overtakenMax is how long before a record's transfer to another space its edits may still lack their mail.
const overtakenMax = 5 * time.Minute

// addOvertakenMail adds the missing mail for the last edits of a record that changed its space at a time. The transfer erases those edits
// from the log, possibly before they were read, as when a rule restricts a new ticket.
func (b deliveryBatch) addOvertakenMail(id record.ID, transferred clock.Stamp) {
	state, mailboxes := b.Records.Get(id), connectionservice.OutgoingMailboxes(b.Records)
	if state == nil || len(mailboxes) == 0 || b.Desk.Kinds().Has(state.Kind, trait.Internal) {
		return
	}
	since := clock.Later(transferred.Time().Add(-overtakenMax), mailboxes[0].Created.At.Time().Add(-time.Millisecond))
	for _, edit := range connectionservice.EditsSince(b.Desk, id, since) {
		b.addMailDeliveries(state, edit, mailboxes)
	}
}

// addMailDeliveries adds a mail for each notice that an edit of a record triggers and that ShouldMail accepts. People who follow the record
// through a merged ticket are mailed about that ticket, so that they see only their own number, title and thread.
func (b deliveryBatch) addMailDeliveries(state *record.State, edit record.EditID, mailboxes []*record.State) {
	b.addAddressedDeliveries(state, edit, mailboxes)
	notified := map[string]bool{}
	for _, about := range append([]*record.State{state}, ticketservice.MergedTickets(b.Records, state)...) {
		for _, notice := range peopleservice.CurrentNotices(b.Records, about, b.Now()) {
			if notice.Edit == edit && notice.Source == state.ID && !notified[notice.DedupKey()] &&
				mailservice.ShouldMail(b.Records, &notice, about) {
				notified[notice.DedupKey()] = true
				via := b.mailboxFor(about, mailboxes)
				if via != nil && (notice.Occasion != notification.Survey || !via.Shown(mailmodel.FieldNoSurveys).AsFlag()) {
					b.Add(via, about, connectionservice.MailDeliveryID(&notice), notice.Person, notice.Key())
				}
			}
		}
	}
}

// mailboxFor chooses the mailbox to send from: the one that received the record's first mail, else one that restricts to its
// team, its team's, its site's, or the oldest. Mailboxes that restrict to another team come last, because replies arrive there. It returns
// nil if there is none.
func (b deliveryBatch) mailboxFor(about *record.State, mailboxes []*record.State) *record.State {
	original := lineage.WithFormer(b.Records.Reader(), about)[0]
	first := cmp.Or(b.Records.Referring(mailmodel.KindMail, connection.FieldAbout, original.ID)...)
	isGeneral := func(one *record.State) bool { return one.Ref(mailmodel.FieldRestrictTo) == record.ID{} }
	for _, fits := range []func(*record.State) bool{
		func(one *record.State) bool { return first != nil && first.Ref(connection.FieldConnection) == one.ID },
		func(one *record.State) bool {
			return !isGeneral(one) && one.Ref(mailmodel.FieldRestrictTo) == about.RestrictedTo()
		},
		func(one *record.State) bool {
			return one.Ref(trait.FieldTeam) != (record.ID{}) && one.Ref(trait.FieldTeam) == about.Ref(trait.FieldTeam)
		},
		func(one *record.State) bool { return isGeneral(one) && b.SiteFor(b.Records, one) == about.Space.Site() },
		isGeneral,
		func(*record.State) bool { return true },
	} {
		if at := slices.IndexFunc(mailboxes, fits); at >= 0 {
			return mailboxes[at]
		}
	}
	return nil
}
