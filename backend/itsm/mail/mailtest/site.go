// Package mailtest connects a test site to real mail servers on loopback. It serves the tests of every area that sends or receives mail.
package mailtest

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/remote/remotetest"
)

// MailSite is a site with a frozen clock and the mailbox help@northlake.example.
type MailSite struct {
	*apptest.App
	IMAP    *remotetest.IMAP
	SMTP    *remotetest.SMTP
	Mailbox string // the id of the mailbox record
}

// NewMailSite marks the test as parallel, starts an IMAP and an SMTP server, and connects a new site to them.
func NewMailSite(t testing.TB, options ...apptest.Option) *MailSite {
	t.Helper()
	apptest.Parallel(t)
	s := &MailSite{IMAP: remotetest.StartIMAP(t), SMTP: remotetest.StartSMTP(t)}
	s.App = apptest.New(t, append(options, apptest.Frozen())...) // after the servers, so that it is closed before them
	s.Mailbox = connectiontest.Connect(t, s.App, "mailbox", apptest.Fields{
		"email": "help@northlake.example", "imap_server": s.IMAP.Address, "smtp_server": s.SMTP.Address,
	})
	return s
}

// Message returns a raw mail with a unique Message-ID. headers are further header lines, separated by CRLF.
func Message(from, headers, text string) string {
	return fmt.Sprintf("From: %s\r\nMessage-ID: <%s@test.example>\r\n%s\r\n\r\n%s\r\n", from, uuid.New(), headers, text)
}

const serverName = "mx.northlake.example"

// TrustServer makes the mailbox believe the verdicts that Verified writes.
func (s *MailSite) TrustServer(t testing.TB) {
	t.Helper()
	s.CommitEdit(t, s.Mailbox, apptest.Fields{"op": "add", "field": "authserv_ids", "value": serverName})
}

// Verified returns a Message whose sender the server has confirmed.
func Verified(from, headers, text string) string {
	domain := mail.Domain(mail.Addresses(from)[0].Email)
	return "Authentication-Results: " + serverName + "; dmarc=pass header.from=" + domain + "\r\n" + Message(from, headers, text)
}

// Receive delivers raw mails to the inbox, waits until the site has read them and returns all incidents.
func (s *MailSite) Receive(t testing.TB, mails ...string) []*record.State {
	t.Helper()
	for _, raw := range mails {
		s.IMAP.Deliver(t, raw)
	}
	waittest.Equal(t, "the number of unread mails", 0, func() int { return s.IMAP.Unread(t) })
	if s.Services().Sync.Status().Decisions > 0 {
		t.Errorf("the system's own edits need a person's review: %s", s.Body(t, "/conflicts"))
	}
	return s.Desk().Records().Find("incident", nil)
}

// CountDeliveries returns the number of outgoing deliveries with a status such as "waiting", "sent" or "failed".
func (s *MailSite) CountDeliveries(status string) int {
	return len(s.Tables().For("delivery").Matching(map[string][]string{"delivery_status": {status}}))
}

// WaitForDeliveries waits until exactly want deliveries have the given status.
func (s *MailSite) WaitForDeliveries(t testing.TB, status string, want int) {
	t.Helper()
	waittest.Equal(t, "the number of "+status+" deliveries", want, func() int { return s.CountDeliveries(status) })
}

// Sent waits until at least total deliveries exist, whatever their status. It then advances the clock by a minute so that they are due,
// and returns the mails that have gone out since the last call.
func (s *MailSite) Sent(t testing.TB, total int) []*mail.Mail {
	t.Helper()
	waittest.For(t, fmt.Sprintf("at least %d deliveries", total), func() (int, bool) {
		count := s.Tables().For("delivery").Len()
		return count, count >= total
	})
	s.WaitCommitted(t)
	s.Clock.Advance(time.Minute)
	s.WaitForDeliveries(t, "waiting", 0)
	return s.SMTP.Take(t)
}

// MailsTo returns the subjects, texts and file names of the mails to an address.
func MailsTo(mails []*mail.Mail, address string) (all string) {
	for _, m := range mails {
		if slices.ContainsFunc(m.Others, func(to mail.Address) bool { return to.Email == address }) {
			all += m.Subject + "\n" + m.Text + "\n"
			for _, file := range m.Files {
				all += file.Name + "\n"
			}
		}
	}
	return all
}
