// Package mailer receives and sends the email of all mailboxes. Only the Raft leader runs its jobs.
package mailer

import (
	"sync"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/connection/connector"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
)

// Views reads records as the screens show them.
type Views interface {
	NewReadContext() *site.ReadContext
	RecordByNumber(number string) *record.State
	Label(kind, field, key string) string
	ZoneOfSite(code string) *time.Location
}

// Mailer talks to the mail servers for one node. It is safe for concurrent use.
type Mailer struct {
	*connector.Runner
	*connector.People
	Views
	Device record.DeviceID
	Config site.Configuration
	Files  site.Files
	Search site.Search // finds imported tickets by their former numbers

	receiving sync.Mutex // held while one incoming mail is stored
}

// job is the mailer at work for one mailbox.
type job struct {
	*Mailer
	*connector.Worker
}

// Jobs returns the leader's jobs for email. Source supplies the deliveries that they send.
func (c *Mailer) Jobs() []scheduler.Job {
	read := func(w *connector.Worker) connector.Work { return newMailReader(&job{c, w}).run }
	send := func(w *connector.Worker) connector.Work { return newMailSender(&job{c, w}).run }
	return []scheduler.Job{
		c.ConnectionJob("incoming-mail", i18n.T("jobs.incomingMail", "Receiving email"), connection.Inbound, read, connection.KindMailbox),
		c.ConnectionJob("outgoing-mail", i18n.T("jobs.outgoingMail", "Sending email"), connection.Outbound, send, connection.KindMailbox),
		c.Task("spam-release", i18n.T("jobs.spamRelease", "Releasing email from spam"), c.releaseSpam),
		c.Task("spam-expiry", i18n.T("jobs.spamExpiry", "Erasing expired spam"), (&spamExpiry{Mailer: c}).run),
		c.Task("mailbox-tests", i18n.T("jobs.mailboxTests", "Testing mailboxes"), c.testMailboxes),
		c.Task("test-emails", i18n.T("jobs.testEmails", "Sending test emails"), c.sendExampleMails),
	}
}
