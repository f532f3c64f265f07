package remote

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strconv"
	"time"
)

const (
	transferTimeout = 10 * time.Minute
	fetchBytesMax   = 200 << 20 // more than any provider accepts; the rest stays in the mailbox
)

// ErrUnreadable marks a failure that concerns one message only. The connection can still be used.
var ErrUnreadable = errors.New("the server does not deliver the message")

// Inbox is an open mail folder. It is not safe for concurrent use.
type Inbox interface {
	// Resume returns the bookmark if it belongs to this folder, and otherwise one at the folder's end.
	Resume(Bookmark) Bookmark
	// NewMessages returns, oldest first, all unread messages and those after a bookmark, even if somebody has opened them meanwhile. It
	// also returns the bookmark after them. Messages to retry are only in that bookmark, which drops those that have left the folder.
	NewMessages(Bookmark) (mails []MessageKey, next Bookmark, err error)
	// Unread returns the unread messages. Unlike a first call of NewMessages, it is quick in a large folder.
	Unread() ([]MessageKey, error)
	// Fetch returns a raw message, cut off at fetchBytesMax, and leaves it unread. If the server refuses it or answers without content,
	// the error is ErrUnreadable.
	Fetch(MessageKey) ([]byte, error)
	// Describe names a message so that an administrator can find it.
	Describe(MessageKey) string
	// MarkRead marks messages as read. This is the only modification that Holdfast makes to received mail.
	MarkRead([]MessageKey) error
	// Wait returns when there may be new mail, and at the latest after the timeout.
	Wait(timeout time.Duration) error
	Close() error
}

// OpenInbox signs in and opens the folder. The connection ends when ctx does or Close is called.
func (a *Account) OpenInbox(ctx context.Context) (Inbox, error) {
	if a.Graph != "" {
		return a.openGraphInbox(ctx)
	}
	return a.openIMAPInbox(ctx)
}

// MessageKey identifies a message within its folder. It is an IMAP UID in decimal, or an id of Microsoft Graph.
type MessageKey string

// uid returns the IMAP UID, or zero for any other key.
func (k MessageKey) uid() uint32 {
	if uid, err := strconv.ParseUint(string(k), 10, 32); err == nil {
		return uint32(uid)
	}
	return 0
}

// UnmarshalJSON reads a string, or the number as which stored bookmarks may hold a UID.
func (k *MessageKey) UnmarshalJSON(raw []byte) error {
	if *k = MessageKey(raw); k.uid() > 0 {
		return nil
	}
	return json.Unmarshal(raw, (*string)(k))
}

// Bookmark records how far a folder has been read.
type Bookmark struct {
	Folder   string
	Validity uint32    // IMAP
	Next     uint32    // IMAP
	Delta    string    `json:",omitempty"` // Graph: the delta link
	Newest   time.Time `json:",omitzero"`  // Graph: when the newest message before the delta link was received
	// Retry lists the messages before the bookmark that could not be read, in the order in which they are tried again.
	Retry []MessageKey `json:",omitempty"`
}

// Done moves the bookmark past a message that has been read. A delta link can only move past all new messages at once.
func (b *Bookmark) Done(mail MessageKey) {
	if uid := mail.uid(); uid > 0 {
		b.Next = max(b.Next, uid+1)
	}
	b.Retry = slices.DeleteFunc(slices.Clone(b.Retry), func(other MessageKey) bool { return other == mail })
}

// Postpone moves the bookmark past a message that could not be read, and queues that message behind all others.
func (b *Bookmark) Postpone(mail MessageKey) {
	b.Done(mail)
	b.Retry = append(b.Retry, mail)
}
