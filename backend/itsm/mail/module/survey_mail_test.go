package module_test

import (
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/mail/mailtest"
)

func TestAnswersToASurveyReachAnAgent(t *testing.T) {
	o := mailtest.NewMailSite(t)
	id := o.Receive(t, mailtest.Message("eva@k.example", "Subject: Printer", "It jams"))[0].ID.String()
	o.Sent(t, 1)
	o.Resolve(t, id, o.CreateLiveService(t, "Printing"))
	o.Sent(t, 2)
	o.Set(t, id, "assignee", nil)
	o.Transition(t, id, "closed")
	survey := o.Sent(t, 3)[0]
	o.Clock.Advance(time.Second)
	header := "Subject: Re: " + survey.Subject + "\r\nIn-Reply-To: <" + survey.ID + ">"
	o.Receive(t, mailtest.Message("eva@k.example", header, "4\r\nPlease call me"))
	o.WaitForText(t, "/inbox", "4/5 · Please call me")
	all := o.Receive(t, mailtest.Message("eva@k.example", header, "1. It still jams\r\n2. Toner is empty"))
	if len(all) != 2 || all[1].Text("title") != "Printer" {
		t.Fatalf("want a follow-up with the earlier title: %+v", all)
	}
	apptest.AssertContains(t, all[1].Text("description"), `1\. It still jams`)
}
