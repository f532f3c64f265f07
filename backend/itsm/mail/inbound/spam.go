package inbound

import (
	"cmp"
	"context"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

// HeldMailID returns the id of the record in which a mailbox holds a raw mail. It does not follow from the Message-ID, so that spam can
// neither displace a genuine mail nor start a thread.
func HeldMailID(mailbox record.ID, raw []byte) record.ID { return uuid.NewSHA1(mailbox, raw) }

// HoldSpam returns the system edit that puts a mail into the spam list under id, or nothing if the mail is to be received. Only the
// original has to be stored beforehand.
func HoldSpam(d *desk.Desk, a *IncomingMail, id record.ID) ([]record.Draft, error) {
	r := &mailRouter{IncomingMail: a, desk: d, records: d.Records(), id: id}
	isBlocked := len(blocksOf(r.records, a.Mailbox.ID, a.From.Email, r.requester().Email)) > 0
	verdict := a.Verdict(mailmodel.ReceiverOf(a.Mailbox))
	if !a.Spam && !isBlocked && verdict != mail.Failed && verdict != mail.Doubted || a.Held != nil {
		return nil, r.records.Err()
	}
	t, outcome := r.withSideConversation(r.findThread()), mailmodel.HeldAsSpam
	r.weighEvidence(t)
	isSpam := a.Spam && !r.isGenuineAnswer(t)
	if isBlocked {
		outcome = mailmodel.HeldAsBlocked
	} else if !isSpam && !r.failsSenderCheck(t) {
		return nil, r.records.Err()
	}
	held := desk.Creation{Kind: mailmodel.KindMail, Site: a.Site, Fields: map[string]record.Value{
		trait.FieldTitle: record.Text(r.title()), connection.FieldConnection: record.Ref(a.Mailbox.ID),
		mailmodel.FieldSender: record.Text(r.requester().Email), mailmodel.FieldOutcome: record.Text(outcome),
		record.FieldRestrictedTo: record.Ref(r.restrictionFor(cmp.Or(t.about, t.related))),
	}}
	if !isBlocked && !isSpam {
		held.Fields[mailmodel.FieldSenderFailed] = record.Flag(true)
	}
	draft, err := ticketservice.CreationFromMessage(d, held, &ticketservice.Message{
		ID: id, Action: desk.ActionMail, Files: []attachment.File{a.Original},
	})
	r.discloseSecrets()
	return append(r.personEdits, draft), cmp.Or(err, r.err, r.records.Err())
}

// failsSenderCheck reports whether the mail server's verdict holds the mail. Forwarders break DMARC, so an ordinary sender's answer to
// a mail that they alone received passes, and so does the bounce of a known mail. Mere doubt holds only a sender who needs proof.
func (r *mailRouter) failsSenderCheck(t thread) bool {
	if r.unverifiedSender(t.about) != "" {
		return r.verdict == mail.Failed || r.verdict == mail.Doubted
	}
	return r.verdict == mail.Failed && !r.answersMailTo(t, r.From) && (t.answered == nil || len(r.Bounces) == 0)
}

// isGenuineAnswer reports whether the mail shows more than a ticket number, which anybody can guess: it names a message or a side
// conversation of the ticket, or its sender takes part in it. An unverified sender's mail does not.
func (r *mailRouter) isGenuineAnswer(t thread) bool {
	if named := cmp.Or(t.about, t.related); named != nil && r.lacksAuthority(named) {
		return false
	}
	if t.about == nil {
		return t.related != nil && r.takesPart(t.related, r.sender())
	}
	return t.answered != nil || t.earlier != nil || t.side != record.ID{} || r.takesPart(t.about, r.sender())
}

// AwaitsDecision reports whether a mail is held only for a failed sender check, and its sender has not been blocked since.
func AwaitsDecision(records *desk.RecordCache, held *record.State) bool {
	return held.Shown(mailmodel.FieldSenderFailed).AsFlag() &&
		len(blocksOf(records, held.Ref(connection.FieldConnection), held.Text(mailmodel.FieldSender))) == 0
}

// ReleaseSpam asks the leader to receive a held mail. Repeating it changes nothing. It fails with fault.Invalid if the mail has expired or
// was erased.
func ReleaseSpam(ctx context.Context, r *site.ReadContext, id string) (HeldMail, error) {
	held, err := r.Find(ctx, mailmodel.KindMail, id)
	if err == nil && held.Text(mailmodel.FieldOutcome) != mailmodel.Released {
		release := held.SetMutation(mailmodel.FieldOutcome, record.Text(mailmodel.Released))
		held, err = r.Desk.Edit(ctx, r.Actor, desk.Intent{Record: held.ID, Mutations: []record.Mutation{release}})
	}
	if err != nil {
		return HeldMail{}, err
	}
	return heldMailView(r, held), nil
}

// HasOtherCopy reports whether a raw mail has been received, or is held unexpired, by any mailbox.
func HasOtherCopy(records *desk.RecordCache, raw []byte) bool {
	id := mailmodel.MailID(mail.Read(raw).ID)
	return records.Get(id) != nil || records.Get(entryID(id)) != nil ||
		slices.ContainsFunc(records.Find(connection.KindMailbox, nil), func(mailbox *record.State) bool {
			held := records.Get(HeldMailID(mailbox.ID, raw))
			return held != nil && held.Text(mailmodel.FieldOutcome) != mailmodel.Expired
		})
}
