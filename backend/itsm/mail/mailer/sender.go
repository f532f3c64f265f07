package mailer

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/wakeup"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/connection/connector"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/mail/inbound"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/people/notification"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/remote"
)

const (
	batchDelay = mailservice.MailDelay
	// agentMailInterval is the minimum time between two mails to an agent about one record.
	agentMailInterval = 5 * time.Minute
	// digestRecordsMin is the number of records from which an agent gets one digest instead of separate mails.
	digestRecordsMin = 4
	// No address gets more than autoRepliesMax automatic replies within autoReplyWindow, which breaks mail loops.
	autoRepliesMax  = 10
	autoReplyWindow = 3 * time.Hour
)

// mailSender sends the waiting deliveries of one mailbox.
type mailSender struct {
	*job
	started     time.Time                  // no earlier than the beginning of the leader's term
	lastMail    map[[2]record.ID]time.Time // by person and record
	autoReplies map[record.ID][]time.Time  // the times of recent automatic replies, by person
}

func newMailSender(j *job) *mailSender {
	return &mailSender{
		job: j, started: j.Now(), lastMail: map[[2]record.ID]time.Time{}, autoReplies: map[record.ID][]time.Time{},
	}
}

// pendingNotice is a delivery together with the notice that it carries.
type pendingNotice struct {
	notification.Notice
	delivery, about, to *record.State
	files               []attachment.File
}

// envelope holds the notices that go into one mail.
type envelope []pendingNotice

// deliveries returns the delivery record of each notice in the envelope, which is the group of notices that go out as one mail.
func (e envelope) deliveries() (all []*record.State) {
	for _, notice := range e {
		all = append(all, notice.delivery)
	}
	return all
}

// run sends the mailbox's due deliveries every poll interval and drops obsolete ones, until an error occurs or ctx ends.
func (s *mailSender) run(ctx context.Context) error {
	account, err := s.sendingAccount(s.Connection)
	if err != nil {
		return err
	}
	for ctx.Err() == nil {
		records := s.Desk.CommittedRecords()
		deliveries, err := s.withoutRestricted(ctx, records, s.DueDeliveries(records))
		if err != nil {
			return err
		}
		pending, obsolete := s.resolveDeliveries(records, deliveries)
		if records.Err() != nil {
			return records.Err()
		}
		if err := s.dropDeliveries(ctx, records, obsolete); err != nil {
			return err
		}
		pending, sent := s.withoutFallbackMail(pending)
		if err := s.RecordAttempt(ctx, sent, connection.Sent, connection.SentByFallback.String(), time.Time{}); err != nil {
			return err
		}
		if pending, err = s.withFilesPresent(ctx, records, pending); err != nil {
			return err
		}
		addressed, err := s.addressedMails(ctx, records, deliveries)
		if err != nil {
			return err
		}
		addressed, leading, err := s.readyAddressedMails(ctx, records, addressed)
		if err != nil {
			return err
		}
		pending, addressed = inWrittenOrder(pending, addressed, leading)
		envelopes := s.dueEnvelopes(pending)
		if err := s.explainHeldBack(ctx, pending, envelopes); err != nil {
			return err
		}
		// the first round always connects, so that a wrong setting shows before any mail is waiting
		if len(envelopes)+len(addressed) > 0 || !s.Succeeded {
			if err := s.sendAll(ctx, account, records, envelopes, addressed); err != nil {
				return err
			}
		}
		wakeup.Sleep(ctx, s.PollInterval)
	}
	return ctx.Err()
}

// withoutRestricted returns the deliveries that the mailbox may send. The others keep waiting, with the reason.
func (s *mailSender) withoutRestricted(ctx context.Context, records *desk.RecordCache, due []*record.State) ([]*record.State, error) {
	if len(due) == 0 {
		return nil, nil
	}
	authority := accessservice.AuthorityOf(records, s.Connection)
	reason := map[string]record.Value{connection.FieldLastResponse: record.Text(connection.RestrictedMailHeld.String())}
	var allowed []*record.State
	var held []desk.Creation
	for _, delivery := range due {
		if authority.MayCarry(cmp.Or(records.Get(delivery.Ref(connection.FieldAbout)), delivery)) {
			allowed = append(allowed, delivery)
		} else {
			held = append(held, desk.Creation{ID: delivery.ID, Fields: reason})
		}
	}
	return allowed, s.Upsert(ctx, held...)
}

// dropDeliveries marks deliveries as dropped. A reply that was waiting for a ticket's former requester is queued for the current one.
func (s *mailSender) dropDeliveries(ctx context.Context, records *desk.RecordCache, dropped []*record.State) error {
	batch := connector.NewBatch(records, s.Site)
	for _, delivery := range dropped {
		about, topic := records.Get(delivery.Ref(connection.FieldAbout)), delivery.Text(connection.FieldTopic)
		if notification.OccasionOfKey(topic) != notification.Answer {
			continue
		}
		for _, notice := range peopleservice.CurrentNotices(records, about, s.Now()) {
			if notice.Occasion == notification.Answer && strings.HasSuffix(topic, notice.Item.String()) &&
				mailservice.ShouldMail(records, &notice, about) {
				batch.Add(s.Connection, about, connectionservice.MailDeliveryID(&notice), notice.Person, notice.Key())
			}
		}
	}
	if err := batch.Err(); err != nil {
		return err
	}
	if err := s.Commit(ctx, batch.Drafts()...); err != nil {
		return err
	}
	return s.RecordAttempt(ctx, dropped, connection.Dropped, nil, time.Time{})
}

