package module_test

import (
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/core/memorytest"
	"holdfast/backend/itsm/mail/mailtest"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/site"
)

func TestACostlyTextIsShownPlainlyInTheTicketItsEmailAndThePortal(t *testing.T) {
	memorytest.Run(t, 1<<30, func() {
		e := newEmailTicket(t, "")
		header := strings.Repeat("|a", 1500) + "|"
		table := header + "\n" + strings.Repeat("|-", 1500) + "|\n" + strings.Repeat("|b|\n", 4000) + "\n<script>The end"
		sent, _ := e.send(mailservice.EmailRequest{Text: table, Recipients: site.Recipients{To: recipients("eva@k.example")}})
		apptest.AssertContains(t, sent.Text, "The end")
		e.Comment(t, e.id, "notes", "[a]: https://example.org/"+strings.Repeat("x", 50_000)+"\n\n"+strings.Repeat("[a] ", 10_000))
		page := e.Body(t, "/tickets/"+e.id)
		if !strings.Contains(page, "[a] [a]") || len(page) > 1<<20 {
			t.Errorf("the ticket has %d bytes", len(page))
		}
		portaltest.Login(t, e.MailSite)("eva@k.example").Open("records/"+e.id, "", header, "&lt;script&gt;The end")

		link := `<a href="https://example.org/` + strings.Repeat("x", 90_000) + `">` + strings.Repeat("a<br>", 15_000)
		all := e.Receive(t, mailtest.Message("otto@k.example", "Subject: Toner\nContent-Type: text/html", "<p>It is empty</p>"+link))
		texts := ""
		for _, ticket := range all {
			texts += ticket.Text("description")
		}
		apptest.AssertContains(t, texts, "It is empty")
	})
}
