package program

import (
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"

	"holdfast/app/remote/remotetest"
	"holdfast/backend/engine/identity"
	integrationapi "holdfast/backend/itsm/integration/httpapi"
)

// readThroughProxy starts a site whose mailbox is read through a proxy that imitates a provider.
func readThroughProxy(t *testing.T, server *remotetest.IMAP, respond func(command string) string) *Program {
	t.Helper()
	p, _ := dated(t)
	id := made(t, p, "mailbox", facts{"title": "IT", "email": "help@northlake.example", "imap_server": server.Proxy(t, respond)})
	agreed(t, p)
	asked[integrationapi.ConnectionSecret](t, p, "POST", "/connections/"+id+"/secret", facts{"secret": remotetest.Password})
	return p
}

func untilIncidents(t *testing.T, p *Program, count int) {
	t.Helper()
	until(t, p, func() bool { return p.site.tables.For("incident").Len() == count })
}

func TestAnUnreadableMessageIsReportedAndRetriedAndBlocksNothing(t *testing.T) {
	t.Parallel()
	for name, response := range map[string]string{
		"no body": "OK FETCH completed.", "refused": "NO The requested message could not be converted.", "disconnect": remotetest.HangUp,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			server := remotetest.StartIMAP(t)
			for _, subject := range []string{"First", "Damaged", "Third"} {
				server.Deliver(t, letterFrom("eva@k.example", "Subject: "+subject, "x"))
			}
			var repaired atomic.Bool
			p := readThroughProxy(t, server, func(command string) string {
				if strings.HasPrefix(command, "UID FETCH 2 ") && strings.Contains(command, "BODY") && !repaired.Load() {
					return response
				}
				return ""
			})
			untilSays(t, p, "/connections", "A message cannot be read")
			saysAll(t, ask(t, p, "GET", "/connections", nil).Body.String(), "UID 2", "eva@k.example", "Damaged")
			untilIncidents(t, p, 2)
			if unread := server.Unread(t); unread != 1 {
				t.Errorf("%d messages are unread, want only the damaged one", unread)
			}
			repaired.Store(true)
			server.Deliver(t, letterFrom("eva@k.example", "Subject: Fourth", "x"), imap.FlagSeen)
			untilIncidents(t, p, 4)
			until(t, p, func() bool { return !strings.Contains(ask(t, p, "GET", "/connections", nil).Body.String(), "trouble") })
		})
	}
}

func TestAThrottledMailboxWaitsAsLongAsTheServerAsks(t *testing.T) {
	t.Parallel()
	server := remotetest.StartIMAP(t)
	server.Deliver(t, letterFrom("eva@k.example", "Subject: Scanner", "x"))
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
	untilIncidents(t, p, 1)
	if early.Load() > 0 {
		t.Errorf("%d sign-ins during the back-off", early.Load())
	}
}

func TestASendersQuotaDelaysMailAndCondemnsNobody(t *testing.T) {
	o := newPostOffice(t)
	o.out.Respond(t, "DATA", "550 5.4.5 Daily user sending limit exceeded.")
	requester := o.receive(t, letterFrom("eva@k.example", "Subject: Scanner", "It jams"))[0].Ref("caller")
	until(t, o.Program, func() bool { return o.deliveries("waiting") == 1 })
	o.now.pass(time.Minute)
	untilSays(t, o.Program, "/connections", "limits sending from this mailbox")
	o.out.Respond(t, "DATA", "")
	if out := o.sent(t, 1); len(out) != 1 || identity.Address(o.site.desk.Shelf().One(requester)) != "eva@k.example" {
		t.Errorf("%d mails went out after the quota was reset, or the requester counts as bounced", len(out))
	}
}
