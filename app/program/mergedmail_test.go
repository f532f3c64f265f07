package program

import (
	"strings"
	"testing"
	"time"

	"holdfast/backend/format/mail"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
)

// sentTo lets the time of so many waiting deliveries come, and returns the raw mails by recipient.
func (o *postOffice) sentTo(t *testing.T, waiting int) map[string]string {
	t.Helper()
	until(t, o.Program, func() bool { return o.deliveries("waiting") >= waiting })
	o.now.pass(time.Minute)
	until(t, o.Program, func() bool { return o.deliveries("waiting") == 0 })
	mails := map[string]string{}
	for _, raw := range o.out.TakeRaw(t) {
		mails[mail.Read([]byte(raw)).Others[0].Email] += strings.ReplaceAll(raw, "=\n", "")
	}
	return mails
}

func TestEveryRequesterOfMergedTicketsIsAnsweredSeparately(t *testing.T) {
	o := newPostOffice(t)
	p := o.Program
	const eva, tom = "eva@k.example", "tom@other.example"
	target := o.receive(t, letterFrom(eva, "Subject: No network", "Since nine"))[0].ID
	o.now.pass(time.Second)
	merged := o.receive(t, letterFrom(tom, "Cc: cc@other.example\r\nSubject: Drive is gone", "Help"))[1].ID
	sayOn(t, p, target.String(), "replies", "Only for Eva")
	o.sentTo(t, 3)

	mergeInto(t, p, merged, target.String())
	guide := attachedItem(t, p, target.String(), "guide.txt", "text/plain", []byte("Restart"))
	asked[ticketapi.TicketView](t, p, "POST", "/tickets/"+target.String()+"/reply", facts{"text": "We are on it", "files": []string{guide}})
	out := o.sentTo(t, 3)
	saysAll(t, out[eva], "We are on it", "[INC-LYO-00001] No network", "guide.txt")
	saysAll(t, out[tom], "We are on it", "[INC-LYO-00002] Drive is gone", "guide.txt")
	saysAll(t, out["cc@other.example"], "We are on it")
	holdsNone(t, out[tom], eva, "Only for Eva", "No network")

	// Neither gets what the other writes, by mail or in the portal.
	answer := letterFrom(tom, "In-Reply-To: <"+mail.Read([]byte(out[tom])).ID+">", "Still gone")
	o.receive(t, answer)
	connect(t, p, "portal", facts{})
	browser := servePortal(t, p)
	asEva, asTom := o.signedInByMail(t, browser, eva), o.signedInByMail(t, browser, tom)
	asEva.sees("records/"+target.String(), "text=Call+me+at+home")
	asTom.sees("records/"+merged.String(), "text=Any+news")
	service := made(t, p, "service", facts{"title": "Network"})
	changeOn(t, p, target.String(), facts{"op": "transition", "to": "resolved", "with": facts{
		"service": service, "resolution_code": "solved", "resolution_text": "Switch replaced",
	}})
	out = o.sentTo(t, 2)
	saysAll(t, out[eva], "INC-LYO-00001 is resolved", "Switch replaced")
	saysAll(t, out[tom], "INC-LYO-00002 is resolved", "Switch replaced")
	holdsNone(t, out[eva]+asEva.sees("records/"+target.String(), ""), tom, mail.Read([]byte(answer)).ID, "Still gone", "Any news")
	holdsNone(t, out[tom]+asTom.sees("records/"+merged.String(), "", "We are on it", "Any news", "Switch replaced"), eva, "Call me")

	third := o.receive(t, letterFrom("zoe@k.example", "Subject: Me too", "x"))[2].ID
	if done := mergeInto(t, p, third, target.String()); done.Refused != 1 || !strings.Contains(done.Reasons[0].Sentence, "Reopen") {
		t.Errorf("an open ticket was merged into a resolved one: %+v", done)
	}
}