// inWrittenOrder returns what may be sent in this round, so that a ticket's people get its messages in the order in which they were
// written. A round sends notices first. It therefore postpones those that follow a leading reply, and the replies that follow these.
func inWrittenOrder(pending []pendingNotice, addressed []addressedMail, leading []pendingNotice) ([]pendingNotice, []addressedMail) {
	var postponed []pendingNotice
	pending = slices.DeleteFunc(pending, func(n pendingNotice) bool {
		follows := notification.IsForRequester(n.Occasion) && n.Occasion != notification.Receipt &&
			slices.ContainsFunc(leading, func(reply pendingNotice) bool { return reply.about == n.about && reply.At <= n.At })
		if follows {
			postponed = append(postponed, n)
		}
		return follows
	})
	return pending, slices.DeleteFunc(addressed, func(a addressedMail) bool {
		return slices.ContainsFunc(postponed, func(n pendingNotice) bool { return n.about == a.notice.about && n.At < a.At })
	})
}

// resolveDeliveries returns the notice for each due delivery, except those that the recipient's preferences hold back, and the deliveries
// that are obsolete. Notices are computed at sending time, so that nothing goes out that has been undone.
func (s *mailSender) resolveDeliveries(records *desk.RecordCache, due []*record.State) (pending []pendingNotice, obsolete []*record.State) {
	own, notices := ownAddresses(records), map[*record.State][]notification.Notice{}
	for _, delivery := range due {
		about, to := records.Get(delivery.Ref(connection.FieldAbout)), records.Get(delivery.Ref(connection.FieldRecipient))
		if about == nil || to == nil {
			continue // not committed yet, or sent by sendAddressed
		}
		if about.Kind == outage.Kind {
			notices[about] = s.statusNotices(records, about, to)
		} else if notices[about] == nil {
			notices[about] = append(peopleservice.CurrentNotices(records, about, s.Now()), policyNotices(records, about)...)
		}
		at := slices.IndexFunc(notices[about], func(n notification.Notice) bool {
			return n.Person == to.ID && n.Key() == delivery.Text(connection.FieldTopic)
		})
		if address := strings.ToLower(identity.Address(to)); at < 0 || address == "" || slices.Contains(own, address) {
			obsolete = append(obsolete, delivery)
		} else if !notification.PreferencesOf(to).IsHeldBack(notices[about][at].Occasion, s.Now()) {
			pending = append(pending, pendingNotice{notices[about][at], delivery, about, to, s.filesFor(records, &notices[about][at], to)})
		}
	}
	return pending, obsolete
}

// dueEnvelopes groups notices into the mails that are due, oldest first, one for each person and record. A mail that pages someone is due
// at once, and the others after batchDelay. An agent gets routine mail about a record at most once per agentMailInterval, and as one digest
// if at least digestRecordsMin unrestricted records are due. It also drops the expired entries of s.lastMail.
func (s *mailSender) dueEnvelopes(pending []pendingNotice) (due []envelope) {
	now := s.Now()
	maps.DeleteFunc(s.lastMail, func(_ [2]record.ID, at time.Time) bool { return now.Sub(at) >= agentMailInterval })
	envelopes, routine := map[[2]record.ID]envelope{}, map[record.ID][]envelope{}
	for _, notice := range pending {
		if notice.Occasion == notification.Policy { // never combined with other notices
			due = append(due, envelope{notice})
			continue
		}
		key := [2]record.ID{notice.to.ID, notice.about.ID}
		envelopes[key] = append(envelopes[key], notice)
	}
	for key, e := range envelopes {
		slices.SortStableFunc(e, compareByTime)
		switch {
		case slices.ContainsFunc(e, func(notice pendingNotice) bool { return notice.Occasion == notification.Page }):
			due = append(due, e)
		case now.Sub(e[0].At.Time()).Abs() < batchDelay:
		case slices.ContainsFunc(e, func(notice pendingNotice) bool { return notification.IsForRequester(notice.Occasion) }),
			!s.Desk.IsAgent(key[0]), e[0].about.Kind == reporting.KindReport, e[0].Occasion == notification.Status:
			due = append(due, e)
		case !s.lastMail[key].IsZero():
		case e[0].about.RestrictedTo() != record.ID{}: // a reply to a digest, or its bounce, would quote it in an unrestricted record
			due = append(due, e)
		default:
			routine[key[0]] = append(routine[key[0]], e)
		}
	}
	for _, several := range routine {
		if len(several) >= digestRecordsMin {
			several = []envelope{slices.SortedFunc(slices.Values(slices.Concat(several...)), compareByTime)}
		}
		due = append(due, several...)
	}
	slices.SortFunc(due, func(a, b envelope) int { return compareByTime(a[0], b[0]) })
	return limitStatusMails(due)
}

