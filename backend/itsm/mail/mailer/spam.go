package mailer

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/inbound"
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/scheduler"
)

const (
	spamLifetime = 30 * 24 * time.Hour
	// spamExpiryInterval lets a week's mail expire together, because every device rewrites its database after an erasure.
	spamExpiryInterval = 7 * 24 * time.Hour
)

// releaseSpam receives the held mail that people have released, oldest first. One that fails does not hold up the others.
func (c *Mailer) releaseSpam(ctx context.Context, _ *scheduler.Poller) (err error) {
	records := c.Desk.CommittedRecords()
	for _, held := range inbound.MailWithOutcome(records, mailmodel.Released) {
		err = errors.Join(err, c.release(ctx, records, held))
	}
	return errors.Join(err, records.Err())
}

// release receives a held mail as if it had just arrived, and archives its record. After an interruption it can be repeated, because
// the mail is then a known one.
func (c *Mailer) release(ctx context.Context, records *desk.RecordCache, held *record.State) error {
	originals, mailbox := attachment.Of(held), records.Get(held.Ref(connection.FieldConnection))
	// Only what a mailbox has stored is received. Otherwise a person could make up a mail from any sender.
	if len(originals) == 0 || mailbox == nil || originals[0].Origin.Author != (record.ID{}) {
		return c.Commit(ctx, withOutcome(held, mailmodel.HeldAsSpam))
	}
	raw, err := c.readFile(originals[0])
	if err != nil {
		return err
	}
	incoming, err := c.incomingFor(records, mailbox)
	if err != nil {
		return err
	}
	incoming.Held = held
	written, err := c.receiveMail(ctx, &incoming, raw)
	if err = cmp.Or(err, c.Await(ctx, written)); err != nil {
		return err
	}
	received, err := inbound.ReceivedMail(c.Desk, &incoming)
	if err != nil {
		return err
	}
	if received == nil { // its edit was parked, which the conflicts show
		return c.Commit(ctx, withOutcome(held, mailmodel.HeldAsSpam))
	}
	// The held copy follows the ticket's restriction from now on, and a block passes to the record that stays listed.
	drafts := []record.Draft{archiving(held, held.SetMutation(connection.FieldAbout, received.Shown(connection.FieldAbout)))}
	if address := inbound.BlockedAddress(held); address != "" {
		block := received.SetMutation(mailmodel.FieldBlockedSender, record.Text(address))
		block.By = held.Origin(mailmodel.FieldBlockedSender).Author
		drafts = append(drafts, desk.SystemDraft(received.Space, desk.ActionMail, []record.Mutation{block}))
	}
	return c.Commit(ctx, drafts...)
}

// spamExpiry erases the mail that has been held for spamLifetime. Honest mail fails the sender check too, so that waits until somebody
// releases it or blocks its sender.
type spamExpiry struct {
	*Mailer
	doneUntil time.Time
}

// run commits the expiry before it erases anything, so that a release either comes first and is whole, or is refused.
func (e *spamExpiry) run(ctx context.Context, _ *scheduler.Poller) error {
	until := e.Now().Truncate(spamExpiryInterval).Add(-spamLifetime)
	if until.Equal(e.doneUntil) {
		return nil
	}
	var drafts []record.Draft
	records := e.Desk.CommittedRecords()
	for _, held := range inbound.MailWithOutcome(records, mailmodel.HeldAsSpam, mailmodel.HeldAsBlocked) {
		if held.Created.When().Time().Before(until) && !inbound.AwaitsDecision(records, held) {
			drafts = append(drafts, withOutcome(held, mailmodel.Expired))
		}
	}
	if err := cmp.Or(records.Err(), e.Commit(ctx, drafts...)); err != nil {
		return err
	}
	records, drafts = e.Desk.CommittedRecords(), nil
	expired := inbound.MailWithOutcome(records, mailmodel.Expired)
	for _, held := range expired {
		// An outcome that a person or an import has written must not erase a mail.
		if held.Origin(mailmodel.FieldOutcome).Author == (record.ID{}) {
			drafts = append(drafts, erasuresOf(held, e.isReceivedElsewhere(records, held))...)
		}
	}
	if err := cmp.Or(records.Err(), e.Commit(ctx, drafts...)); err != nil {
		return err
	}
	records, drafts = e.Desk.CommittedRecords(), nil
	for _, held := range expired {
		if held = records.Get(held.ID); held != nil && len(attachment.Of(held)) == 0 && inbound.BlockedAddress(held) == "" {
			drafts = append(drafts, archiving(held))
		}
	}
	err := cmp.Or(records.Err(), e.Commit(ctx, drafts...))
	if err == nil {
		e.doneUntil = until
	}
	return err
}

// isReceivedElsewhere reports whether another mailbox or a mail file may have the same original, which must then stay on disk.
func (e *spamExpiry) isReceivedElsewhere(records *desk.RecordCache, held *record.State) bool {
	return slices.ContainsFunc(attachment.Of(held), func(original attachment.File) bool {
		raw, err := e.readFile(original)
		return err == nil && inbound.HasOtherCopy(records, raw)
	})
}

// erasuresOf returns the edits that erase what is left of an expired mail, except for an address that it still blocks.
func erasuresOf(held *record.State, sharesOriginal bool) (drafts []record.Draft) {
	why := record.Text(i18n.T("spam.expired", "The email has expired in the spam list.").String())
	erase := func(m record.Mutation) {
		m.Record = held.ID
		drafts = append(drafts, desk.SystemDraft(held.Space, record.ActionRedact, []record.Mutation{m}))
	}
	for _, field := range []string{trait.FieldTitle, mailmodel.FieldSender} {
		if text := held.Text(field); text != "" && text != record.Removed {
			erase(record.Mutation{Op: record.OpRedact, Field: field, Value: why})
		}
	}
	if _, wasBlocked := held.Fields[mailmodel.FieldBlockedSender]; wasBlocked && held.Text(mailmodel.FieldBlockedSender) == "" {
		erase(record.Mutation{Op: record.OpRedactSparing, Field: mailmodel.FieldBlockedSender, Value: why})
	}
	op, entry := record.OpRedact, record.Named(map[string]record.Value{record.EntryText: why})
	if sharesOriginal {
		op = record.OpRedactSparing
	}
	for _, original := range attachment.Of(held) {
		erase(record.Mutation{Op: op, Field: attachment.Field, Item: original.ID, Value: entry})
	}
	return drafts
}

func withOutcome(held *record.State, outcome string) record.Draft {
	return desk.SystemDraft(held.Space, desk.ActionMail, []record.Mutation{held.SetMutation(mailmodel.FieldOutcome, record.Text(outcome))})
}

// archiving returns the edit that archives a held mail's record after some last mutations.
func archiving(held *record.State, last ...record.Mutation) record.Draft {
	archive := record.Mutation{Op: record.OpArchive, Record: held.ID, Seen: held.SeenAll()}
	return desk.SystemDraft(held.Space, desk.ActionMail, append(last, archive))
}
