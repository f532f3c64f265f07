package remote

import (
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapclient"

	"holdfast/backend/core/fault"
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
}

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
		return nil, Explained(err)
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
	err = in.signIn(ctx, a)
	if _, said := errors.AsType[*imap.Error](err); said {
		return refused(err)
	}
	if err != nil {
		return err
	}
	folder, err := in.client.Select(a.Folder, nil).Wait()
	if err != nil {
		return fault.Wrap(err, fault.NotFound, op, "The folder cannot be opened. Check its name, and the account's rights in the mailbox.")
	}
	in.end = Bookmark{a.User + "/" + a.Folder, folder.UIDValidity, uint32(folder.UIDNext)}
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

// New gives the mails behind a bookmark, also those that somebody has opened meanwhile, and all unread ones; and the bookmark behind them.
func (in *Inbox) New(mark Bookmark) (mails []imap.UID, next Bookmark, err error) {
	if mark.Folder != in.end.Folder || mark.Validity != in.end.Validity {
		mark = in.end
	}
	wanted := imap.SearchCriteria{NotFlag: []imap.Flag{imap.FlagSeen}}
	if mark.Next > 0 { // "n:*" would also find the last one before n
		wanted = imap.SearchCriteria{Or: [][2]imap.SearchCriteria{{wanted, {UID: []imap.UIDSet{{{Start: imap.UID(mark.Next), Stop: math.MaxUint32 - 1}}}}}}}
	}
	err = in.line.within(patience, func() error {
		if err := in.client.Noop().Wait(); err != nil {
			return err
		}
		found, err := in.client.UIDSearch(&wanted, nil).Wait()
		if err == nil {
			mails = found.AllUIDs()
		}
		return err
	})
	if len(mails) > 0 {
		mark.Next = max(mark.Next, uint32(slices.Max(mails))+1)
	}
	return mails, mark, Explained(err)
}

// Fetch gives a mail and leaves it unread; nil: it is gone.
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
	return raw, Explained(err)
}

// MarkRead is all that is ever done to a mailbox.
func (in *Inbox) MarkRead(mails []imap.UID) error {
	read := &imap.StoreFlags{Op: imap.StoreFlagsAdd, Silent: true, Flags: []imap.Flag{imap.FlagSeen}}
	return Explained(in.line.within(patience, func() error { return in.client.Store(imap.UIDSetNum(mails...), read, nil).Close() }))
}

// Wait returns when the server tells of mail, and after a time at the latest: some cannot tell, and others forget to.
func (in *Inbox) Wait(most time.Duration) error {
	return Explained(in.line.within(most+patience, func() error {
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
