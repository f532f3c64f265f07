package mailer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/inbound"
	"holdfast/backend/remote"
)

const (
	inboxPollInterval = time.Minute
	mailBatchSize     = 100
	// firstRetry is how soon a message that could not be read is tried again. Later pauses grow up to inboxPollInterval.
	firstRetry = 2 * time.Second
)

// mailReader fetches the messages of one mailbox. It outlives its mailboxes, so that each one makes progress even if the server
// keeps cutting them.
type mailReader struct {
	*job
	bookmark remote.Bookmark
	// unmarked holds the messages that have been taken in, but are not marked as read yet.
	unmarked map[remote.MessageKey]bool
	// unreadable describes, for an administrator, the messages that have failed more than once.
	unreadable map[remote.MessageKey]string
}

func newMailReader(j *job) *mailReader {
	return &mailReader{job: j, unmarked: map[remote.MessageKey]bool{}, unreadable: map[remote.MessageKey]string{}}
}

// run opens the mailbox and receives its mail whenever some arrives, and at least every inboxPollInterval, until the connection fails
// or ctx ends.
func (r *mailReader) run(ctx context.Context) error {
	account, err := r.account(r.Connection)
	if err != nil {
		return err
	}
	account.IsImported = r.isImported
	inbox, err := account.OpenInbox(ctx)
	if err != nil {
		return err
	}
	defer inbox.Close()
	for retry := firstRetry; ; retry = min(2*retry, inboxPollInterval) {
		if err := r.readFolder(ctx, inbox); err != nil {
			return err
		}
		wait := retry
		if len(r.bookmark.Retry) == 0 {
			wait, retry = inboxPollInterval, firstRetry/2
		}
		if err := inbox.Wait(wait); err != nil {
			return err
		}
	}
}

// isImported reports whether the mail with a Message-ID has come through this mailbox and is committed. A message that arrived
// after that import may be another one that reuses the Message-ID.
func (r *mailReader) isImported(messageID string, arrived time.Time) bool {
	known, err := inbound.ReceivedMail(r.Desk, &inbound.IncomingMail{
		Mail: &mail.Mail{ID: messageID}, Mailbox: r.Connection,
	})
	return err == nil && known != nil && known.Pending == 0 && !arrived.After(known.Created.At.Time())
}

// readFolder imports the mailbox's unprocessed messages, then saves the bookmark and reports unreadable messages on the connection. New
// messages come first and those that failed before last, because a damaged one may end the connection.
func (r *mailReader) readFolder(ctx context.Context, inbox remote.Inbox) error {
	start := inbox.Resume(connection.DecodePosition[remote.Bookmark](r.Progress()))
	if start.Validity != r.bookmark.Validity { // the server has renumbered the folder
		clear(r.unmarked)
		clear(r.unreadable)
	}
	fresh, end, err := inbox.NewMessages(start)
	if err != nil {
		return err
	}
	r.bookmark, r.bookmark.Retry = start, end.Retry
	for _, mails := range [][]remote.MessageKey{fresh, end.Retry} {
		for batch := range slices.Chunk(mails, mailBatchSize) {
			if err := r.receiveBatch(ctx, inbox, batch); err != nil {
				return err
			}
		}
	}
	r.bookmark.Delta, r.bookmark.Newest = end.Delta, end.Newest
	maps.DeleteFunc(r.unreadable, func(key remote.MessageKey, _ string) bool { return !slices.Contains(r.bookmark.Retry, key) })
	if len(r.unreadable) == 0 {
		return r.ReportSuccess(ctx, r.bookmark)
	}
	r.Succeeded = true
	return r.UpdateProgress(ctx, map[string]record.Value{
		connection.FieldError:        record.Text(connection.UnreadableMail.String()),
		connection.FieldLastResponse: r.SanitiseResponse(r.unreadableList()),
		connection.FieldPosition:     connection.EncodePosition(r.bookmark),
	})
}

