package connector

import (
	"context"
	"slices"
	"time"

	"github.com/emersion/go-imap/v2"

	"holdfast/app/remote"
	"holdfast/backend/connection"
	"holdfast/backend/desk"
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
