package remote

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapclient"
)

const (
	fetchTime     = 10 * time.Minute
	fetchBytesMax = 200 << 20 // more than any provider lets through; the mailbox keeps the rest
)

// Bookmark says up to where a folder has been read.
type Bookmark struct {
	Folder   string
	Validity uint32
	Next     uint32
	// Retry lists the messages below Next that could not be read, in the order in which they are tried again.
	Retry []imap.UID `json:",omitempty"`
}

// Done moves the bookmark past a message that has been read.
func (b *Bookmark) Done(mail imap.UID) {
	b.Next = max(b.Next, uint32(mail)+1)
	b.Retry = slices.DeleteFunc(slices.Clone(b.Retry), func(other imap.UID) bool { return other == mail })
}

// Postpone moves the bookmark past a message that could not be read, and queues that message behind all others.
func (b *Bookmark) Postpone(mail imap.UID) {
	b.Done(mail)
	b.Retry = append(b.Retry, mail)
}

// ErrUnreadable marks a failure that concerns one message only. The connection can still be used.
var ErrUnreadable = errors.New("the server does not deliver the message")

// Inbox is a folder that is open. It is for one goroutine.
type Inbox struct {
	line   *line
	client *imapclient.Client
	end    Bookmark // when it was opened
	news   chan struct{}
}

// OpenInbox signs in. The connection ends with ctx, or by Close.
func (a *Account) OpenInbox(ctx context.Context) (*Inbox, error) {
	l, err := a.Trust.dial(ctx, a.IMAP, "143", "993", "993")
	if err != nil {
		return nil, err
	}
	in := &Inbox{line: l, news: make(chan struct{}, 1)}
	if err := l.within(patience, func() error { return in.open(ctx, a) }); err != nil {
		l.Close()
		return nil, mailFault(err)
	}
	return in, nil
}

func (in *Inbox) open(ctx context.Context, a *Account) (err error) {
	options := &imapclient.Options{TLSConfig: in.line.upgrade, UnilateralDataHandler: &imapclient.UnilateralDataHandler{Mailbox: in.notice}}
	if in.line.upgrade == nil || in.line.local {
		in.client = imapclient.New(in.line, options)
	} else if in.client, err = imapclient.NewStartTLS(in.line, options); err != nil {
		return err
	}
	if err := in.signIn(ctx, a); err != nil {
		return signInFault(err)
	}
	folder, err := in.client.Select(a.Folder, nil).Wait()
	if err != nil {
		return folderFault(err)
	}
	in.end = Bookmark{Folder: a.User + "/" + a.Folder, Validity: folder.UIDValidity, Next: uint32(folder.UIDNext)}
	return nil
}

func (in *Inbox) notice(*imapclient.UnilateralDataMailbox) {
	select {
	case in.news <- struct{}{}:
	default:
	}
}

func (in *Inbox) signIn(ctx context.Context, a *Account) error {
	if a.Token == nil {
		return in.client.Login(a.User, a.Password).Wait()
	}
	token, err := a.bearer(ctx)
	if err != nil {
		return err
	}
	return in.client.Authenticate(token)
}

// Resume returns the bookmark if it belongs to this folder, and otherwise one at the folder's end.
func (in *Inbox) Resume(mark Bookmark) Bookmark {
	if mark.Folder != in.end.Folder || mark.Validity != in.end.Validity {
		return in.end
	}
	return mark
}

