package module_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/integration/integrationtest"
	"holdfast/backend/remote/graph/graphtest"
	"holdfast/backend/remote/remotetest"
)

// graphSite is a site whose mailbox is on the local Graph server.
type graphSite struct {
	*integrationtest.MailSite
	server *graphtest.Server
	inbox  *graphtest.Mailbox
}

// newGraphSite connects a new site to a mailbox, after prepare has changed the servers or the mailbox's fields.
func newGraphSite(t *testing.T, prepare func(*graphSite, apptest.Fields)) *graphSite {
	apptest.Parallel(t)
	s := &graphSite{MailSite: &integrationtest.MailSite{}, server: graphtest.Start(t)}
	s.inbox = s.server.AddMailbox("help@northlake.example")
	fields := s.inbox.Fields()
	prepare(s, fields)
	s.App = apptest.New(t, apptest.Frozen())
	s.Mailbox = integrationtest.Connect(t, s.App, "mailbox", fields)
	return s
}

// receive delivers a mail from a requester, and waits until it has been read.
func (s *graphSite) receive(t *testing.T, headers, text string) {
	t.Helper()
	s.inbox.Deliver(graphtest.Message{Raw: integrationtest.Message("eva@k.example", headers, text)})
	waittest.Equal(t, "the number of unread mails", 0, s.inbox.Unread)
}

func (s *graphSite) saveSecret(t *testing.T, body apptest.Fields) {
	apptest.Post[any](t, s.App, "/connections/"+s.Mailbox+"/secret", body)
}

func TestAConversationThroughGraphSurvivesAnExpiredSecret(t *testing.T) {
	s := newGraphSite(t, func(*graphSite, apptest.Fields) {})
	s.receive(t, "Subject: Scanner", "It jams")
	s.WaitForDeliveries(t, "waiting", 1)
	s.Clock.Advance(time.Minute)
	s.WaitForDeliveries(t, "sent", 1)
	sent := s.server.TakeSent()
	if len(sent) != 1 || strings.Join(sent[0].Recipients, ",") != "eva@k.example" {
		t.Fatalf("the receipt: %v", sent)
	}

	s.server.Configure(func(settings *graphtest.Settings) { settings.SecretExpired = true })
	s.server.ExpireTokens()
	s.WaitForText(t, "/connections", "AADSTS7000222")
	answer := "Subject: Another subject\r\nIn-Reply-To: <" + mail.Read([]byte(sent[0].Raw)).ID + ">"
	s.inbox.Deliver(graphtest.Message{Raw: integrationtest.Message("eva@k.example", answer, "Now it smokes"), IsRead: true})
	s.server.Configure(func(settings *graphtest.Settings) { settings.SecretExpired = false })
	s.saveSecret(t, apptest.Fields{"secret": graphtest.Secret})
	s.WaitForText(t, "/records/"+s.Desk().Records().Find("incident", nil)[0].ID.String(), "Now it smokes")
	waitForIncidents(t, s.App, 1)
}

func TestChangingAMicrosoftAddressRequiresTheSecretAgain(t *testing.T) {
	s := newGraphSite(t, func(*graphSite, apptest.Fields) {})
	other := graphtest.Start(t)
	for _, field := range []string{"sign_in_url", "graph_url"} {
		s.Set(t, s.Mailbox, field, other.URL)
		s.WaitForText(t, "/connections", "Enter the password or secret again")
		s.Set(t, s.Mailbox, field, s.server.URL)
		waittest.For(t, "the connection to recover", func() (any, bool) {
			page := s.Body(t, "/connections")
			return page, !strings.Contains(page, "trouble")
		})
	}
}

func TestAMessageThatGraphCannotConvertBlocksNothing(t *testing.T) {
	var damaged string
	s := newGraphSite(t, func(s *graphSite, _ apptest.Fields) {
		damaged = s.inbox.Deliver(graphtest.Message{Raw: integrationtest.Message("eva@k.example", "Subject: Damaged", "x")})
		s.inbox.Deliver(graphtest.Message{Raw: integrationtest.Message("eva@k.example", "Subject: Second", "x")})
		s.server.Configure(func(settings *graphtest.Settings) {
			settings.Intercept = func(w http.ResponseWriter, r *http.Request) bool {
				fails := strings.HasSuffix(r.URL.Path, damaged+"/$value")
				if fails {
					graphtest.Refuse(w, http.StatusInternalServerError, "ErrorMimeContentConversionFailed", "MIME conversion failed.")
				}
				return fails
			}
		})
	})
	s.WaitForText(t, "/connections", "A message cannot be read")
	apptest.AssertContains(t, s.Body(t, "/connections"), "Damaged", "ErrorMimeContentConversionFailed")
	s.inbox.Move(damaged, "Archiv")
	s.inbox.Deliver(graphtest.Message{Raw: integrationtest.Message("eva@k.example", "Subject: Third", "x")})
	waitForIncidents(t, s.App, 2)
	waittest.For(t, "the connection to recover", func() (any, bool) {
		page := s.Body(t, "/connections")
		return page, !strings.Contains(page, "trouble")
	})
}

func TestAMailboxSendsThroughItsRelayWithTheRelaysOwnSecret(t *testing.T) {
	s := newGraphSite(t, func(s *graphSite, fields apptest.Fields) {
		s.SMTP = remotetest.StartSMTP(t)
		fields["relay_server"] = s.SMTP.Address
	})
	// The relay would accept the mailbox's own secret, so its refusal shows that Holdfast did not sign in.
	s.receive(t, "Subject: Scanner", "It jams")
	s.WaitForDeliveries(t, "waiting", 1)
	s.Clock.Advance(time.Minute)
	s.WaitForText(t, "/connections", "Authentication required")

	s.Set(t, s.Mailbox, "relay_account", "relay-user")
	s.WaitForText(t, "/connections", "Enter the relay's password on")
	s.saveSecret(t, apptest.Fields{"secret": remotetest.Password, "relay": true})
	if relayed, direct := s.Sent(t, 1), s.server.TakeSent(); len(relayed) != 1 || len(direct) != 0 {
		t.Errorf("%d mails went through the relay, and %d through Graph", len(relayed), len(direct))
	}

	s.Set(t, s.Mailbox, "relay_server", "smtp://"+s.SMTP.Address)
	s.WaitForText(t, "/connections", "Enter the relay's password again")
	s.receive(t, "Subject: Printer", "Reading still works")
}
