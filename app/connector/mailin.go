package connector

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/emersion/go-imap/v2"

	"holdfast/app/remote"
	"holdfast/backend/connection"
	"holdfast/backend/desk"
	"holdfast/backend/mail"
	"holdfast/backend/people"
	"holdfast/backend/record"
)

const (
	pollTime    = time.Minute
	mailsAtOnce = 100
)

func (j *job) readMail(ctx context.Context) error {
	account, err := j.account(j.of)
	if err != nil {
		return err
	}
	inbox, err := account.OpenInbox(ctx)
	if err != nil {
		return err
	}
	defer inbox.Close()
	for {
		mails, mark, err := inbox.New(connection.PositionIn[remote.Bookmark](j.progress()))
		if err != nil {
			return err
		}
		for batch := range slices.Chunk(mails, mailsAtOnce) {
			if err := j.takeMails(ctx, inbox, batch); err != nil {
				return err
			}
		}
		if err := j.works(ctx, mark); err != nil {
			return err
		}
		if err := inbox.Wait(pollTime); err != nil {
			return err
		}
	}
}

// takeMails marks mails as read only once the group has agreed on what they became.
func (j *job) takeMails(ctx context.Context, inbox *remote.Inbox, mails []imap.UID) (err error) {
	shelf := j.desk.AgreedShelf()
	arrival := desk.Arrival{Mailbox: j.of, Site: j.SiteFor(shelf, j.of), Own: ownAddresses(shelf), Numbered: j.Services.Numbered}
	if arrival.Book, err = j.Book(); err != nil {
		return err
	}
	var written []record.EditID
	for _, uid := range mails {
		raw, err := inbox.Fetch(uid)
		if err != nil {
			return err
		}
		ids, err := j.takeMail(ctx, arrival, raw)
		if err != nil {
			return err
		}
		written = append(written, ids...)
	}
	if err := j.Await(ctx, written); err != nil {
		return err
	}
	return inbox.MarkRead(mails)
}

func (j *job) takeMail(ctx context.Context, a desk.Arrival, raw []byte) (written []record.EditID, err error) {
	a.Mail = mail.Read(raw)
	id := connection.MailCalled(a.ID)
	if known, err := j.Store.View(id); err != nil || known != nil || len(raw) == 0 {
		for _, edit := range j.Store.PendingOf(id) {
			written = append(written, edit.ID)
		}
		return written, err
	}
	if a.Original, err = j.StoreFile(ctx, "original.eml", "message/rfc822", bytes.NewReader(raw)); err != nil {
		return nil, err
	}
	for _, file := range a.Files {
		stored, err := j.StoreFile(ctx, file.Name, file.Media, bytes.NewReader(file.Content))
		if err != nil {
			return nil, err
		}
		a.Stored = append(a.Stored, stored)
	}
	drafts, err := j.desk.Receive(&a)
	if err != nil {
		return nil, err
	}
	return j.append(ctx, drafts)
}

func ownAddresses(shelf *desk.Shelf) (own []string) {
	for _, mailbox := range shelf.All(connection.KindMailbox, nil) {
		own = append(own, strings.ToLower(mailbox.Text(people.FieldEmail)))
	}
	return own
}