// New returns, oldest first, all unread messages and those behind a bookmark, even if somebody has opened them meanwhile. It also
// returns the bookmark behind them. Messages to retry are only in that bookmark, which drops those that have left the folder.
func (in *Inbox) New(mark Bookmark) (mails []imap.UID, next Bookmark, err error) {
	next = in.Resume(mark)
	var recent []imap.UID
	err = in.line.within(patience, func() (err error) {
		if err := in.client.Noop().Wait(); err != nil {
			return err
		}
		if mails, err = in.search(imap.SearchCriteria{NotFlag: []imap.Flag{imap.FlagSeen}}); err != nil || next.Next == 0 {
			return err
		}
		// The range ends with "*", because Exchange rejects numbers above 2147483647.
		from := slices.Min(append([]imap.UID{imap.UID(next.Next)}, next.Retry...))
		recent, err = in.search(imap.SearchCriteria{UID: []imap.UIDSet{{{Start: from, Stop: 0}}}})
		return err
	})
	if err != nil {
		return nil, next, mailFault(err)
	}
	next.Retry = slices.DeleteFunc(slices.Clone(next.Retry), func(mail imap.UID) bool { return !slices.Contains(recent, mail) })
	// "n:*" always matches the last message, even if its UID is below n.
	mails = append(mails, slices.DeleteFunc(recent, func(mail imap.UID) bool { return uint32(mail) < next.Next })...)
	slices.Sort(mails)
	mails = slices.DeleteFunc(slices.Compact(mails), func(mail imap.UID) bool { return slices.Contains(next.Retry, mail) })
	if len(mails) > 0 {
		next.Done(mails[len(mails)-1])
	}
	return mails, next, nil
}

func (in *Inbox) search(criteria imap.SearchCriteria) ([]imap.UID, error) {
	found, err := in.client.UIDSearch(&criteria, nil).Wait()
	if err != nil {
		return nil, err
	}
	return found.AllUIDs(), nil
}

// Fetch returns a message and leaves it unread. If the server refuses it or answers without content, the error is ErrUnreadable.
func (in *Inbox) Fetch(mail imap.UID) (raw []byte, err error) {
	whole := &imap.FetchItemBodySection{Peek: true, Partial: &imap.SectionPartial{Size: fetchBytesMax}}
	err = in.line.within(fetchTime, func() error {
		found, err := in.client.Fetch(imap.UIDSetNum(mail), &imap.FetchOptions{BodySection: []*imap.FetchItemBodySection{whole}}).Collect()
		for _, one := range found {
			for _, section := range one.BodySection {
				raw = section.Bytes
			}
		}
		return err
	})
	said, answered := errors.AsType[*imap.Error](err)
	switch {
	case answered && backoffIn(said.Error()) == 0:
		return nil, fmt.Errorf("%w: %s", ErrUnreadable, said.Text)
	case err == nil && len(raw) == 0:
		return nil, ErrUnreadable
	}
	return raw, mailFault(err)
}

// Describe names a message so that an administrator can find it: by sender and subject, if the server reveals them.
func (in *Inbox) Describe(mail imap.UID) string {
	name := fmt.Sprintf("UID %d", mail)
	_ = in.line.within(patience, func() error { // without an envelope, the UID has to do
		found, err := in.client.Fetch(imap.UIDSetNum(mail), &imap.FetchOptions{Envelope: true}).Collect()
		if len(found) > 0 && found[0].Envelope != nil && len(found[0].Envelope.From) > 0 {
			name += fmt.Sprintf(" (%s, %q)", found[0].Envelope.From[0].Addr(), found[0].Envelope.Subject)
		}
		return err
	})
	return name
}

// MarkRead is all that is ever done to a mailbox.
func (in *Inbox) MarkRead(mails []imap.UID) error {
	read := &imap.StoreFlags{Op: imap.StoreFlagsAdd, Silent: true, Flags: []imap.Flag{imap.FlagSeen}}
	return mailFault(in.line.within(patience, func() error { return in.client.Store(imap.UIDSetNum(mails...), read, nil).Close() }))
}

// Wait returns when the server tells of mail, and after a time at the latest: some cannot tell, and others forget to.
func (in *Inbox) Wait(most time.Duration) error {
	return mailFault(in.line.within(most+patience, func() error {
		if in.client.Caps().Has(imap.CapIdle) {
			idling, err := in.client.Idle()
			if err != nil {
				return err
			}
			defer idling.Wait() // a broken line shows at the next command
			defer idling.Close()
		}
		select {
		case <-in.news:
		case <-in.client.Closed():
		case <-time.After(most):
		}
		return nil
	}))
}

// Close ends the connection.
func (in *Inbox) Close() error { return in.client.Close() }