// unreadableList returns the descriptions of the unreadable messages, sorted and joined with semicolons.
func (r *mailReader) unreadableList() string {
	return strings.Join(slices.Sorted(maps.Values(r.unreadable)), "; ")
}

// receiveBatch imports messages, and marks them as read only once the resulting edits are committed. A message that fails is postponed or
// interrupts the batch. After an interruption, it saves the bookmark for the messages received so far and returns the error.
func (r *mailReader) receiveBatch(ctx context.Context, inbox remote.Inbox, mails []remote.MessageKey) (err error) {
	records := r.Desk.CommittedRecords()
	// The job is restarted only a moment after its mailbox changes, and mail that arrives in between must already go to the new team.
	mailbox := cmp.Or(records.Get(r.Connection.ID), r.Connection)
	incoming, err := r.incomingFor(records, mailbox)
	if err != nil {
		return err
	}
	var written []record.EditID
	var received []remote.MessageKey
	var interrupted error
	for _, key := range mails {
		ids, err := r.fetchAndReceive(ctx, inbox, incoming, key)
		if err == nil {
			written, received = append(written, ids...), append(received, key)
			r.bookmark.Done(key)
		} else if interrupted = r.postpone(ctx, key, err); interrupted != nil {
			break
		}
	}
	if err := r.Await(ctx, written); err != nil {
		return err
	}
	if len(received) > 0 {
		interrupted = cmp.Or(interrupted, r.markRead(inbox, received))
	}
	if interrupted == nil {
		return nil
	}
	return cmp.Or(
		r.UpdateProgress(ctx, map[string]record.Value{connection.FieldPosition: connection.EncodePosition(r.bookmark)}), interrupted,
	)
}

// fetchAndReceive downloads one message and stores it, and returns the resulting edits. A message that only remains to be marked as
// read is skipped, and one that fails again is noted as unreadable.
func (r *mailReader) fetchAndReceive(
	ctx context.Context, inbox remote.Inbox, incoming inbound.IncomingMail, key remote.MessageKey,
) ([]record.EditID, error) {
	if r.unmarked[key] {
		return nil, nil
	}
	name := ""
	retried := slices.Contains(r.bookmark.Retry, key) && r.unreadable[key] == ""
	if retried {
		name = inbox.Describe(key) // beforehand, as fetching it may end the connection
	}
	var written []record.EditID
	raw, err := inbox.Fetch(key)
	if err == nil {
		written, err = r.receiveMail(ctx, &incoming, raw)
	}
	if retried && err != nil && remote.Backoff(err) == 0 {
		r.unreadable[key] = fmt.Sprintf("%s: %v", name, rootCause(err))
	}
	return written, err
}

// rootCause strips a fault's explanation, leaving the server's own words.
func rootCause(err error) error {
	if explained, is := errors.AsType[*fault.Fault](err); is && explained.Err != nil {
		return explained.Err
	}
	return err
}

// postpone queues a message that failed for another try, after the newer ones. The message keeps its place if the server asks for a
// pause or the job is being stopped. It returns nil if only this message is at fault, and otherwise an error, which makes the messages
// behind it wait as well.
func (r *mailReader) postpone(ctx context.Context, key remote.MessageKey, cause error) error {
	if remote.Backoff(cause) > 0 || ctx.Err() != nil {
		return cause
	}
	r.bookmark.Postpone(key)
	switch {
	case errors.Is(cause, remote.ErrUnreadable), fault.Is(cause, fault.Invalid):
		return nil
	case r.unreadable[key] != "" && fault.Is(cause, fault.Unavailable): // it ends the connection each time
		return fault.Wrap(errors.New(r.unreadable[key]), fault.Unavailable, "connector.readFolder", connection.UnreadableMail)
	}
	return cause
}

// markRead marks messages as read on the server. If that fails it remembers them, so that they are not fetched again.
func (r *mailReader) markRead(inbox remote.Inbox, mails []remote.MessageKey) error {
	err := inbox.MarkRead(mails)
	for _, key := range mails {
		if delete(r.unmarked, key); err != nil {
			r.unmarked[key] = true
		}
	}
	return err
}
