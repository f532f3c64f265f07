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

// Each time that the node has begun to make tickets of a new heap of mail, it is killed.
func TestKilledWhileMailComesIn(t *testing.T) {
	t.Parallel()
	const rounds, heap = 20, 30
	server, d := remotetest.StartIMAP(t), desktopOn("A", foundSite(t, "LYO", "Ada Lovelace"))
	d.start(t)
	var mailbox api.RecordView
	fields := map[string]any{"title": "IT", "email": "help@n.example", "imap_server": server.Address}
	d.call(t, http.MethodPost, "/records/mailbox", map[string]any{"fields": fields}, &mailbox)
	d.call(t, http.MethodPost, "/connections/"+mailbox.ID+"/secret", integrationapi.ConnectionSecret{Secret: remotetest.Password}, &integrationapi.ConnectionSecret{})
	count := func(kind string) int {
		return get[struct{ Total int }](t, d, "/records?view=all&limit=1&kind="+kind).Total
	}
	caught := 0
	for round := range rounds {
		before := count("incident")
		for i := range heap {
			server.Deliver(t, fmt.Sprintf("From: user%d@n.example\r\nMessage-ID: <%d.%[1]d@n.example>\r\nSubject: Help\r\n\r\nPlease\r\n", i, round))
		}
		for began := time.Now(); count("incident") == before && time.Since(began) < agreeTime; {
			time.Sleep(2 * time.Millisecond)
		}
		time.Sleep(time.Duration(round) * 3 * time.Millisecond)
		d.running.kill(t)
		caught += min(server.Unread(t), 1)
		d.start(t)
	}
	await(t, "all mail is read", 3*agreeTime, func() bool { return server.Unread(t) == 0 })
	t.Logf("%d kills came between reading and marking", caught)
	if tickets, people := count("incident"), count("person"); tickets != rounds*heap || people != heap+1 || caught == 0 {
		t.Errorf("%d tickets of %d, from %d people", tickets, rounds*heap, people)
	}
}
