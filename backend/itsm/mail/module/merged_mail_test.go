package module_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/mail/mailtest"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// sentByRecipient waits for the given number of waiting deliveries, advances the clock until they are due, and returns the raw mails by
// recipient.
func sentByRecipient(t *testing.T, o *mailtest.MailSite, waiting int) map[string]string {
	t.Helper()
	waittest.For(t, fmt.Sprintf("at least %d waiting deliveries", waiting), func() (any, bool) {
		count := o.CountDeliveries("waiting")
		return count, count >= waiting
	})
	o.Clock.Advance(time.Minute)
	o.WaitForDeliveries(t, "waiting", 0)
	mails := map[string]string{}
	for _, raw := range o.SMTP.TakeRaw(t) {
		mails[mail.Read([]byte(raw)).Others[0].Email] += strings.ReplaceAll(raw, "=\n", "")
	}
	return mails
}

func TestEveryRequesterOfMergedTicketsIsAnsweredSeparately(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p := o.App
	const eva, tom = "eva@k.example", "tom@other.example"
	target := o.Receive(t, mailtest.Message(eva, "Subject: No network", "Since nine"))[0].ID
	o.Clock.Advance(time.Second)
	merged := o.Receive(t, mailtest.Message(tom, "Cc: cc@other.example\r\nSubject: Drive is gone", "Help"))[1].ID
	p.Comment(t, target.String(), "replies", "Only for Eva")
	sentByRecipient(t, o, 3)

	p.Merge(t, merged, target.String())
	guide := p.AttachItem(t, target.String(), "guide.txt", "text/plain", []byte("Restart"))
	apptest.Post[ticketservice.TicketView](t, p, "/tickets/"+target.String()+"/reply", apptest.Fields{
		"text": "We are on it", "files": []string{guide},
	})
	out := sentByRecipient(t, o, 3)
	apptest.AssertContains(t, out[eva], "We are on it", "[INC-LYO-00001] No network", "guide.txt")
	apptest.AssertContains(t, out[tom], "We are on it", "[INC-LYO-00002] Drive is gone", "guide.txt")
	apptest.AssertContains(t, out["cc@other.example"], "We are on it")
	apptest.AssertOmits(t, out[tom], eva, "Only for Eva", "No network")

	// Neither gets what the other writes, by mail or in the portal.
	answer := mailtest.Message(tom, "In-Reply-To: <"+mail.Read([]byte(out[tom])).ID+">", "Still gone")
	o.Receive(t, answer)
	connectiontest.Connect(t, p, "portal", apptest.Fields{})
	browser := portaltest.Serve(t, p)
	asEva, asTom := portaltest.SignedInByMail(t, o, browser, eva), portaltest.SignedInByMail(t, o, browser, tom)
	asEva.Open("records/"+target.String(), "text=Call+me+at+home")
	asTom.Open("records/"+merged.String(), "text=Any+news")
	service := p.Create(t, "service", apptest.Fields{"title": "Network"})
	p.Edit(t, target.String(), apptest.Fields{"op": "transition", "to": "resolved", "with": apptest.Fields{
		"service": service, "resolution_code": "solved", "resolution_text": "Switch replaced",
	}})
	out = sentByRecipient(t, o, 2)
	apptest.AssertContains(t, out[eva], "INC-LYO-00001 has been resolved", "Switch replaced", "we will reopen your ticket")
	apptest.AssertContains(t, out[tom], "INC-LYO-00002 has been resolved", "Switch replaced")
	apptest.AssertOmits(t, out[eva]+asEva.Open("records/"+target.String(), ""), tom, mail.Read([]byte(answer)).ID, "Still gone", "Any news")
	apptest.AssertOmits(
		t, out[tom]+asTom.Open("records/"+merged.String(), "", "We are on it", "Any news", "Switch replaced"), eva, "Call me",
	)

	third := o.Receive(t, mailtest.Message("zoe@k.example", "Subject: Me too", "x"))[2].ID
	if done := p.Merge(t, third, target.String()); done.Refused != 1 || !strings.Contains(done.Reasons[0].Sentence.String(), "Reopen") {
		t.Errorf("an open ticket was merged into a resolved one: %+v", done)
	}
}
