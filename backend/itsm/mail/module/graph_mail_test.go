package module_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/remote/graph/graphtest"
	"holdfast/backend/remote/remotetest"
)

func TestAConversationThroughGraphSurvivesAnExpiredSecret(t *testing.T) {
	s := mailtest.NewGraphSite(t, func(*mailtest.GraphSite, apptest.Fields) {})
	s.Receive(t, "Subject: Scanner", "It jams")
	s.WaitForDeliveries(t, "waiting", 1)
	s.Clock.Advance(time.Minute)
	s.WaitForDeliveries(t, "sent", 1)
	sent := s.Server.TakeSent()
	if len(sent) != 1 || strings.Join(sent[0].Recipients, ",") != "eva@k.example" {
		t.Fatalf("the receipt: %v", sent)
	}

	s.Server.Configure(func(settings *graphtest.Settings) { settings.SecretExpired = true })
	s.Server.ExpireTokens()
	s.WaitForText(t, "/connections", "AADSTS7000222")
	answer := "Subject: Another subject\r\nIn-Reply-To: <" + mail.Read([]byte(sent[0].Raw)).ID + ">"
	s.Inbox.Deliver(graphtest.Message{Raw: mailtest.Message("eva@k.example", answer, "Now it smokes"), IsRead: true})
	s.Server.Configure(func(settings *graphtest.Settings) { settings.SecretExpired = false })
	s.SaveSecret(t, apptest.Fields{"secret": graphtest.Secret})
	s.WaitForText(t, "/records/"+s.Desk().Records().Find("incident", nil)[0].ID.String(), "Now it smokes")
	waitForIncidents(t, s.App, 1)
}

func TestChangingAMicrosoftAddressRequiresTheSecretAgain(t *testing.T) {
	s := mailtest.NewGraphSite(t, func(*mailtest.GraphSite, apptest.Fields) {})
	other := graphtest.Start(t)
	for _, field := range []string{"sign_in_url", "graph_url"} {
		s.Set(t, s.Mailbox, field, other.URL)
		s.WaitForText(t, "/connections", "Enter the password or secret again")
		s.Set(t, s.Mailbox, field, s.Server.URL)
		waittest.For(t, "the connection to recover", func() (any, bool) {
			page := s.Body(t, "/connections")
			return page, !strings.Contains(page, "trouble")
		})
	}
}

func TestAMessageThatGraphCannotConvertBlocksNothing(t *testing.T) {
	var damaged string
	s := mailtest.NewGraphSite(t, func(s *mailtest.GraphSite, _ apptest.Fields) {
		damaged = s.Inbox.Deliver(graphtest.Message{Raw: mailtest.Message("eva@k.example", "Subject: Damaged", "x")})
		s.Inbox.Deliver(graphtest.Message{Raw: mailtest.Message("eva@k.example", "Subject: Second", "x")})
		s.Server.Configure(func(settings *graphtest.Settings) {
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
	s.Inbox.Move(damaged, "Archiv")
	s.Inbox.Deliver(graphtest.Message{Raw: mailtest.Message("eva@k.example", "Subject: Third", "x")})
	waitForIncidents(t, s.App, 2)
	waittest.For(t, "the connection to recover", func() (any, bool) {
		page := s.Body(t, "/connections")
		return page, !strings.Contains(page, "trouble")
	})
}

func TestAMailboxSendsThroughItsRelayWithTheRelaysOwnSecret(t *testing.T) {
	s := mailtest.NewGraphSite(t, func(s *mailtest.GraphSite, fields apptest.Fields) {
		s.SMTP = remotetest.StartSMTP(t)
		fields["relay_server"] = s.SMTP.Address
	})
	// The relay would accept the mailbox's own secret, so its refusal shows that Holdfast did not sign in.
	s.Receive(t, "Subject: Scanner", "It jams")
	s.WaitForDeliveries(t, "waiting", 1)
	s.Clock.Advance(time.Minute)
	s.WaitForText(t, "/connections", "Authentication required")

	s.Set(t, s.Mailbox, "relay_account", "relay-user")
	s.WaitForText(t, "/connections", "Enter the relay's password on")
	s.SaveSecret(t, apptest.Fields{"secret": remotetest.Password, "relay": true})
	if relayed, direct := s.Sent(t, 1), s.Server.TakeSent(); len(relayed) != 1 || len(direct) != 0 {
		t.Errorf("%d mails went through the relay, and %d through Graph", len(relayed), len(direct))
	}

	s.Set(t, s.Mailbox, "relay_server", "smtp://"+s.SMTP.Address)
	s.WaitForText(t, "/connections", "Enter the relay's password again")
	s.Receive(t, "Subject: Printer", "Reading still works")
}