// explainHeldBack records the reason on the deliveries that wait only because of agentMailInterval.
func (s *mailSender) explainHeldBack(ctx context.Context, pending []pendingNotice, due []envelope) error {
	isDue := map[*record.State]bool{}
	for _, delivery := range slices.Concat(due...).deliveries() {
		isDue[delivery] = true
	}
	var updates []desk.Creation
	for _, notice := range pending {
		waits := !isDue[notice.delivery] && s.Now().Sub(notice.At.Time()) >= batchDelay && notice.Occasion != notification.Status
		if waits && !s.lastMail[[2]record.ID{notice.to.ID, notice.about.ID}].IsZero() &&
			notice.delivery.Text(connection.FieldLastResponse) == "" {
			reason := map[string]record.Value{connection.FieldLastResponse: record.Text(connection.HeldBack.String())}
			updates = append(updates, desk.Creation{ID: notice.delivery.ID, Fields: reason})
		}
	}
	return s.Upsert(ctx, updates...)
}

// compareByTime orders notices oldest first, and then by delivery id.
func compareByTime(a, b pendingNotice) int {
	return cmp.Or(cmp.Compare(a.At, b.At), bytes.Compare(a.delivery.ID[:], b.delivery.ID[:]))
}

// sendAll opens one SMTP connection, sends the envelopes, splitting them where necessary, and reports the job's success. With no
// envelopes it only tests the connection.
func (s *mailSender) sendAll(
	ctx context.Context, account *remote.Account, records *desk.RecordCache, envelopes []envelope, addressed []addressedMail,
) error {
	graceCtx, cancel := remote.WithShutdownGrace(ctx)
	defer cancel()
	sender, err := account.OpenSender(graceCtx)
	if err != nil {
		return err
	}
	defer sender.Close()
	for _, e := range envelopes {
		for _, part := range e.split() {
			if err := s.sendEnvelope(ctx, sender, records, part); err != nil {
				return err
			}
		}
	}
	for i := range addressed {
		if err := s.sendAddressed(ctx, sender, records, &addressed[i]); err != nil {
			return err
		}
	}
	return s.ReportSuccess(ctx, nil)
}

// sendEnvelope sends a group of notices as one mail and records the result on their delivery records. An automatic reply is dropped if
// its recipient has already been sent autoRepliesMax of them within autoReplyWindow.
func (s *mailSender) sendEnvelope(ctx context.Context, sender remote.Sender, records *desk.RecordCache, e envelope) error {
	now, to := s.Now(), e[0].to.ID
	s.autoReplies[to] = slices.DeleteFunc(s.autoReplies[to], func(at time.Time) bool { return now.Sub(at) >= autoReplyWindow })
	message, err := s.compose(records, e)
	if message.Submitted == mail.AutoReplied && len(s.autoReplies[to]) >= autoRepliesMax {
		return s.RecordAttempt(ctx, e.deliveries(), connection.Dropped, nil, time.Time{})
	}
	if err == nil {
		sender.SetLocale(s.Desk.LocaleFor(s.Connection))
		err = sender.Send(message)
	}
	if rejection, is := errors.AsType[*remote.Rejection](err); is {
		return s.handleRejection(ctx, records, e, rejection)
	}
	if err != nil {
		return err
	}
	if message.Submitted == mail.AutoReplied {
		s.autoReplies[to] = append(s.autoReplies[to], now)
	}
	for _, notice := range e {
		s.lastMail[[2]record.ID{to, notice.about.ID}] = now
	}
	return s.RecordAttempt(ctx, e.deliveries(), connection.Sent, nil, time.Time{})
}

// handleRejection schedules a retry. If the mail has failed permanently, it marks a bad address as bounced and, for mail to a
// requester, adds a note for the assignee.
func (s *mailSender) handleRejection(ctx context.Context, records *desk.RecordCache, e envelope, rejection *remote.Rejection) error {
	if failed, err := s.ScheduleRetry(ctx, e.deliveries(), rejection); err != nil || !failed {
		return err
	}
	first := e[0]
	bounce := mail.Bounce{
		Email: strings.ToLower(identity.Address(first.to)), Status: rejection.Status, Diagnosis: s.SanitiseResponse(rejection).AsText(),
	}
	if bounce.IsBadAddress() {
		if err := s.Upsert(ctx, desk.Creation{
			ID: first.to.ID, Fields: map[string]record.Value{identity.FieldBounced: record.Text(bounce.Email)},
		}); err != nil {
			return err
		}
	}
	if !notification.IsForRequester(first.Occasion) { // a warning that cannot be mailed would cause another warning
		return nil
	}
	return s.Commit(
		ctx,
		inbound.AssigneeNote(
			records.Get(first.Source), first.delivery.ID, inbound.BounceNote(s.Desk.LocaleFor(s.Connection), bounce),
		),
	)
}
