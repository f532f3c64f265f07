package mailtest

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/remote/graph/graphtest"
)

// GraphSite is a site whose mailbox is on the local Graph server.
type GraphSite struct {
	*MailSite
	Server *graphtest.Server
	Inbox  *graphtest.Mailbox
}

// NewGraphSite connects a new site to a mailbox, after prepare has changed the servers or the mailbox's fields.
func NewGraphSite(t *testing.T, prepare func(*GraphSite, apptest.Fields)) *GraphSite {
	apptest.Parallel(t)
	s := &GraphSite{MailSite: &MailSite{}, Server: graphtest.Start(t)}
	s.Inbox = s.Server.AddMailbox("help@northlake.example")
	fields := s.Inbox.Fields()
	prepare(s, fields)
	s.App = apptest.New(t, apptest.Frozen())
	s.Mailbox = connectiontest.Connect(t, s.App, "mailbox", fields)
	return s
}

// Receive delivers a mail from a requester, and waits until it has been read.
func (s *GraphSite) Receive(t *testing.T, headers, text string) {
	t.Helper()
	s.Inbox.Deliver(graphtest.Message{Raw: Message("eva@k.example", headers, text)})
	waittest.Equal(t, "the number of unread mails", 0, s.Inbox.Unread)
}

// SaveSecret posts a request that sets one of the mailbox's secrets.
func (s *GraphSite) SaveSecret(t *testing.T, body apptest.Fields) {
	apptest.Post[any](t, s.App, "/connections/"+s.Mailbox+"/secret", body)
}
