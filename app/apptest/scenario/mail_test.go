package scenario

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"holdfast/backend/itsm/connection/overview"
	"holdfast/backend/remote/graph/graphtest"
	"holdfast/backend/remote/remotetest"
	"holdfast/backend/site"
)

func TestKilledWhileMailComesIn(t *testing.T) {
	t.Parallel()
	server := remotetest.StartIMAP(t)
	killWhileMailComesIn(t, mailServer{
		fields: map[string]any{"email": "help@n.example", "imap_server": server.Address}, secret: remotetest.Password,
		deliver: func(raw string) { server.Deliver(t, raw) }, unread: func() int { return server.Unread(t) },
	})
}

//holdfast:exhaustive
func TestKilledWhileMailComesInThroughGraph(t *testing.T) {
	t.Parallel()
	server := graphtest.Start(t)
	server.Configure(func(s *graphtest.Settings) { s.PageSizeMax = 12 })
	mailbox := server.AddMailbox("help@n.example")
	killWhileMailComesIn(t, mailServer{
		fields: mailbox.Fields(), secret: graphtest.Secret,
		deliver: func(raw string) { mailbox.Deliver(graphtest.Message{Raw: raw}) }, unread: mailbox.Unread,
	})
}

// mailServer is a mailbox on a test server.
type mailServer struct {
	fields  map[string]any
	secret  string
	deliver func(raw string)
	unread  func() int
}

// killWhileMailComesIn kills the node each time it has started to create tickets from a new batch of mail.
func killWhileMailComesIn(t *testing.T, server mailServer) {
	const rounds, batch = 20, 30
	d := newDesktop("A", initSite(t, "LYO", "Ada Lovelace"))
	d.start(t)
	var mailbox site.RecordView
	server.fields["title"] = "IT"
	d.call(t, http.MethodPost, "/records/mailbox", map[string]any{"fields": server.fields}, &mailbox)
	d.call(
		t, http.MethodPost, "/connections/"+mailbox.ID+"/secret", overview.ConnectionSecret{Secret: server.secret},
		&overview.ConnectionSecret{},
	)
	count := func(kind string) int {
		return get[struct{ Total int }](t, d, "/records?view=all&limit=1&kind="+kind).Total
	}
	caught := 0
	for round := range rounds {
		before := count("incident")
		for i := range batch {
			server.deliver(
				fmt.Sprintf("From: user%d@n.example\r\nMessage-ID: <%d.%[1]d@n.example>\r\nSubject: Help\r\n\r\nPlease\r\n", i, round),
			)
		}
		for began := time.Now(); count("incident") == before; { // Polls faster than await, to kill within the batch.
			if time.Since(began) > syncTimeout {
				t.Fatalf("timed out after %v waiting until a new mail becomes a ticket; there are still %d incidents", syncTimeout, before)
			}
			time.Sleep(2 * time.Millisecond)
		}
		time.Sleep(time.Duration(round) * 3 * time.Millisecond)
		d.running.kill(t)
		caught += min(server.unread(), 1)
		d.start(t)
	}
	await(t, "all mail is read", 3*syncTimeout, func() bool { return observe(t, "unread mail", server.unread()) == 0 })
	t.Logf("%d kills came between reading and marking", caught)
	if tickets, people := count("incident"), count("person"); tickets != rounds*batch || people != batch+1 || caught == 0 {
		t.Errorf("%d tickets of %d, from %d people", tickets, rounds*batch, people)
	}
}
