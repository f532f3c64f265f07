package scenario

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/app/remote/remotetest"
	integrationapi "holdfast/backend/itsm/integration/httpapi"
)

// The node is killed each time it has started to create tickets from a new batch of mail.
func TestKilledWhileMailComesIn(t *testing.T) {
	t.Parallel()
	const rounds, batch = 20, 30
	server, d := remotetest.StartIMAP(t), newDesktop("A", initSite(t, "LYO", "Ada Lovelace"))
	d.start(t)
	var mailbox api.RecordView
	fields := map[string]any{"title": "IT", "email": "help@n.example", "imap_server": server.Address}
	d.call(t, http.MethodPost, "/records/mailbox", map[string]any{"fields": fields}, &mailbox)
	d.call(
		t, http.MethodPost, "/connections/"+mailbox.ID+"/secret", integrationapi.ConnectionSecret{Secret: remotetest.Password},
		&integrationapi.ConnectionSecret{},
	)
	count := func(kind string) int {
		return get[struct{ Total int }](t, d, "/records?view=all&limit=1&kind="+kind).Total
	}
	caught := 0
	for round := range rounds {
		before := count("incident")
		for i := range batch {
			server.Deliver(
				t, fmt.Sprintf("From: user%d@n.example\r\nMessage-ID: <%d.%[1]d@n.example>\r\nSubject: Help\r\n\r\nPlease\r\n", i, round),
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
		caught += min(server.Unread(t), 1)
		d.start(t)
	}
	await(t, "all mail is read", 3*syncTimeout, func() bool { return observe(t, "unread mail", server.Unread(t)) == 0 })
	t.Logf("%d kills came between reading and marking", caught)
	if tickets, people := count("incident"), count("person"); tickets != rounds*batch || people != batch+1 || caught == 0 {
		t.Errorf("%d tickets of %d, from %d people", tickets, rounds*batch, people)
	}
}
