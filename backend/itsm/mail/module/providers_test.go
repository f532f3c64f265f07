package module_test

import (
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/connection/overview"
	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/remote/remotetest"
)

// readThroughProxy starts a site whose mailbox is read through a proxy that imitates a provider.
func readThroughProxy(t *testing.T, server *remotetest.IMAP, respond func(command string) string) *apptest.App {
	t.Helper()
	p := apptest.New(t, apptest.Frozen())
	id := p.Create(t, "mailbox", apptest.Fields{"title": "IT", "email": "help@northlake.example", "imap_server": server.Proxy(t, respond)})
	p.WaitCommitted(t)
	apptest.Post[overview.ConnectionSecret](t, p, "/connections/"+id+"/secret", apptest.Fields{"secret": remotetest.Password})
	return p
}

func waitForIncidents(t *testing.T, p *apptest.App, count int) {
	t.Helper()
	waittest.Equal(t, "the number of incidents", count, func() int { return p.Tables().For("incident").Len() })
}

func TestAnUnreadableMessageIsReportedAndRetriedAndBlocksNothing(t *testing.T) {
	t.Parallel()
	for name, response := range map[string]string{
		"no body": "OK FETCH completed.", "refused": "NO The requested message could not be converted.", "disconnect": remotetest.HangUp,
	} {
		t.Run(name, func(t *testing.T) {
			apptest.Parallel(t)
			server := remotetest.StartIMAP(t)
			for _, subject := range []string{"First", "Damaged", "Third"} {
				server.Deliver(t, mailtest.Message("eva@k.example", "Subject: "+subject, "x"))
			}
			var repaired atomic.Bool
			p := readThroughProxy(t, server, func(command string) string {
				if strings.HasPrefix(command, "UID FETCH 2 ") && strings.Contains(command, "BODY") && !repaired.Load() {
					return response
				}
				return ""
			})
			p.WaitForText(t, "/connections", "A message cannot be read")
			apptest.AssertContains(t, p.Body(t, "/connections"), "UID 2", "eva@k.example", "Damaged")
			waitForIncidents(t, p, 2)
			if unread := server.Unread(t); unread != 1 {
				t.Errorf("%d messages are unread, want only the damaged one", unread)
			}
			repaired.Store(true)
			server.Deliver(t, mailtest.Message("eva@k.example", "Subject: Fourth", "x"), imap.FlagSeen)
			waitForIncidents(t, p, 4)
			waittest.For(t, "the connection to recover", func() (any, bool) {
				page := p.Body(t, "/connections")
				return page, !strings.Contains(page, "trouble")
			})
		})
	}
}

func TestAThrottledMailboxWaitsAsLongAsTheServerAsks(t *testing.T) {
	apptest.Parallel(t)
	server := remotetest.StartIMAP(t)
	server.Deliver(t, mailtest.Message("eva@k.example", "Subject: Scanner", "x"))
	var throttledUntil, early atomic.Int64
	p := readThroughProxy(t, server, func(command string) string {
		if strings.HasPrefix(command, "UID FETCH") && throttledUntil.CompareAndSwap(0, time.Now().Add(3*time.Second).UnixMilli()) {
			return "BAD Request is throttled. Suggested Backoff Time: 3000 milliseconds"
		}
		if strings.HasPrefix(command, "LOGIN") && time.Now().UnixMilli() < throttledUntil.Load() {
			early.Add(1)
		}
		return ""
	})
	waitForIncidents(t, p, 1)
	if early.Load() > 0 {
		t.Errorf("%d sign-ins during the back-off", early.Load())
	}
}

func TestSendingQuotaDelaysMailWithoutMarkingTheRecipient(t *testing.T) {
	o := mailtest.NewMailSite(t)
	o.SMTP.Respond(t, "DATA", "550 5.4.5 Daily user sending limit exceeded.")
	requester := o.Receive(t, mailtest.Message("eva@k.example", "Subject: Scanner", "It jams"))[0].Ref("caller")
	o.WaitForDeliveries(t, "waiting", 1)
	o.Clock.Advance(time.Minute)
	o.WaitForText(t, "/connections", "limits sending from this mailbox")
	o.SMTP.Respond(t, "DATA", "")
	if out := o.Sent(t, 1); len(out) != 1 || identity.Address(o.Desk().Records().Get(requester)) != "eva@k.example" {
		t.Errorf("%d mails went out after the quota was reset, or the requester counts as bounced", len(out))
	}
}
