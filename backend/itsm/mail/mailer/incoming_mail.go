package mailer

import (
	"bytes"
	"context"

	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/mail/inbound"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/migration"
)

// incomingFor returns what all mail of a mailbox has in common.
func (c *Mailer) incomingFor(records *desk.RecordCache, mailbox *record.State) (inbound.IncomingMail, error) {
	book, err := c.AddressBook()
	return inbound.IncomingMail{
		Mailbox: mailbox, Site: c.SiteFor(records, mailbox), Own: ownAddresses(records), Numbered: c.RecordByNumber, Book: book,
		Configuration: c.Config.Published().Configuration(),
	}, err
}

// receiveMail stores a raw mail with its attachments and writes the edits that follow from it. For a mail that was received before, it
// returns the edits that are still pending. It adds the parsed mail and its files to a.
func (c *Mailer) receiveMail(ctx context.Context, a *inbound.IncomingMail, raw []byte) (written []record.EditID, err error) {
	a.Mail = mail.Read(raw)
	a.Imported = func(number string) *record.State { return c.importedTicket(ctx, number) }
	// Each mailbox has a job of its own, and what a mail becomes depends on the copies that the others have stored.
	c.receiving.Lock()
	defer c.receiving.Unlock()
	if err := a.ReplaceReusedID(c.Desk, c.readFile); err != nil {
		return nil, err
	}
	known, err := inbound.ReceivedMail(c.Desk, a)
	if err != nil || len(raw) == 0 {
		return nil, err
	}
	heldID := inbound.HeldMailID(a.Mailbox.ID, raw)
	if a.Held != nil {
		a.Reaction = false // whoever releases a bounce or an automatic reply wants to work on it
	} else if known == nil {
		if known, err = c.Store.View(heldID); err != nil {
			return nil, err
		}
	}
	if known != nil {
		for _, edit := range c.Store.PendingOf(known.ID) {
			written = append(written, edit.ID)
		}
		return written, nil
	}
	if a.Original, err = c.StoreFile(ctx, "original.eml", "message/rfc822", bytes.NewReader(raw)); err != nil {
		return nil, err
	}
	if held, err := inbound.HoldSpam(c.Desk, a, heldID); err != nil {
		return nil, err
	} else if len(held) > 0 {
		return c.Append(ctx, held)
	}
	a.Store = func(file mail.File) (attachment.File, error) {
		return c.StoreFile(ctx, file.Name, file.Media, bytes.NewReader(file.Content))
	}
	for _, file := range a.Files {
		stored, err := a.Store(file)
		if err != nil {
			return nil, err
		}
		a.Stored = append(a.Stored, stored)
	}
	if len(a.References) > 0 || mail.NumberIn(a.Subject) != "" {
		c.CatchUp(ctx) // the previous mail may have opened a follow-up, which is found through the lists
	}
	drafts, err := inbound.ReceiveMail(c.Desk, a)
	if err != nil {
		return nil, err
	}
	return c.Append(ctx, drafts)
}

// importedTicket returns the ticket that came by API with an old number, or nil if there is none or more than one.
func (c *Mailer) importedTicket(ctx context.Context, number string) (found *record.State) {
	hits, _ := c.Search.Search(ctx, search.Request{Text: number, Limit: 10}) // without the index, the mail opens a ticket
	for _, hit := range hits {
		state := c.Desk.Records().Get(hit.ID)
		if state == nil || sitemove.MovedTo(state) != "" {
			continue
		}
		if from := migration.ProvenanceOf(state); from.Import != (record.ID{}) && from.Number == number {
			if found != nil {
				return nil
			}
			found = state
		}
	}
	return found
}

// ownAddresses returns the addresses of all configured mailboxes, in lower case.
func ownAddresses(records *desk.RecordCache) (own []string) {
	for _, mailbox := range mailservice.MailboxAddresses(records) {
		own = append(own, mailbox.Email)
	}
	return own
}
